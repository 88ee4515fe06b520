package io.sluice.confignode.core.metadata;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.rights.Grants;
import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.manage.ReceivedSetting;
import java.util.List;
import java.util.Optional;

/**
 * One decided fact. Replaying it is the only way an image changes; it cannot fail, and replaying
 * the same records in the same order gives the same image everywhere. How a record is written is in
 * {@code docs/formats/confignode-records.md}.
 */
public sealed interface MetadataRecord {
  ClusterImage replayOn(ClusterImage image);

  record ClusterFounded(Identity identity) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(identity);
    }
  }

  /** Every node supports this feature level, and older nodes are refused from now on. */
  record FeatureLevelSet(int level) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withFeatureLevel(level);
    }
  }

  /** A ConfigNode joined or has new addresses. */
  record ConfigNodeSet(ConfigNodeMember node) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.nodes().with(node));
    }
  }

  /** A DataNode joined or has new addresses. */
  record DataNodeSet(DataNodeMember node) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.nodes().with(node));
    }
  }

  record DatabaseSet(Database database) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().with(database));
    }
  }

  /**
   * For how long a database's points are to be seen, {@link Database#NO_TTL} for ever. A database
   * that is new has none.
   *
   * @param source see {@link Database#ttlSource}
   */
  record DatabaseTtlSet(String database, long ttlMs, String source) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      Database now = image.databases().databases().get(database);
      return now == null ? image : image.with(image.databases().with(now.withTtl(ttlMs, source)));
    }
  }

  /** The TTL of a device, or of the devices below a path that ends in {@code .**}. */
  record TtlRuleSet(String path, long ttlMs) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().withTtlRules(rules -> rules.put(path, ttlMs)));
    }
  }

  record TtlRuleGone(String path) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().withTtlRules(rules -> rules.remove(path)));
    }
  }

  record DatabaseGone(String name) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().without(name));
    }
  }

  record RegionSet(Region region) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().with(region));
    }
  }

  /** No DataNode holds the region any more. */
  record RegionGone(int regionId) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().withoutRegion(regionId));
    }
  }

  record PipeSinkSet(PipeSink sink) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.pipes().with(sink));
    }
  }

  record PipeSinkGone(String name) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.pipes().withoutSink(name));
    }
  }

  /** A pipe as it is from the pipe table's version {@code pipe.changedAt()} on. */
  record PipeSet(Pipe pipe) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.pipes().with(pipe));
    }
  }

  record PipeGone(long number, long atVersion) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.pipes().withoutPipe(number, atVersion));
    }
  }

  /** A pipe statement began or took a step. */
  record ProcedureSet(PipeProcedure procedure) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.pipes().with(procedure));
    }
  }

  record ProcedureGone(long id) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.pipes().withoutProcedure(id));
    }
  }

  /** A change of a region's replicas began or took a step. */
  record RegionChangeSet(RegionChange change) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().with(change));
    }
  }

  record RegionChangeGone(int regionId) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().withoutChange(regionId));
    }
  }

  record StaleReplicaSet(StaleReplica stale) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().with(stale));
    }
  }

  record StaleReplicaGone(StaleReplica stale) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().without(stale));
    }
  }

  /** A node of either kind is to leave. */
  record NodeRemoving(int id) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.nodes().withRemoving(id));
    }
  }

  /** A node of either kind has left; its id is never given again. */
  record NodeGone(int id) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.nodes().without(id));
    }
  }

  /** These DataNodes and no others are Unknown now. No DataNode caches it. */
  record NodesSilent(List<Integer> ids) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withSilent(ids);
    }
  }

  /** A dropped database's region is kept for these pipes. */
  record RegionPendingDropSet(PendingDrop pendingDrop) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().with(pendingDrop));
    }
  }

  /** No pipe has to ship the region any more. */
  record RegionPendingDropGone(int regionId) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.databases().withoutPendingDrop(regionId));
    }
  }

  /** A record about the management of senders. */
  sealed interface OfManagement extends MetadataRecord {}

  /** Senders are to get a setting or a request. */
  record DirectiveSet(StoredDirective stored) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.management().with(stored));
    }
  }

  /** A directive was withdrawn or superseded. */
  record DirectiveGone(String key) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.management().withoutDirective(key));
    }
  }

  /** A statement has changed the settings for senders. */
  record VersionAdded(SettingsVersion version) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.management().with(image.management().past().with(version)));
    }
  }

  /** The versions up to this number are forgotten, with the settings that they have ended. */
  record VersionsGone(long last) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.management().with(image.management().past().after(last)));
    }
  }

  /** A version has replaced or withdrawn a setting. */
  record SettingEnded(String key, long version) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.management().ending(key, version));
    }
  }

  /** A setting that had ended is stored again. */
  record SettingResumed(String key) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.management().resuming(key));
    }
  }

  /** The status or the outages of the sender with this key have changed. */
  record SenderHistorySet(String sender, SenderHistory history) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.management().with(sender, history));
    }
  }

  /** This cluster has accepted a receiver's setting in place of the previous one of its kind. */
  record SettingReceived(ReceivedSetting received) implements OfManagement {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(received);
    }
  }

  /** A sender is revoked. */
  record RevocationSet(Revocation revocation) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(revocation);
    }
  }

  /** A pipe with SyncDelOp has delivered the drop of a region. */
  record DropDelivered(DeliveredDrop drop) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.deliveredDrops().with(drop));
    }
  }

  /** The last record of a snapshot: the counters exactly as they were. */
  record CountersSet(
      int nextNodeId,
      int nextRegionId,
      long nextGeneration,
      long nextPipeNumber,
      long nextProcedureId,
      long pipeTableVersion,
      long catalogVersion,
      long revision)
      implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return new ClusterImage(
          image.identity(),
          image.nodes().withNextId(nextNodeId),
          image.databases().withCounters(nextRegionId, nextGeneration),
          image.pipes().withCounters(pipeTableVersion, nextPipeNumber, nextProcedureId),
          image.users(),
          image.templates(),
          image.continuousQueries(),
          image.functions(),
          image.senders(),
          image.quotas(),
          image.receipts(),
          image.deliveredDrops(),
          image.revocations(),
          image.management(),
          image.balance(),
          image.problems(),
          image.backups(),
          image.savedViews(),
          image.featureLevel(),
          catalogVersion,
          revision);
    }
  }

  /** A user is new, or has another password. */
  record UserSet(User user) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.users().with(user));
    }
  }

  record UserGone(String name) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image
          .with(image.users().withoutUser(name))
          .withSavedViews(SavedView.withoutUser(image.savedViews(), name));
    }
  }

  /** What a user may do. One of whom there is no such record is older than rights are. */
  record UserRightsSet(String user, UserRights rights) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.users().with(user, rights));
    }
  }

  /** A role is new, or may do other things. */
  record RoleSet(String name, Grants grants) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.users().withRole(name, grants));
    }
  }

  /** No user has the role any more. */
  record RoleGone(String name) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.users().withoutRole(name));
    }
  }

  /** A continuous query is new. No DataNode caches it. */
  record ContinuousQuerySet(ContinuousQuery query) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withContinuousQueries(image.continuousQueries().with(query.name(), query));
    }
  }

  record ContinuousQueryGone(String name) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withContinuousQueries(image.continuousQueries().without(name));
    }
  }

  /** A run succeeded, and the next one is due then. */
  record ContinuousQueryDue(String name, long atMs) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      ContinuousQuery query = image.continuousQueries().get(name);
      return query == null
          ? image
          : new ContinuousQuerySet(query.with(query.user(), atMs, query.progress()))
              .replayOn(image);
    }
  }

  /** A run has advanced a continuous query, or a restore has set it back. */
  record ContinuousQueryProgressSet(String name, QueryProgress progress) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      ContinuousQuery query = image.continuousQueries().get(name);
      return query == null
          ? image
          : new ContinuousQuerySet(query.with(query.user(), query.dueAtMs(), Optional.of(progress)))
              .replayOn(image);
    }
  }

  /** A user's function is new. */
  record FunctionSet(String name, String className) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withFunctions(image.functions().with(name, className));
    }
  }

  /** The limits of a database have changed. A quota without any limit is removed. */
  record SpaceQuotaSet(String database, SpaceQuota quota) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withQuotas(
          quota.equals(SpaceQuota.UNLIMITED)
              ? image.quotas().without(database)
              : image.quotas().with(database, quota));
    }
  }

  /** A pipe of another cluster is new or has changed. */
  record SenderSet(Sender sender) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withSenders(image.senders().with(sender.key(), sender));
    }
  }

  record SenderGone(String key) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image
          .withSenders(image.senders().without(key))
          .with(image.management().withoutHistory(key));
    }
  }

  /** Changes from an IoTDB sender have been applied. */
  record ReceiptsAdded(String stream, long atMs, List<Long> fingerprints)
      implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      Receipts before = image.receipts().getOrDefault(stream, Receipts.NONE);
      return image.withReceipts(image.receipts().with(stream, before.with(fingerprints, atMs)));
    }
  }

  record ReceiptsGone(String stream) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withReceipts(image.receipts().without(stream));
    }
  }

  record FunctionGone(String name) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withFunctions(image.functions().without(name));
    }
  }

  /** A template is new, or has more measurements. */
  record TemplateSet(Template template) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.templates().with(template));
    }
  }

  record TemplateGone(String name) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.templates().without(name));
    }
  }

  /** A template is set on a path, or is there with another generation. */
  record TemplatePathSet(TemplatePath path) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.templates().with(path));
    }
  }

  record TemplatePathGone(String path) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.templates().withoutPath(path));
    }
  }

  /** A change of the authority, the join tokens or the enrolled boxes. Requires feature level 4. */
  sealed interface OfJoins extends MetadataRecord {
    /** Returns the image after this change. */
    JoinsImage applyTo(JoinsImage joins);

    @Override
    default ClusterImage replayOn(ClusterImage image) {
      return image.with(image.users().with(applyTo(image.users().joins())));
    }
  }

  /** The authority is new, or has other hosts. */
  record AuthoritySet(Authority authority) implements OfJoins {
    @Override
    public JoinsImage applyTo(JoinsImage joins) {
      return joins.with(authority);
    }
  }

  /** A token is new, or was used. */
  record JoinTokenSet(JoinToken token) implements OfJoins {
    @Override
    public JoinsImage applyTo(JoinsImage joins) {
      return joins.with(token);
    }
  }

  /** A token was dropped. */
  record JoinTokenGone(String id) implements OfJoins {
    @Override
    public JoinsImage applyTo(JoinsImage joins) {
      return joins.withoutToken(id);
    }
  }

  /** A box has joined, or has replaced another one. */
  record EnrolmentSet(Enrolment enrolment) implements OfJoins {
    @Override
    public JoinsImage applyTo(JoinsImage joins) {
      return joins.with(enrolment);
    }
  }

  /** A record of the balancer. Requires feature level 4. */
  sealed interface OfBalance extends MetadataRecord {}

  /** A split has begun, or its regions are now recorded in the new log. */
  record LogSplitSet(LogSplit split) implements OfBalance {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(
          image.balance().withSplits(image.balance().splits().with(split.logId(), split)));
    }
  }

  record LogSplitGone(int logId) implements OfBalance {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.balance().withSplits(image.balance().splits().without(logId)));
    }
  }

  /** An operator has placed a log, or has left it to the balancer again. */
  record LogPinned(int logId, boolean pinned) implements OfBalance {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.balance().withPin(logId, pinned));
    }
  }

  /** A change of a database's replication factor has begun or ended. */
  record DatabaseResizing(String database, boolean resizing) implements OfBalance {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(image.balance().withResizing(database, resizing));
    }
  }

  /** A change of the {@link ProblemsImage}. */
  sealed interface OfProblems extends MetadataRecord {
    @Override
    default ClusterImage replayOn(ClusterImage image) {
      return image.with(image.problems().after(this));
    }
  }

  record WebhookSet(Webhook webhook) implements OfProblems {}

  record WebhookGone(String name) implements OfProblems {}

  record SilenceSet(Silence silence) implements OfProblems {}

  record SilenceGone(String name) implements OfProblems {}

  record WorkingHoursSet(WorkingHours rule) implements OfProblems {}

  record WorkingHoursGone(String name) implements OfProblems {}

  record MemoSet(ProblemMemo memo) implements OfProblems {}

  record MemoGone(String key) implements OfProblems {}

  record BackupsSet(BackupsImage backups) implements MetadataRecord {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.with(backups);
    }
  }

  /** A change of the saved views. */
  sealed interface OfSavedViews extends MetadataRecord {}

  record SavedViewSet(SavedView view) implements OfSavedViews {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withSavedViews(image.savedViews().with(view.key(), view));
    }
  }

  record SavedViewGone(SavedView.Key key) implements OfSavedViews {
    @Override
    public ClusterImage replayOn(ClusterImage image) {
      return image.withSavedViews(image.savedViews().without(key));
    }
  }
}
