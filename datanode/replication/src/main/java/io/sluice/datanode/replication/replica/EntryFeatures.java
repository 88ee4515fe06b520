package io.sluice.datanode.replication.replica;

import io.sluice.common.feature.Feature;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.entry.LogEntry;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Determines which features a replica must support to apply a log entry. */
final class EntryFeatures {
  private EntryFeatures() {}

  /**
   * Returns the features that an entry uses.
   *
   * @param encoded the entry as it would be appended to the log
   */
  static Set<Feature> of(LogEntry entry, List<EntryEncoder.Prepared> encoded) {
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    if (encoded.stream().anyMatch(part -> part.messages().size() > 1)) {
      features.add(Feature.LARGE_ENTRIES);
    }
    if (entry instanceof LogEntry.AlterSeries
        || (entry instanceof LogEntry.CreateSeries create
            && create.series().stream().anyMatch(series -> !series.properties().isEmpty()))) {
      features.add(Feature.SERIES_PROPERTIES);
    }
    if (entry instanceof LogEntry.WriteCheckpoint write
        && !write.checkpoint().pipe().subject().isEmpty()) {
      features.add(Feature.SENDER_CERTIFICATES);
    }
    return features;
  }
}
