package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import java.util.Optional;

/**
 * Rejects log entries that some node of the cluster could not apply. The result is Unavailable
 * rather than Refused, so that a pipe retries until the upgrade is complete.
 */
public final class EntryFeatures {
  private EntryFeatures() {}

  /** Returns the rejection of an entry whose content needs a feature that the cluster lacks. */
  public static Optional<ApplyResult> rejection(LogEntry entry, ClusterFeatures cluster) {
    if (entry instanceof LogEntry.AlterSeries
        || (entry instanceof LogEntry.CreateSeries create
            && create.series().stream().anyMatch(series -> !series.properties().isEmpty()))) {
      return unless(Feature.SERIES_PROPERTIES, cluster);
    }
    if (entry instanceof LogEntry.WriteCheckpoint write
        && !write.checkpoint().pipe().subject().isEmpty()) {
      return unless(Feature.SENDER_CERTIFICATES, cluster);
    }
    if (entry instanceof LogEntry.AddSelectionStep) {
      return unless(Feature.PIPE_SCOPES, cluster);
    }
    if (entry instanceof LogEntry.StartPropertyJournal
        || entry instanceof LogEntry.LoadProperties) {
      return unless(Feature.REPLICATED_PROPERTIES, cluster);
    }
    if (entry instanceof LogEntry.ExpirePoints) {
      return unless(Feature.DURABLE_FILE_ORDERS, cluster);
    }
    if (entry instanceof LogEntry.RemoveDeleted) {
      return unless(Feature.REMOVAL_OF_DELETED_POINTS, cluster);
    }
    if (entry instanceof LogEntry.ExpireDevices) {
      return unless(Feature.TTL_RULES, cluster);
    }
    if (entry instanceof LogEntry.LoadFile load && load.route().isHere()) {
      return unless(Feature.ATTACHED_FILES, cluster);
    }
    if (entry instanceof LogEntry.LoadRows) {
      return unless(Feature.STREAMED_ROWS, cluster);
    }
    if (entry instanceof LogEntry.WriteSourceHistory) {
      return unless(Feature.SOURCE_HISTORIES, cluster);
    }
    if (entry instanceof LogEntry.SetDataType) {
      return unless(Feature.TYPE_CHANGES, cluster);
    }
    if (entry instanceof LogEntry.LoadDeletion load && load.late()) {
      return unless(Feature.DELIVERY_RECORDS, cluster);
    }
    if (entry instanceof LogEntry.TrackSource) {
      return unless(Feature.RECEIVER_EDITS, cluster);
    }
    if (entry instanceof LogEntry.ChangeDeferrals deferrals) {
      boolean divides =
          deferrals.change() instanceof Deferral.DeferHistory
              || deferrals.change() instanceof Deferral.Divide;
      return unless(divides ? Feature.DIVISIBLE_BACKLOGS : Feature.DEFERRED_BACKLOGS, cluster);
    }
    if (entry instanceof LogEntry.RecordRemovals) {
      return unless(Feature.REMOVAL_RECORDS, cluster);
    }
    if (entry instanceof LogEntry.SetBaseline) {
      return unless(Feature.REPLICATED_BASELINES, cluster);
    }
    if (entry instanceof LogEntry.SetDelivery) {
      return unless(Feature.IOTDB_RECEIVERS, cluster);
    }
    return Optional.empty();
  }

  /** Returns the rejection of an encoded entry that is too large for the cluster. */
  static Optional<ApplyResult> rejection(
      List<EntryEncoder.Prepared> encoded, ClusterFeatures cluster) {
    return encoded.stream().anyMatch(part -> part.messages().size() > 1)
        ? unless(Feature.LARGE_ENTRIES, cluster)
        : Optional.empty();
  }

  private static Optional<ApplyResult> unless(Feature feature, ClusterFeatures cluster) {
    return cluster.supports(feature)
        ? Optional.empty()
        : Optional.of(
            new ApplyResult.Unavailable(StatusCode.UNSUPPORTED, cluster.rejection(feature)));
  }
}
