package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rejects log entries that some node of the cluster could not apply. The result is Unavailable
 * rather than Refused, so that a pipe retries until the upgrade is complete.
 */
public final class EntryFeatures {
  /**
   * The types that were added after 0.1.0. A test compares them with {@code
   * docs/formats/log-entry.md}.
   */
  private static final Map<Class<?>, Feature> BY_TYPE =
      Map.ofEntries(
          Map.entry(LogEntry.AlterSeries.class, Feature.SERIES_PROPERTIES),
          Map.entry(LogEntry.DropUnsent.class, Feature.DROP_OLDEST),
          Map.entry(LogEntry.Restricted.class, Feature.RESTRICTED_ENTRIES),
          Map.entry(LogEntry.AddSelectionStep.class, Feature.PIPE_SCOPES),
          Map.entry(LogEntry.StartPropertyJournal.class, Feature.REPLICATED_PROPERTIES),
          Map.entry(LogEntry.LoadProperties.class, Feature.REPLICATED_PROPERTIES),
          Map.entry(LogEntry.ExpireDevices.class, Feature.TTL_RULES),
          Map.entry(LogEntry.FreePoints.class, Feature.FREE_DELIVERED),
          Map.entry(LogEntry.LoadRows.class, Feature.STREAMED_ROWS),
          Map.entry(LogEntry.WriteSourceHistory.class, Feature.SOURCE_HISTORIES),
          Map.entry(LogEntry.SetBaseline.class, Feature.REPLICATED_BASELINES),
          Map.entry(LogEntry.SetDelivery.class, Feature.IOTDB_RECEIVERS),
          Map.entry(LogEntry.ExpirePoints.class, Feature.DURABLE_FILE_ORDERS),
          Map.entry(LogEntry.RemoveDeleted.class, Feature.REMOVAL_OF_DELETED_POINTS),
          Map.entry(LogEntry.SetSampling.class, Feature.SAMPLING),
          Map.entry(LogEntry.ResendSampling.class, Feature.SAMPLING),
          Map.entry(LogEntry.SetDataType.class, Feature.TYPE_CHANGES),
          Map.entry(LogEntry.Received.class, Feature.RECEIVER_EDITS),
          Map.entry(LogEntry.TrackSource.class, Feature.RECEIVER_EDITS),
          Map.entry(LogEntry.SettleSource.class, Feature.SETTLED_ROWS),
          Map.entry(LogEntry.ReportHorizon.class, Feature.SOURCE_HORIZONS),
          Map.entry(LogEntry.RecoverTimes.class, Feature.SOURCE_HORIZONS),
          Map.entry(LogEntry.ChangeDeferrals.class, Feature.DEFERRED_BACKLOGS),
          Map.entry(LogEntry.RecordRemovals.class, Feature.REMOVAL_RECORDS),
          Map.entry(LogEntry.AwaitRoom.class, Feature.WAITING_SERIES),
          Map.entry(LogEntry.AdmitSeries.class, Feature.WAITING_SERIES),
          Map.entry(LogEntry.DiscardDeleted.class, Feature.DISCARDED_POINTS));

  private EntryFeatures() {}

  /** Returns the rejection of an entry whose content needs a feature that the cluster lacks. */
  public static Optional<ApplyResult> rejection(LogEntry entry, ClusterFeatures cluster) {
    return ofContent(entry)
        .or(() -> ofType(entry.getClass()))
        .flatMap(feature -> unless(feature, cluster))
        .or(() -> wrapped(entry).flatMap(inner -> rejection(inner, cluster)));
  }

  /** Returns the rejection of an encoded entry that is too large for the cluster. */
  static Optional<ApplyResult> rejection(
      List<EntryEncoder.Prepared> encoded, ClusterFeatures cluster) {
    return encoded.stream().anyMatch(part -> part.messages().size() > 1)
        ? unless(Feature.LARGE_ENTRIES, cluster)
        : Optional.empty();
  }

  static Optional<Feature> ofType(Class<?> type) {
    return Optional.ofNullable(BY_TYPE.get(type));
  }

  /** Returns the feature of content that is newer than its type. */
  private static Optional<Feature> ofContent(LogEntry entry) {
    if (entry instanceof LogEntry.CreateSeries create
        && create.series().stream().anyMatch(series -> !series.properties().isEmpty())) {
      return Optional.of(Feature.SERIES_PROPERTIES);
    }
    if (entry instanceof LogEntry.WriteCheckpoint write
        && !write.checkpoint().pipe().subject().isEmpty()) {
      return Optional.of(Feature.SENDER_CERTIFICATES);
    }
    if (entry instanceof LogEntry.LoadFile load && load.route().isHere()) {
      return Optional.of(Feature.ATTACHED_FILES);
    }
    if ((entry instanceof LogEntry.LoadProperties load && load.isRestored())
        || (entry instanceof LogEntry.LoadFile file && file.isCopy())) {
      return Optional.of(Feature.RESTORED_SERIES);
    }
    if (entry instanceof LogEntry.LoadProperties load && !load.samplings().isEmpty()) {
      return Optional.of(Feature.SAMPLING);
    }
    if (entry instanceof LogEntry.RecordRemovals removals
        && !removals.added().outages().isEmpty()) {
      return Optional.of(Feature.SOURCE_HORIZONS);
    }
    if (entry instanceof LogEntry.LoadDeletion load && load.late()) {
      return Optional.of(Feature.DELIVERY_RECORDS);
    }
    return entry instanceof LogEntry.ChangeDeferrals deferrals
        ? ofChange(deferrals.change())
        : Optional.empty();
  }

  private static Optional<Feature> ofChange(Deferral change) {
    if (change instanceof Deferral.DeferHistory || change instanceof Deferral.Divide) {
      return Optional.of(Feature.DIVISIBLE_BACKLOGS);
    }
    if (change instanceof Deferral.Defer defer && defer.hasUnconfirmed()) {
      return Optional.of(Feature.UNCONFIRMED_SLICES);
    }
    if (change instanceof Deferral.Defer defer
        && defer.classes().contains(PriorityClass.PROGRESS)) {
      return Optional.of(Feature.HELD_VALUES);
    }
    return Optional.empty();
  }

  private static Optional<ApplyResult> unless(Feature feature, ClusterFeatures cluster) {
    return cluster.supports(feature)
        ? Optional.empty()
        : Optional.of(
            new ApplyResult.Unavailable(StatusCode.UNSUPPORTED, cluster.rejection(feature)));
  }

  private static Optional<LogEntry> wrapped(LogEntry entry) {
    if (entry instanceof LogEntry.Restricted restricted) {
      return Optional.of(restricted.entry());
    }
    return entry instanceof LogEntry.Received received
        ? Optional.of(received.entry())
        : Optional.empty();
  }
}
