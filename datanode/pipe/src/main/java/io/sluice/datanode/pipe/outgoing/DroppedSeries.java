package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.DropContent;
import io.sluice.common.sync.PipeScope;
import io.sluice.datanode.pipe.plan.PointFilter;
import io.sluice.datanode.pipe.plan.SelectionHistory;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.config.PipeSpec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the series that a pipe has deleted at its receiver by the time it has delivered a drop. */
public final class DroppedSeries {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private DroppedSeries() {}

  /**
   * Returns the encoded {@link DropContent} of a dropped region; empty if the pipe has deleted
   * nothing. It includes series that were deleted before the drop, because a backup can have them.
   */
  public static Optional<ByteBuffer> of(LocalRegion region, PipeSpec pipe) {
    RegionImage image = region.image();
    PipeScope scope = pipe.scope();
    List<SelectionStep> steps = image.quarantine().selectionSteps(pipe.number());
    if (!pipe.syncDeletions()
        || !scope.selection().overlapsDatabase(region.database())
        || SelectionHistory.revisionOf(steps) > scope.revision()) {
      return Optional.empty();
    }
    PointFilter selected =
        new SelectionHistory(scope, steps, region.database()).filterAt(image.droppedIndex());
    Map<String, List<String>> series = new TreeMap<>();
    image
        .hidden()
        .forEach(
            (key, tombstones) -> {
              if (selected.includes(key)) {
                series
                    .computeIfAbsent(scope.prefix().map(key.device()), device -> new ArrayList<>())
                    .add(key.measurement());
              }
            });
    if (series.isEmpty()) {
      return Optional.empty();
    }
    Optional<ByteBuffer> content = new DropContent(image.epochs(), series).encode();
    if (content.isEmpty()) {
      LOG.warn(
          "pipe {}: region {} of the deleted database {} has too many series to remember. If the"
              + " receiver is restored from an earlier backup, delete these series there.",
          pipe.name(),
          region.id(),
          region.database());
    }
    return content;
  }
}
