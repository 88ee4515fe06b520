package io.sluice.confignode.core.metadata;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.time.TimePrecision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntPredicate;

/**
 * All that is known of the cluster, as of one point of the metadata log. Immutable; made only by
 * replaying records.
 *
 * @param identity empty until the cluster is founded
 * @param continuousQueries by name
 * @param functions classes of users' functions by name in upper case
 * @param senders the pipes of other clusters that send to this one, by {@link Sender#key}
 * @param quotas by the name of a database, which need not exist, or by a path above databases
 * @param receipts what IoTDB senders have brought, by stream
 * @param revocations by the cluster ID of the sender
 * @param featureLevel the cluster feature level, which never falls
 * @param catalogVersion rises with every change of what DataNodes cache: nodes, databases, regions,
 *     users, templates
 * @param revision number of log entries that took effect; an entry names the revision it was
 *     decided on and has no effect on another
 */
public record ClusterImage(
    Optional<Identity> identity,
    NodesImage nodes,
    DatabasesImage databases,
    PipesImage pipes,
    UsersImage users,
    TemplatesImage templates,
    PersistentMap<String, ContinuousQuery> continuousQueries,
    PersistentMap<String, String> functions,
    PersistentMap<String, Sender> senders,
    PersistentMap<String, SpaceQuota> quotas,
    PersistentMap<String, Receipts> receipts,
    DeliveredDrops deliveredDrops,
    PersistentMap<UUID, Revocation> revocations,
    ManagementImage management,
    BalanceImage balance,
    ProblemsImage problems,
    BackupsImage backups,
    PersistentMap<SavedView.Key, SavedView> savedViews,
    int featureLevel,
    long catalogVersion,
    long revision) {

  public static final ClusterImage EMPTY =
      new ClusterImage(
          Optional.empty(),
          NodesImage.EMPTY,
          DatabasesImage.EMPTY,
          PipesImage.EMPTY,
          UsersImage.EMPTY,
          TemplatesImage.EMPTY,
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty(),
          PersistentMap.empty(),
          DeliveredDrops.NONE,
          PersistentMap.empty(),
          ManagementImage.EMPTY,
          BalanceImage.EMPTY,
          ProblemsImage.EMPTY,
          BackupsImage.EMPTY,
          PersistentMap.empty(),
          FeatureLevels.OF_0_1_0,
          0,
          0);

  /** The image after these facts, in this order. */
  public ClusterImage replay(List<MetadataRecord> records) {
    ClusterImage image = this;
    for (MetadataRecord record : records) {
      image = record.replayOn(image);
    }
    return image;
  }

  /** Counts one log entry that took effect. */
  public ClusterImage nextRevision() {
    Draft next = new Draft();
    next.revision++;
    return next.image();
  }

  /** This image as records: replayed on {@link #EMPTY} they make an equal one. */
  public List<MetadataRecord> asRecords() {
    List<MetadataRecord> records = new ArrayList<>();
    identity.ifPresent(founded -> records.add(new MetadataRecord.ClusterFounded(founded)));
    if (featureLevel > FeatureLevels.OF_0_1_0) {
      records.add(new MetadataRecord.FeatureLevelSet(featureLevel));
    }
    nodes.configNodes().values().forEach(n -> records.add(new MetadataRecord.ConfigNodeSet(n)));
    nodes.dataNodes().values().forEach(n -> records.add(new MetadataRecord.DataNodeSet(n)));
    databases.databases().values().forEach(d -> records.add(new MetadataRecord.DatabaseSet(d)));
    databases.databases().values().forEach(d -> d.ttlRecord().ifPresent(records::add));
    databases
        .ttlRules()
        .forEach((path, ms) -> records.add(new MetadataRecord.TtlRuleSet(path, ms)));
    databases.regions().values().forEach(r -> records.add(new MetadataRecord.RegionSet(r)));
    databases.changes().values().forEach(c -> records.add(new MetadataRecord.RegionChangeSet(c)));
    databases
        .pendingDrops()
        .values()
        .forEach(p -> records.add(new MetadataRecord.RegionPendingDropSet(p)));
    databases.stale().forEach(s -> records.add(new MetadataRecord.StaleReplicaSet(s)));
    nodes.removing().forEach(id -> records.add(new MetadataRecord.NodeRemoving(id)));
    if (!nodes.silent().isEmpty()) {
      records.add(new MetadataRecord.NodesSilent(List.copyOf(nodes.silent())));
    }
    pipes.sinks().values().forEach(s -> records.add(new MetadataRecord.PipeSinkSet(s)));
    pipes.pipes().values().forEach(p -> records.add(new MetadataRecord.PipeSet(p)));
    pipes.procedures().values().forEach(p -> records.add(new MetadataRecord.ProcedureSet(p)));
    users.users().values().forEach(u -> records.add(new MetadataRecord.UserSet(u)));
    users.roles().forEach((name, grants) -> records.add(new MetadataRecord.RoleSet(name, grants)));
    users.rights().forEach((user, r) -> records.add(new MetadataRecord.UserRightsSet(user, r)));
    records.addAll(users.joins().changesSince(JoinsImage.EMPTY));
    templates.templates().values().forEach(t -> records.add(new MetadataRecord.TemplateSet(t)));
    templates.paths().values().forEach(p -> records.add(new MetadataRecord.TemplatePathSet(p)));
    functions.forEach((name, type) -> records.add(new MetadataRecord.FunctionSet(name, type)));
    continuousQueries.values().forEach(q -> records.addAll(q.asRecords()));
    quotas.forEach((name, quota) -> records.add(new MetadataRecord.SpaceQuotaSet(name, quota)));
    senders.values().forEach(s -> records.add(new MetadataRecord.SenderSet(s)));
    receipts.forEach(
        (stream, r) ->
            records.add(
                new MetadataRecord.ReceiptsAdded(stream, r.updatedAtMs(), r.fingerprints())));
    revocations.values().forEach(r -> records.add(new MetadataRecord.RevocationSet(r)));
    records.addAll(management.asRecords());
    records.addAll(balance.asRecords());
    records.addAll(problems.asRecords());
    if (!backups.equals(BackupsImage.EMPTY)) {
      records.add(new MetadataRecord.BackupsSet(backups));
    }
    savedViews.values().forEach(view -> records.add(new MetadataRecord.SavedViewSet(view)));
    deliveredDrops.drops().forEach(drop -> records.add(new MetadataRecord.DropDelivered(drop)));
    records.add(
        new MetadataRecord.CountersSet(
            nodes.nextId(),
            databases.nextRegionId(),
            databases.nextGeneration(),
            pipes.nextPipeNumber(),
            pipes.nextProcedureId(),
            pipes.version(),
            catalogVersion,
            revision));
    return records;
  }

  ClusterImage with(Identity founded) {
    Draft next = new Draft();
    next.identity = Optional.of(founded);
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage with(NodesImage changed) {
    Draft next = new Draft();
    next.nodes = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage withSilent(List<Integer> ids) {
    Draft next = new Draft();
    next.nodes = nodes.withSilent(ids);
    return next.image();
  }

  ClusterImage with(DatabasesImage changed) {
    Draft next = new Draft();
    next.databases = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage with(PipesImage changed) {
    Draft next = new Draft();
    next.pipes = changed;
    next.deliveredDrops = deliveredDrops.ofExisting(changed);
    management.received().values().stream()
        .filter(one -> changed.optIn(one.sink()).filter(one::isAllowedBy).isEmpty())
        .forEach(next::withdraw);
    // The catalog has the managed selection of each received setting.
    if (!next.deliveredDrops.equals(deliveredDrops) || !management.received().isEmpty()) {
      next.catalogVersion++;
    }
    return next.image();
  }

  ClusterImage with(DeliveredDrops changed) {
    Draft next = new Draft();
    next.deliveredDrops = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage with(Revocation revocation) {
    Draft next = new Draft();
    next.revocations = revocations.with(revocation.clusterId(), revocation);
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage with(ManagementImage changed) {
    Draft next = new Draft();
    next.management = changed;
    return next.image();
  }

  ClusterImage with(ReceivedSetting received) {
    Draft next = new Draft();
    next.management =
        management.withReceived(
            management.received().with(received.setting().attribute(), received));
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage with(BalanceImage changed) {
    Draft next = new Draft();
    next.balance = changed;
    return next.image();
  }

  ClusterImage with(ProblemsImage changed) {
    Draft next = new Draft();
    next.problems = changed;
    return next.image();
  }

  ClusterImage with(BackupsImage changed) {
    Draft next = new Draft();
    next.backups = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage with(UsersImage changed) {
    Draft next = new Draft();
    next.users = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage with(TemplatesImage changed) {
    Draft next = new Draft();
    next.templates = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage withContinuousQueries(PersistentMap<String, ContinuousQuery> changed) {
    Draft next = new Draft();
    next.continuousQueries = changed;
    return next.image();
  }

  ClusterImage withFunctions(PersistentMap<String, String> changed) {
    Draft next = new Draft();
    next.functions = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage withSenders(PersistentMap<String, Sender> changed) {
    Draft next = new Draft();
    next.senders = changed;
    return next.image();
  }

  ClusterImage withQuotas(PersistentMap<String, SpaceQuota> changed) {
    Draft next = new Draft();
    next.quotas = changed;
    next.catalogVersion++;
    return next.image();
  }

  ClusterImage withReceipts(PersistentMap<String, Receipts> changed) {
    Draft next = new Draft();
    next.receipts = changed;
    return next.image();
  }

  ClusterImage withSavedViews(PersistentMap<SavedView.Key, SavedView> changed) {
    Draft next = new Draft();
    next.savedViews = changed;
    return next.image();
  }

  ClusterImage withFeatureLevel(int level) {
    Draft next = new Draft();
    next.featureLevel = Math.max(featureLevel, level);
    // A ConfigNode of 0.2.0 does the same when it replays level 2.
    next.catalogVersion++;
    return next.image();
  }

  /** This image, with parts to be changed. */
  private final class Draft {
    private Optional<Identity> identity = ClusterImage.this.identity;
    private NodesImage nodes = ClusterImage.this.nodes;
    private DatabasesImage databases = ClusterImage.this.databases;
    private PipesImage pipes = ClusterImage.this.pipes;
    private UsersImage users = ClusterImage.this.users;
    private TemplatesImage templates = ClusterImage.this.templates;
    private PersistentMap<String, ContinuousQuery> continuousQueries =
        ClusterImage.this.continuousQueries;
    private PersistentMap<String, String> functions = ClusterImage.this.functions;
    private PersistentMap<String, Sender> senders = ClusterImage.this.senders;
    private PersistentMap<String, SpaceQuota> quotas = ClusterImage.this.quotas;
    private PersistentMap<String, Receipts> receipts = ClusterImage.this.receipts;
    private DeliveredDrops deliveredDrops = ClusterImage.this.deliveredDrops;
    private PersistentMap<UUID, Revocation> revocations = ClusterImage.this.revocations;
    private ManagementImage management = ClusterImage.this.management;
    private BalanceImage balance = ClusterImage.this.balance;
    private ProblemsImage problems = ClusterImage.this.problems;
    private BackupsImage backups = ClusterImage.this.backups;
    private PersistentMap<SavedView.Key, SavedView> savedViews = ClusterImage.this.savedViews;
    private int featureLevel = ClusterImage.this.featureLevel;
    private long catalogVersion = ClusterImage.this.catalogVersion;
    private long revision = ClusterImage.this.revision;

    /** A received setting exists only as long as the opt-in of its sink allows it. */
    void withdraw(ReceivedSetting received) {
      management =
          management.withReceived(management.received().without(received.setting().attribute()));
      received.queries().forEach(name -> continuousQueries = continuousQueries.without(name));
    }

    ClusterImage image() {
      return new ClusterImage(
          identity,
          nodes,
          databases,
          pipes,
          users,
          templates,
          continuousQueries,
          functions,
          senders,
          quotas,
          receipts,
          deliveredDrops,
          revocations,
          management,
          balance,
          problems,
          backups,
          savedViews,
          featureLevel,
          catalogVersion,
          revision);
    }
  }

  /** Returns the unit of timestamps; milliseconds before the cluster is founded. */
  public TimePrecision precision() {
    return identity().map(Identity::precision).orElse(TimePrecision.MILLISECOND);
  }

  /** Describes a move or a split that is under way, during which no backup is consistent. */
  public Optional<String> unsettledPlacement(IntPredicate down) {
    for (RegionChange change : databases.changes().values()) {
      // A newcomer that is down cannot catch up, so the members stay as they are.
      if (databases.regions().get(change.regionId()).phase() != Region.Phase.DRAINING
          && !(change.takesIn() && down.test(change.to()))) {
        return Optional.of(change.text() + " is in progress");
      }
    }
    return balance.splits().isEmpty() ? Optional.empty() : Optional.of("a log is being split");
  }
}
