package io.sluice.confignode.core.command;

import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates a database for which nobody has chosen a replication factor. It gets three replicas if
 * the cluster has as many DataNodes. While too few of them run, it begins with one replica, and the
 * balancer adds the others.
 *
 * @param wish the database; its factor is ignored
 */
public record CreateDefaultDatabase(DatabaseCommand.CreateDatabase wish) implements Command {

  /** Two replicas tolerate no failure, so a smaller cluster has one. */
  public static int replicationFactor(ClusterImage image) {
    int most = DatabaseCommand.REPLICATION_FACTOR_MAX;
    return image.nodes().stayingDataNodes().size() < most ? 1 : most;
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
    int factor = replicationFactor(image);
    DatabaseCommand.CreateDatabase whole = withFactor(factor);
    if (factor == 1
        || wish.dataNodes().size() >= factor
        || (!wish.logUuids().isEmpty()
            && !new NewRegions(image, whole, nowMs).inSharedLogs().isEmpty())) {
      return whole.decide(image, nowMs);
    }
    List<MetadataRecord> records = new ArrayList<>(withFactor(1).decide(image, nowMs));
    if (!records.isEmpty()) {
      records.addAll(
          new BalanceCommand.SetReplicationFactor(List.of(wish.name()), factor)
              .decide(image.replay(records), nowMs));
    }
    return records;
  }

  private DatabaseCommand.CreateDatabase withFactor(int factor) {
    return new DatabaseCommand.CreateDatabase(
        wish.name(),
        wish.ifNotExists(),
        factor,
        wish.dataNodes(),
        wish.replicasMax(),
        wish.regionUuids(),
        wish.logUuids(),
        wish.impaired(),
        wish.ttlMs());
  }
}
