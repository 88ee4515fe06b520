package io.sluice.confignode.service;

import io.sluice.common.config.Parameters;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.feature.Feature;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.CatalogResp;
import io.sluice.common.rpc.ClusterStateResp;
import io.sluice.common.rpc.ContinuousQueriesResp;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.CreatePipeReq;
import io.sluice.common.rpc.CreatePipeSinkReq;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.IdentityResp;
import io.sluice.common.rpc.LocateResp;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeSelectionInfo;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.PipeSinksResp;
import io.sluice.common.rpc.PipesResp;
import io.sluice.common.rpc.ProcessReport;
import io.sluice.common.rpc.ProcessReportResp;
import io.sluice.common.rpc.Receipt;
import io.sluice.common.rpc.ReceiptResp;
import io.sluice.common.rpc.RegisterConfigNodeReq;
import io.sluice.common.rpc.RegisterConfigNodeResp;
import io.sluice.common.rpc.RegisterDataNodeReq;
import io.sluice.common.rpc.RegisterDataNodeResp;
import io.sluice.common.rpc.RevokeSenderResp;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.rpc.SendersReportResp;
import io.sluice.common.rpc.SendersResp;
import io.sluice.common.rpc.SetConfigurationReq;
import io.sluice.common.rpc.SpaceQuotaInfo;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.TemplateInfo;
import io.sluice.common.rpc.VariablesResp;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.confignode.controller.LeaderTasks;
import io.sluice.confignode.core.command.AddReceipt;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.ContinuousQueryCommand;
import io.sluice.confignode.core.command.CreateDefaultDatabase;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.FunctionCommand;
import io.sluice.confignode.core.command.PipeRequest;
import io.sluice.confignode.core.command.PipeSinkCommand;
import io.sluice.confignode.core.command.RevokeSender;
import io.sluice.confignode.core.command.SetSpaceQuota;
import io.sluice.confignode.core.command.TemplateCommand;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.SinkOptions;
import io.sluice.confignode.raft.Descent;
import io.sluice.confignode.raft.MetadataGroup;
import io.sluice.confignode.raft.NotLeadingException;
import io.sluice.confignode.thrift.ContinuousQueryConverter;
import io.sluice.confignode.thrift.ImageConverter;
import io.sluice.confignode.thrift.SinkConverter;
import io.sluice.confignode.thrift.TemplateConverter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers {@code ConfigNodeService}. Never throws: what goes wrong is in the status. */
public final class ConfigNodeHandler extends PlacementCalls {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigNodeHandler.class);

  /** The most regions of a database that is created without DATA_REGION_GROUP_NUM. */
  private static final int DEFAULT_REGIONS_MAX = 4;

  /**
   * Which process this is.
   *
   * @param processId drawn when it started
   */
  public record Self(ConfigNodeMember node, long processId) {}

  private final Self self;
  private final MetadataGroup group;
  private final Registration registration;
  private final Variables variables;
  private final ClusterStates states;
  private final CatalogAnswers catalog = new CatalogAnswers();

  /**
   * @param duties present while this node leads
   * @param variables what SHOW VARIABLES prints besides the image
   * @param own the configuration of this process
   */
  public ConfigNodeHandler(
      Self self,
      MetadataGroup group,
      Supplier<Optional<LeaderTasks>> duties,
      Variables variables,
      NodeConfiguration own,
      Descent descent) {
    super(new LeaderCalls(group, duties), own, group, descent);
    this.self = self;
    this.group = group;
    this.registration = new Registration(group);
    this.variables = variables;
    this.states = new ClusterStates(group);
  }

  private static Status success() {
    return new Status(StatusCode.SUCCESS, "");
  }

  @Override
  public IdentityResp identify() {
    return new IdentityResp(
            success(), ImageConverter.clusterId(group.image()), self.node().id(), self.processId())
        .setSharedLogs(true)
        .setFeatureLevel(FeatureLevels.SUPPORTED);
  }

  @Override
  public LocateResp locate(String clusterId, Endpoint caller) {
    return group.moved().locate(clusterId, caller, self.node());
  }

  @Override
  public Status callBack(String clusterId, int nodeId) {
    return group.peers().callBack(clusterId, nodeId);
  }

  @Override
  public RegisterConfigNodeResp registerConfigNode(RegisterConfigNodeReq req) {
    return leading.answer(
        leader -> registration.configNode(leader, req).setSettings(own.inheritable()),
        status ->
            new RegisterConfigNodeResp(status)
                .setRemoved(
                    registration.wasRemoved(req.getClusterId(), req.getLocation().getId())));
  }

  @Override
  public RegisterDataNodeResp registerDataNode(RegisterDataNodeReq req) {
    return leading.answer(
        leader -> registration.dataNode(leader, req).setSettings(own.inheritable()),
        status ->
            new RegisterDataNodeResp(status)
                .setRemoved(
                    registration.wasRemoved(req.getClusterId(), req.getLocation().getId())));
  }

  @Override
  public CatalogResp getCatalog(long knownVersion, boolean changes) {
    return leading.answer(
        leader -> catalog.since(knownVersion, changes, group.currentImage()), CatalogResp::new);
  }

  @Override
  public ClusterStateResp getClusterState(boolean nodesOnly) {
    return leading.answer(
        leader ->
            nodesOnly
                ? states.nodes(group.image(), leader.health())
                : states.of(group.currentImage(), leader.health()),
        ClusterStateResp::new);
  }

  @Override
  public VariablesResp getVariables() {
    return leading.answer(
        leader ->
            new VariablesResp(success())
                .setVariables(
                    variables.of(own, group.image(), leader.features(), leader.runningSettings())),
        VariablesResp::new);
  }

  @Override
  public Status createDatabase(CreateDatabaseReq req) {
    return leading.answer(
        leader -> {
          List<Integer> nodes = leader.awaitRunningDataNodes();
          int factor =
              req.isSetDataReplicationFactor()
                  ? req.getDataReplicationFactor()
                  : variables.dataReplicationFactor(own);
          boolean shared = leader.features().supports(Feature.SHARED_LOGS);
          var wish =
              new DatabaseCommand.CreateDatabase(
                  req.getName(),
                  req.isIfNotExists(),
                  factor,
                  nodes,
                  leader.health().replicasMax(nodes),
                  uuids(
                      req.isSetRegions()
                          ? req.getRegions()
                          : Math.min(nodes.size(), DEFAULT_REGIONS_MAX)),
                  shared ? uuids(leader.health().diskCount(nodes)) : List.of(),
                  leader.health().impaired(),
                  req.isSetTtlMs() ? req.getTtlMs() : Database.NO_TTL);
          boolean chosen =
              req.isSetDataReplicationFactor() || factor != Parameters.AUTOMATIC_FACTOR;
          leader.decide(chosen ? wish : new CreateDefaultDatabase(wish));
          if (group.image().databases().unmade(req.getName())) {
            leader.settleRegions(Set.of(req.getName()));
          }
          if (factor == DatabaseCommand.REPLICATION_FACTOR_NO_LOSS) {
            LOG.warn("database {}: {}", req.getName(), TWO_REPLICAS);
            return new Status(StatusCode.SUCCESS, TWO_REPLICAS);
          }
          return success();
        },
        Function.identity());
  }

  private static List<UUID> uuids(int count) {
    return Stream.generate(UUID::randomUUID).limit(count).toList();
  }

  @Override
  public Status deleteDatabases(List<String> names, boolean force) {
    return leading.run(leader -> leader.deleteDatabases(names, force));
  }

  @Override
  public Status setTtl(String pattern, long ttlMs) {
    return leading.decide(new DatabaseCommand.SetTtl(pattern, ttlMs));
  }

  @Override
  public Status createTemplate(TemplateInfo template) {
    return knownToAll(new TemplateCommand.CreateTemplate(TemplateConverter.template(template)));
  }

  @Override
  public Status extendTemplate(TemplateInfo added) {
    return knownToAll(
        new TemplateCommand.ExtendTemplate(added.getName(), TemplateConverter.measurements(added)));
  }

  @Override
  public Status dropTemplate(String name) {
    return knownToAll(new TemplateCommand.DropTemplate(name));
  }

  @Override
  public Status setTemplate(String name, String path) {
    return knownToAll(new TemplateCommand.SetTemplate(name, path));
  }

  @Override
  public Status unsetTemplate(String name, String path) {
    return knownToAll(new TemplateCommand.UnsetTemplate(name, path));
  }

  @Override
  public Status renewTemplatePaths(List<String> paths) {
    return knownToAll(new TemplateCommand.RenewPaths(paths));
  }

  @Override
  public Status createFunction(String name, String className) {
    return knownToAll(new FunctionCommand.CreateFunction(name, className));
  }

  @Override
  public Status dropFunction(String name) {
    return knownToAll(new FunctionCommand.DropFunction(name));
  }

  @Override
  public Status setSpaceQuota(List<String> databases, SpaceQuotaInfo change) {
    return knownToAll(
        new SetSpaceQuota(
            databases, change.getDevices(), change.getSeries(), change.getDiskBytes()));
  }

  private Status knownToAll(Command command) {
    return leading.run(leader -> leader.decideForAll(command));
  }

  @Override
  public Status createContinuousQuery(ContinuousQueryInfo query, long boundaryMs) {
    return leading.decide(
        new ContinuousQueryCommand.CreateContinuousQuery(
            ContinuousQueryConverter.query(query), boundaryMs));
  }

  @Override
  public Status dropContinuousQuery(String name) {
    return leading.decide(new ContinuousQueryCommand.DropContinuousQuery(name));
  }

  @Override
  public Status recomputeContinuousQuery(
      String name, long firstTime, long lastTime, boolean force) {
    return leading.decide(
        new ContinuousQueryCommand.Recompute(
            name, new ResultState.Recomputation(new TimeRange(firstTime, lastTime), force)));
  }

  @Override
  public ContinuousQueriesResp getContinuousQueries(long knownVersion) {
    return leading.answer(
        leader ->
            ContinuousQueryConverter.listing(
                    group.image().continuousQueries().values(),
                    leader.continuousQueryFailures(),
                    knownVersion)
                .setStatus(success()),
        ContinuousQueriesResp::new);
  }

  @Override
  public Status removeConfigNode(int id) {
    return leading.answer(
        leader ->
            leader.removeConfigNode(id)
                ? success()
                : new Status(
                    StatusCode.SUCCESS,
                    "ConfigNode " + id + " is being removed, see SHOW CONFIGNODES"),
        Function.identity());
  }

  @Override
  public Status createPipeSink(CreatePipeSinkReq req) {
    return withOptions(
        req.getOptions(),
        options ->
            leading.decide(
                new PipeSinkCommand.CreatePipeSink(
                    req.getName(), req.getType(), req.getHost(), req.getPort(), options)));
  }

  @Override
  public Status alterPipeSink(String name, PipeSinkChange change) {
    return withOptions(
        change,
        options ->
            leading.run(
                leader -> {
                  leader.decide(
                      new PipeSinkCommand.AlterPipeSink(name, options, SinkConverter.move(change)));
                  leader.settlePipeTable();
                }));
  }

  private static Status withOptions(
      PipeSinkChange change, Function<SinkOptions.Change, Status> statement) {
    SinkOptions.Change options;
    try {
      options = SinkConverter.change(change);
    } catch (IllegalArgumentException e) {
      return new Status(StatusCode.PIPESINK_ERROR, e.getMessage());
    }
    return statement.apply(options);
  }

  @Override
  public Status dropPipeSink(String name) {
    return leading.decide(new PipeSinkCommand.DropPipeSink(name));
  }

  @Override
  public PipeSinksResp getPipeSinks(String name) {
    return leading.answer(leader -> pipes(leader).sinks(name), PipeSinksResp::new);
  }

  @Override
  public Status createPipe(CreatePipeReq req) {
    return pipeStatement(
        new PipeRequest.Create(
            req.getName(), req.getSink(), PipeScopeConverter.of(req), req.isSyncDeletions()));
  }

  @Override
  public Status alterPipe(String name, PipeSelectionInfo selection) {
    return pipeStatement(new PipeRequest.Alter(name, PipeScopeConverter.selection(selection)));
  }

  @Override
  public Status startPipe(String name) {
    return pipeStatement(new PipeRequest.Start(name));
  }

  @Override
  public Status stopPipe(String name) {
    return pipeStatement(new PipeRequest.Stop(name));
  }

  @Override
  public Status dropPipe(String name) {
    return pipeStatement(new PipeRequest.Drop(name));
  }

  private Status pipeStatement(PipeRequest statement) {
    return leading.run(leader -> leader.pipeStatement(statement));
  }

  @Override
  public PipesResp getPipes(String name) {
    return leading.answer(
        leader -> {
          leader.awaitFirstRound();
          return pipes(leader).pipes(name);
        },
        PipesResp::new);
  }

  @Override
  public PipeDetailsResp getPipeDetails(String name) {
    return leading.answer(
        leader -> {
          leader.awaitFirstRound();
          return pipes(leader).details(name);
        },
        PipeDetailsResp::new);
  }

  @Override
  public SendersReportResp reportSenders(SendersReport report) {
    return leading.answer(
        leader -> leader.senders().report(report).setStatus(success()), SendersReportResp::new);
  }

  @Override
  public ProcessReportResp reportSenderProcesses(ProcessReport report) {
    return leading.answer(
        leader -> leader.senders().arbitrate(report).setStatus(success()), ProcessReportResp::new);
  }

  @Override
  public SendersResp getSenders() {
    return leading.answer(
        leader -> {
          // A deposed leader would still answer with its old table.
          group.currentImage();
          return new SendersResp(success()).setSenders(leader.senders().list());
        },
        SendersResp::new);
  }

  @Override
  public Status dropSender(String sender, String pipe) {
    return leading.run(
        leader -> {
          leader.features().require(Feature.SENDER_TABLE);
          leader.senders().drop(sender, pipe);
        });
  }

  @Override
  public RevokeSenderResp revokeSender(String sender) {
    return leading.answer(
        leader -> {
          RevokeSender command = leader.senders().revocation(sender);
          String note = command.note(group.image());
          leader.decideForAll(command);
          return new RevokeSenderResp(success()).setNote(note);
        },
        RevokeSenderResp::new);
  }

  @Override
  public ReceiptResp findReceipt(Receipt receipt) {
    return leading.answer(
        leader ->
            new ReceiptResp(success()).setFound(adding(receipt).existsIn(group.currentImage())),
        ReceiptResp::new);
  }

  @Override
  public Status addReceipt(Receipt receipt) {
    return leading.decide(adding(receipt));
  }

  private static AddReceipt adding(Receipt receipt) {
    return new AddReceipt(receipt.getStream(), receipt.getFingerprint(), receipt.getDatabase());
  }

  private PipeStates pipes(LeaderTasks leader) throws NotLeadingException, InterruptedException {
    return new PipeStates(group.currentImage(), leader.pipeHealth());
  }

  @Override
  public Status loadOwnConfiguration() {
    try {
      return success().setTakeRestart(own.reload()).setIgnoredSettings(own.ignored());
    } catch (StatusException e) {
      return new Status(e.code(), e.getMessage());
    }
  }

  @Override
  public VariablesResp runningSettings() {
    return new VariablesResp(success()).setVariables(own.running());
  }

  @Override
  public Status lead() {
    return leading.run(leader -> {});
  }

  @Override
  public Status loadConfiguration() {
    return leading.answer(LeaderTasks::loadConfiguration, Function.identity());
  }

  @Override
  public Status setConfiguration(SetConfigurationReq request) {
    return leading.answer(leader -> leader.setConfiguration(request), Function.identity());
  }

  @Override
  public Status setOwnConfiguration(SetConfigurationReq request) {
    try {
      own.set(request);
      return success();
    } catch (StatusException e) {
      return new Status(e.code(), e.getMessage());
    }
  }

  @Override
  public VariablesResp nodeSettings(int node) {
    return leading.answer(
        leader -> new VariablesResp(success()).setVariables(leader.settingsOf(node)),
        VariablesResp::new);
  }
}
