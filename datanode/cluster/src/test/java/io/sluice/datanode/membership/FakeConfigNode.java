package io.sluice.datanode.membership;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupJobResp;
import io.sluice.common.rpc.BackupStatusResp;
import io.sluice.common.rpc.BalancerResp;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.ClusterStateResp;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.ContinuousQueriesResp;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.CreatePipeReq;
import io.sluice.common.rpc.CreatePipeSinkReq;
import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.DirectivesResp;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.EnrolReq;
import io.sluice.common.rpc.IdentityResp;
import io.sluice.common.rpc.JoinTokenInfo;
import io.sluice.common.rpc.JoinTokensResp;
import io.sluice.common.rpc.LocateResp;
import io.sluice.common.rpc.NotificationCall;
import io.sluice.common.rpc.NotificationsResp;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeSelectionInfo;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinksResp;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.PrivilegesReq;
import io.sluice.common.rpc.ProblemsResp;
import io.sluice.common.rpc.ProcessReport;
import io.sluice.common.rpc.ProcessReportResp;
import io.sluice.common.rpc.Receipt;
import io.sluice.common.rpc.ReceiptResp;
import io.sluice.common.rpc.ReceivedQuery;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.RegisterConfigNodeReq;
import io.sluice.common.rpc.RegisterConfigNodeResp;
import io.sluice.common.rpc.RegisterDataNodeReq;
import io.sluice.common.rpc.RegisterDataNodeResp;
import io.sluice.common.rpc.RevokeSenderResp;
import io.sluice.common.rpc.RunningSettingsResp;
import io.sluice.common.rpc.SavedViewInfo;
import io.sluice.common.rpc.SavedViewsResp;
import io.sluice.common.rpc.SenderDevicesResp;
import io.sluice.common.rpc.SenderEventsResp;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.rpc.SendersReportResp;
import io.sluice.common.rpc.SendersResp;
import io.sluice.common.rpc.SetConfigurationReq;
import io.sluice.common.rpc.SettingVersionsResp;
import io.sluice.common.rpc.SettingsChange;
import io.sluice.common.rpc.SpaceQuotaInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.TemplateInfo;
import io.sluice.common.rpc.UserInfo;
import io.sluice.common.rpc.VariablesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.BoxName;
import io.sluice.common.time.TimePrecision;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** An in-memory ConfigNode that gives each DataNode regions of every new database. */
public class FakeConfigNode implements ConfigNodeService.Iface {
  public final List<SenderInfo> senders = new ArrayList<>();
  public static final int SLOTS = 1_000;

  public final AtomicInteger calls = new AtomicInteger();
  public final AtomicInteger databasesAsked = new AtomicInteger();
  public volatile boolean leads = true;
  public volatile Endpoint hint;
  public volatile boolean breaks;
  public volatile java.util.concurrent.CountDownLatch hangs =
      new java.util.concurrent.CountDownLatch(0);

  /** Called for each new region before the answer, since a real ConfigNode creates it first. */
  public volatile java.util.function.Consumer<RegionInfo> onRegion = region -> {};

  /** Regions that each DataNode gets of a new database. */
  public volatile int regionsPerNode = 1;

  /** What nodes are told when they register. */
  public volatile ClusterFeatures features = ClusterFeatures.ALL;

  private final Catalog catalog;
  private int nextRegion = 100;

  public FakeConfigNode(String clusterId) {
    catalog =
        new Catalog(
            1,
            clusterId,
            "test",
            SLOTS,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
  }

  private Status status() {
    calls.incrementAndGet();
    try {
      hangs.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    if (breaks) {
      throw new IllegalStateException("broken on purpose");
    }
    if (!leads) {
      Status status = new Status(StatusCode.NOT_LEADER, "not the leader");
      return hint == null ? status : status.setLeader(hint);
    }
    return new Status(StatusCode.SUCCESS, "");
  }

  public synchronized Catalog catalogNow() {
    return new Catalog(catalog);
  }

  public synchronized void change(java.util.function.Consumer<Catalog> change) {
    change.accept(catalog);
    catalog.setVersion(catalog.getVersion() + 1);
  }

  @Override
  public synchronized RegisterDataNodeResp registerDataNode(RegisterDataNodeReq req) {
    Status status = status();
    RegisterDataNodeResp answer = new RegisterDataNodeResp(status);
    if (status.getCode() != StatusCode.SUCCESS) {
      return answer;
    }
    if (req.isSetClusterId() && !req.getClusterId().equals(catalog.getClusterId())) {
      return new RegisterDataNodeResp(
          new Status(StatusCode.ILLEGAL_PARAMETER, "belongs to cluster " + req.getClusterId()));
    }
    DataNodeLocation location = new DataNodeLocation(req.getLocation());
    if (location.getId() < 0) {
      location.setId(catalog.getDataNodesSize() + 1);
    }
    catalog.getDataNodes().removeIf(node -> node.getId() == location.getId());
    catalog.getDataNodes().add(location);
    catalog.setVersion(catalog.getVersion() + 1);
    return answer
        .setClusterId(catalog.getClusterId())
        .setNodeId(location.getId())
        .setCatalog(new Catalog(catalog).setFeatures(features.toWire()))
        .setPipes(new PipeTable(0, List.of()));
  }

  @Override
  public synchronized CatalogResp getCatalog(long knownVersion, boolean changes) {
    CatalogResp answer = new CatalogResp(status());
    return knownVersion == catalog.getVersion() ? answer : answer.setCatalog(new Catalog(catalog));
  }

  @Override
  public synchronized Status createDatabase(CreateDatabaseReq req) {
    Status status = status();
    databasesAsked.incrementAndGet();
    if (status.getCode() != StatusCode.SUCCESS) {
      return status;
    }
    boolean there =
        catalog.getDatabases().stream().anyMatch(info -> info.getName().equals(req.getName()));
    if (there) {
      return req.isIfNotExists()
          ? status
          : new Status(StatusCode.DATABASE_ALREADY_EXISTS, req.getName() + " has been created");
    }
    if (catalog.getDatabases().stream()
        .anyMatch(info -> info.getName().startsWith(req.getName() + "."))) {
      return new Status(StatusCode.DATABASE_ALREADY_EXISTS, "some children are databases");
    }
    List<Integer> ids = new ArrayList<>();
    for (DataNodeLocation node : catalog.getDataNodes()) {
      for (int i = 0; i < regionsPerNode; i++) {
        RegionInfo region =
            new RegionInfo(
                nextRegion++,
                UUID.randomUUID().toString(),
                req.getName(),
                List.of(node.getId()),
                0);
        onRegion.accept(region);
        catalog.getRegions().add(region);
        ids.add(region.getId());
      }
    }
    catalog.getDatabases().add(new DatabaseInfo(req.getName(), 1, 1, ids, 0));
    catalog.setVersion(catalog.getVersion() + 1);
    return status;
  }

  @Override
  public Status dropPipe(String name) {
    return status();
  }

  @Override
  public Status lead() {
    return new Status(leads ? StatusCode.SUCCESS : StatusCode.NOT_LEADER, "");
  }

  @Override
  public ReceiptResp findReceipt(Receipt receipt) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status addReceipt(Receipt receipt) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status setConfiguration(SetConfigurationReq request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status setOwnConfiguration(SetConfigurationReq request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public VariablesResp nodeSettings(int node) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status loadConfiguration() {
    return status();
  }

  @Override
  public RegisterConfigNodeResp registerConfigNode(RegisterConfigNodeReq req) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ClusterStateResp getClusterState(boolean nodesOnly) {
    return new ClusterStateResp(status());
  }

  @Override
  public VariablesResp getVariables() {
    return new VariablesResp(status());
  }

  @Override
  public Status deleteDatabases(List<String> names, boolean force) {
    throw new UnsupportedOperationException();
  }

  @Override
  public LocateResp locate(String clusterId, Endpoint caller) {
    return new LocateResp();
  }

  @Override
  public Status callBack(String clusterId, int nodeId) {
    throw new UnsupportedOperationException();
  }

  @Override
  public IdentityResp identify() {
    return new IdentityResp(new Status(StatusCode.SUCCESS, ""), catalog.getClusterId(), 0, 1);
  }

  @Override
  public Status setTtl(String pattern, long ttlMs) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status removeDataNode(int id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status removeConfigNode(int id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status extendRegion(int region, int toNode) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status removeRegionReplica(int region, int fromNode) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status migrateRegion(int region, int fromNode, int toNode) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createPipeSink(CreatePipeSinkReq req) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropPipeSink(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public PipeSinksResp getPipeSinks(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createPipe(CreatePipeReq req) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status startPipe(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status stopPipe(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status alterPipe(String name, PipeSelectionInfo selection) {
    throw new UnsupportedOperationException();
  }

  @Override
  public PipesResp getPipes(String name) {
    return new PipesResp(new Status(StatusCode.SUCCESS, "")).setPipes(List.of());
  }

  @Override
  public PipeDetailsResp getPipeDetails(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status alterPipeSink(String name, PipeSinkChange change) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status loadOwnConfiguration() {
    throw new UnsupportedOperationException();
  }

  @Override
  public VariablesResp runningSettings() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createUser(UserInfo user) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropUser(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status setPassword(UserInfo user) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createRole(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropRole(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status grantPrivileges(PrivilegesReq req) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status revokePrivileges(PrivilegesReq req) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status grantRole(String role, String user) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createAuthority(AuthorityInfo authority) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createJoinToken(JoinTokenInfo token) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropJoinToken(String id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public JoinTokensResp getJoinTokens() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status enrol(EnrolReq req) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status revokeRole(String role, String user) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createTemplate(TemplateInfo template) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status extendTemplate(TemplateInfo added) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropTemplate(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status setTemplate(String name, String path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status unsetTemplate(String name, String path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status renewTemplatePaths(List<String> paths) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createContinuousQuery(ContinuousQueryInfo query, long boundaryMs) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropContinuousQuery(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ContinuousQueriesResp getContinuousQueries(long knownVersion) {
    return new ContinuousQueriesResp(new Status(StatusCode.SUCCESS, "")).setQueries(List.of());
  }

  @Override
  public Status recomputeContinuousQuery(
      String name, long firstTime, long lastTime, boolean force) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status setSpaceQuota(List<String> databases, SpaceQuotaInfo change) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status createFunction(String name, String className) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SendersReportResp reportSenders(SendersReport report) {
    return new SendersReportResp(new Status(StatusCode.SUCCESS, "")).setOverwrites(Map.of());
  }

  @Override
  public SendersResp getSenders() {
    return new SendersResp(new Status(StatusCode.SUCCESS, "")).setSenders(List.copyOf(senders));
  }

  @Override
  public ProcessReportResp reportSenderProcesses(ProcessReport report) {
    throw new UnsupportedOperationException();
  }

  @Override
  public RevokeSenderResp revokeSender(String sender) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropSender(String sender, String pipe) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropFunction(String name) {
    throw new UnsupportedOperationException();
  }

  @Override
  public DirectResp directSenders(DirectivesInfo directives) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status resetSenderSettings(String senders, String pipe, List<String> attributes) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status stopSenderRequest(long id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public DirectivesResp getBoxSettings(String name) {
    return getSenderSettings();
  }

  @Override
  public PipeSinksResp getBoxSink() {
    return getPipeSinks(BoxName.SINK);
  }

  @Override
  public DirectivesResp getSenderSettings() {
    throw new UnsupportedOperationException();
  }

  @Override
  public SenderEventsResp getSenderRequests(String senders, long id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SenderEventsResp getSenderOutages(String senders) {
    throw new UnsupportedOperationException();
  }

  public synchronized TimePrecision precision() {
    return TimePrecision.ofWord(catalog.getTimestampPrecision());
  }

  @Override
  public Status cancelMigrations() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status unpinRegions(List<Integer> regions) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status setReplicationFactor(List<String> databases, int factor) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status startBackup() {
    throw new UnsupportedOperationException();
  }

  @Override
  public BackupStatusResp getBackupStatus() {
    throw new UnsupportedOperationException();
  }

  @Override
  public BackupJobResp runBackupJob(BackupJob job) {
    throw new UnsupportedOperationException();
  }

  @Override
  public BalancerResp getBalancer() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ProblemsResp getProblemHistory() {
    throw new UnsupportedOperationException();
  }

  @Override
  public SenderDevicesResp getSenderDevices(String senders) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ProblemsResp getProblems() {
    throw new UnsupportedOperationException();
  }

  @Override
  public NotificationsResp getNotifications() {
    throw new UnsupportedOperationException();
  }

  @Override
  public SavedViewsResp getSavedViews(String user) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status saveView(SavedViewInfo view) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status dropSavedView(String user, String name, boolean shared, boolean ofAnyone) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status manageNotifications(NotificationCall call) {
    throw new UnsupportedOperationException();
  }

  @Override
  public DirectivesResp getSettingsOfSenders(String senders) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SenderEventsResp getSenderStatuses(String senders, String pipe) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SenderEventsResp getSenderAnswers(String senders, long id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Status acceptSettings(List<ByteBuffer> settings, List<ReceivedQuery> queries) {
    throw new UnsupportedOperationException();
  }

  @Override
  public DirectResp alterSenders(SettingsChange change) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SettingVersionsResp getSettingVersions(String senders, long rowsMax) {
    throw new UnsupportedOperationException();
  }

  @Override
  public RunningSettingsResp getRunningSettings(String senders) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long backupDescent() {
    return 0;
  }
}
