package io.sluice.datanode.pipe.outgoing;

import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.port.Backlog;
import java.io.IOException;
import java.nio.file.Files;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures what one pipe has yet to send of a region. */
record RegionBacklog(LocalRegion region, MemoryRows.Holder pipe, long position) {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** Returns the unsent rows in memory, and the unsent files that end after a log index. */
  Backlog after(long index) {
    Deferrals deferrals = region.image().deferralsOf(pipe.pipeNumber());
    long files = 0;
    long bytes = 0;
    long oldestAtMs = 0;
    try (RegionView view = region.view()) {
      for (SealedFile file : view.files()) {
        if (file.end() > index && deferrals.owes(file, position)) {
          oldestAtMs = files == 0 ? writtenAtMs(file) : oldestAtMs;
          files++;
          bytes += unsentBytes(file, deferrals);
        }
      }
      return new Backlog(files, bytes, oldestAtMs, unsealedRows(view, deferrals));
    }
  }

  /** The rows that were streamed before their file was sealed do not travel again. */
  private long unsentBytes(SealedFile file, Deferrals deferrals) {
    long streamedTo =
        deferrals.gaps().stream()
            .filter(gap -> gap.owes(file, position))
            .mapToLong(Gap::after)
            .reduce(position, Math::min);
    return (long)
        Math.ceil(file.lengthBytes() * region.memoryRows().shareAfter(pipe, streamedTo, file));
  }

  private long unsealedRows(RegionView view, Deferrals deferrals) {
    long flushing =
        view.memory().stream()
            .filter(memory -> position < memory.end() && memory.end() < Long.MAX_VALUE)
            .mapToLong(RegionView.Memory::rows)
            .sum();
    long streamedTo =
        deferrals.openGap().map(gap -> Math.min(position, gap.doneTo(position))).orElse(position);
    return flushing + region.memoryRows().rowsAfter(streamedTo);
  }

  private static long writtenAtMs(SealedFile file) {
    try {
      return Files.getLastModifiedTime(file.path()).toMillis();
    } catch (IOException e) {
      LOG.debug("Cannot read the modification time of {}", file.path(), e);
      return 0;
    }
  }
}
