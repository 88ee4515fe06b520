package io.sluice.storage.region.image;

import io.sluice.common.sync.Source;
import io.sluice.storage.region.Settlement;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Decides how entries change the {@link SourceProgress} of a region, and the marks of deletions.
 */
final class SourceTracking {
  private SourceTracking() {}

  static Change track(RegionImage image, long index, LogEntry.TrackSource track) {
    SourceProgress known = image.sourceProgress().get(track.source());
    // No earlier deletion concerns a source of which the region has no points.
    long trackedAt = track.times().empty() ? 0 : index;
    return new Change.SourceProgressSet(
        known == null
            ? new SourceProgress(
                track.source(), trackedAt, track.deliveredTo(), 0, 0, Settlement.NONE)
            : known.rewound(index, track.deliveredTo()));
  }

  static List<Change> settle(RegionImage image, long index, LogEntry.SettleSource settle) {
    SourceProgress known = image.sourceProgress().get(settle.source());
    return known == null
        ? List.of()
        : List.of(new Change.SourceProgressSet(known.settled(index, settle.settledTo())));
  }

  static Optional<Change> loaded(RegionImage image, long index, LogEntry.LoadChangeset load) {
    return Optional.ofNullable(image.sourceProgress().get(load.source()))
        .map(known -> new Change.SourceProgressSet(known.after(index, load.set().index())));
  }

  /**
   * Returns the marks for a client's deletion: one for each source that may have written the
   * device.
   */
  static List<SourceProgress.Mark> marks(RegionImage image, String device) {
    List<SourceProgress.Mark> marks = new ArrayList<>();
    for (UUID cluster : new TreeSet<>(image.schema().get(device).origins())) {
      var first = new Source(cluster, new UUID(Long.MIN_VALUE, Long.MIN_VALUE));
      for (var known : image.sourceProgress().from(first)) {
        if (!known.getKey().clusterId().equals(cluster)) {
          break;
        }
        marks.add(known.getValue().mark(/* late= */ false));
      }
    }
    return List.copyOf(marks);
  }
}
