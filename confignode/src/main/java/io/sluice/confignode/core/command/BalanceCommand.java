package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/** The steps of the balancer that move no replica, and the statements that control it. */
public sealed interface BalanceCommand extends Command {
  @Override
  default Optional<Feature> requiredFeature() {
    return Optional.of(Feature.BALANCING);
  }

  /**
   * A step of the plan for an earlier image. Does nothing if a statement has changed its log since.
   */
  record Planned(ClusterImage earlier, int logId, Command step) implements BalanceCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return step.requiredFeature();
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      return premises(image).equals(premises(earlier)) ? step.decide(image, nowMs) : List.of();
    }

    /** A new database in the log may need the replica that the step removes. */
    private List<?> premises(ClusterImage image) {
      return Arrays.asList(
          image.databases().regions().get(logId),
          image.balance().pinned().get(logId),
          step instanceof RegionCommand.RemoveReplica
              ? image.databases().regionsByLog().get(logId)
              : null);
    }

    @Override
    public String toString() {
      return step.toString();
    }
  }

  /**
   * Begins a split. Does nothing if the log or one of the regions has changed since it was planned.
   */
  record Split(int logId, UUID newLog, List<Integer> regionIds) implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      boolean possible =
          isIdle(image, logId)
              && regionIds.stream()
                  .map(image.databases().regions()::get)
                  .allMatch(
                      region ->
                          region != null
                              && region.log() == logId
                              && region.phase() != Region.Phase.DRAINING
                              && !image.balance().isSplitting(region.id()));
      return possible
          ? List.of(
              new MetadataRecord.LogSplitSet(new LogSplit(logId, newLog, regionIds, false, nowMs)))
          : List.of();
    }
  }

  /**
   * Records the new log of a split, and the regions in it.
   *
   * @param created the nodes that have it: a majority, so that the others cannot elect a leader
   *     without the regions
   */
  record Switch(LogSplit split, Set<Integer> created) implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      if (!split.equals(image.balance().splits().get(split.logId()))) {
        return List.of();
      }
      List<Integer> replicas = image.databases().regions().get(split.logId()).replicas();
      SortedSet<Integer> missing = new TreeSet<>(replicas);
      missing.removeAll(created);
      int id = image.databases().nextRegionId();
      List<MetadataRecord> records = new ArrayList<>();
      records.add(
          new MetadataRecord.RegionSet(
              new Region(id, split.newLog(), "", replicas, nowMs, Region.Phase.LIVE, missing)));
      for (int region : split.regionIds()) {
        records.add(
            new MetadataRecord.RegionSet(image.databases().regions().get(region).inLog(id)));
      }
      if (image.balance().pinned().containsKey(split.logId())) {
        records.add(new MetadataRecord.LogPinned(id, true));
      }
      records.add(new MetadataRecord.LogSplitSet(split.afterSwitch()));
      return List.copyOf(records);
    }
  }

  /** The regions of a split have ended in the old log. */
  record EndSplit(LogSplit split) implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      return split.equals(image.balance().splits().get(split.logId()))
          ? List.of(new MetadataRecord.LogSplitGone(split.logId()))
          : List.of();
    }
  }

  /** Makes a replica the preferred leader of its log. */
  record PreferLeader(int logId, int node) implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      if (!isIdle(image, logId)) {
        return List.of();
      }
      Region log = image.databases().regions().get(logId);
      List<Integer> replicas = new ArrayList<>(log.replicas());
      replicas.sort(Comparator.comparing(replica -> replica != node));
      return List.of(new MetadataRecord.RegionSet(log.withReplicas(replicas)));
    }
  }

  /**
   * ALTER DATABASE ... WITH DATA_REPLICATION_FACTOR. The balancer then adds or removes replicas.
   */
  record SetReplicationFactor(List<String> names, int factor) implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      DatabaseCommand.checkReplicationFactor(factor);
      int nodes = image.nodes().stayingDataNodes().size();
      if (nodes < factor) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "A replication factor of %d needs as many DataNodes, but the cluster has %d. Add DataNodes first."
                .formatted(factor, nodes));
      }
      List<MetadataRecord> records = new ArrayList<>();
      for (String name : names) {
        Database old = image.databases().databases().get(name);
        if (old == null) {
          throw new StatusException(
              StatusCode.DATABASE_NOT_EXIST, "Path [" + name + "] does not exist");
        }
        records.add(
            new MetadataRecord.DatabaseSet(
                new Database(name, old.generation(), factor, old.regionIds(), old.createdAtMs())));
        old.ttlRecord().ifPresent(records::add);
        records.add(new MetadataRecord.DatabaseResizing(name, true));
      }
      return records;
    }
  }

  /** Ends the changes of the replication factor that are complete, or whose database is gone. */
  record EndResizing() implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      return image.balance().resizing().keySet().stream()
          .filter(name -> isComplete(image, image.databases().databases().get(name)))
          .<MetadataRecord>map(name -> new MetadataRecord.DatabaseResizing(name, false))
          .toList();
    }

    private static boolean isComplete(ClusterImage image, Database database) {
      return database == null
          || database.regionIds().stream()
              .map(image.databases().regions()::get)
              .allMatch(
                  region ->
                      region.replicas().size() == database.replicationFactor()
                          && isIdle(image, region.logId()));
    }
  }

  /** An operator's change of a region's replicas, which the balancer then leaves alone. */
  record Manual(int regionId, RegionCommand change) implements BalanceCommand {
    @Override
    public Optional<Feature> requiredFeature() {
      return Optional.empty();
    }

    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      List<MetadataRecord> records = new ArrayList<>(change.decide(image, nowMs));
      if (image.featureLevel() >= Feature.BALANCING.level()) {
        records.add(
            new MetadataRecord.LogPinned(image.databases().regions().get(regionId).logId(), true));
      }
      return records;
    }
  }

  /** UNPIN REGION; an empty list stands for all regions. */
  record Unpin(List<Integer> regionIds) implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
      SortedSet<Integer> logs =
          new TreeSet<>(regionIds.isEmpty() ? image.balance().pinned().keySet() : Set.of());
      for (int id : regionIds) {
        Region region = image.databases().regions().get(id);
        if (region == null || !region.live()) {
          throw new StatusException(StatusCode.EXECUTE_ERROR, "Region " + id + " does not exist");
        }
        logs.add(region.logId());
      }
      return logs.stream()
          .<MetadataRecord>map(log -> new MetadataRecord.LogPinned(log, false))
          .toList();
    }
  }

  /**
   * CANCEL ALL MIGRATIONS: gives up every copy that is not complete, and every change of a
   * replication factor. The logs are pinned, because the balancer would begin again.
   */
  record CancelMigrations() implements BalanceCommand {
    @Override
    public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
      List<MetadataRecord> records = new ArrayList<>();
      for (RegionChange change : image.databases().changes().values()) {
        if (change.takesIn()) {
          records.add(
              new MetadataRecord.RegionChangeSet(
                  RegionChange.remove(change.regionId(), change.to(), nowMs)));
          records.add(new MetadataRecord.LogPinned(change.regionId(), true));
        }
      }
      image
          .balance()
          .resizing()
          .keySet()
          .forEach(name -> records.add(new MetadataRecord.DatabaseResizing(name, false)));
      return records;
    }
  }

  /** Returns whether a log exists on all its nodes, and is neither being changed nor split. */
  static boolean isIdle(ClusterImage image, int logId) {
    Region log = image.databases().regions().get(logId);
    return log != null
        && log.unconfirmed().isEmpty()
        && !image.databases().changes().containsKey(logId)
        && !image.balance().splits().containsKey(logId)
        && image.balance().splitInto(log.uuid()).isEmpty();
  }
}
