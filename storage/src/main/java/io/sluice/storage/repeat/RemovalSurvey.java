package io.sluice.storage.repeat;

import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds what a region must remember before it executes a merge or a removal (ADR 102). */
public final class RemovalSurvey {
  private static final TsFileCutter INDEXES = new ChunkCutter(SealOptions.DEFAULT);

  private RemovalSurvey() {}

  /** Returns the entry to log before an order, if there is anything to remember. Reads files. */
  public static Optional<LogEntry> before(
      LogEntry.FileOrder order,
      RegionStore store,
      List<FreedRanges.Pipe> pipes,
      Predicate<SealedFile> corrupt)
      throws IOException {
    RegionImage image = store.image().withFiles(store.durable().files());
    List<FreedRange> freed =
        new ArrayList<>(
            new FreedRanges(
                    image, pipes, file -> corrupt.test(file) ? Optional.empty() : contentsOf(file))
                .of(order));
    if (!freed.isEmpty()) {
      freed.addAll(
          FreedRanges.unrecorded(
              image,
              store.expiredPoints(),
              store.lastExpiredIndex(),
              pipes.stream().map(FreedRanges.Pipe::number).toList()));
    }
    Removals added = Removals.of(freed, ReplacedPoints.of(image, order));
    return added.equals(Removals.NONE)
        ? Optional.empty()
        : Optional.of(new LogEntry.RecordRemovals(added));
  }

  /** A file that cannot be read must still be able to expire. */
  private static Optional<TsFileCutter.Contents> contentsOf(SealedFile file) {
    try {
      return Optional.of(INDEXES.contents(file.path()));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }
}
