package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Prepares a sealed file for a pipe: a hard link when all of it is sent, otherwise a reduced copy.
 * Thread-safe.
 */
final class SealedFileChangeset {
  private final LocalRegion region;
  private final TsFileCutter cutter;

  SealedFileChangeset(LocalRegion region, TsFileCutter cutter) {
    this.region = region;
    this.cutter = cutter;
  }

  /**
   * @param view pins the file
   * @param held series that the pipe has quarantined
   * @param replaced the file's {@link #replaced} series, which are left out too
   * @param deletedUpTo points that deletions up to this log index hide are left out; 0 for none
   * @param target does not exist
   * @return empty, and no file, when no point of it is sent
   */
  Optional<ChangesetFile> make(
      RegionView view,
      SealedFile file,
      List<QuarantinedSeries> held,
      Set<SeriesKey> replaced,
      Wanted wanted,
      PointFilter filter,
      long deletedUpTo,
      Path target)
      throws IOException {
    if (file.path() == null
        || file.times().empty()
        || file.times().intersect(filter.times()).empty()
        || file.route().passes(wanted.receiver())) {
      return Optional.empty();
    }
    Map<SeriesKey, List<TimeRange>> leftOut =
        deletedUpTo > file.end() ? hidden(view, file, deletedUpTo) : new HashMap<>();
    for (QuarantinedSeries one : held) {
      if (one.leftOutOf(file.end())) {
        leftOut.put(one.key(), List.of(TimeRange.ALL));
      }
    }
    replaced.forEach(series -> leftOut.put(series, List.of(TimeRange.ALL)));
    if (leftOut.isEmpty() && filter.includesAll(file.times())) {
      return Optional.of(linked(file, target));
    }
    return cut(file, filter, leftOut, target);
  }

  /**
   * Series that were deleted after this file was written, and exist again with another type: a
   * receiver with the old values would refuse the new ones.
   */
  Set<SeriesKey> replaced(RegionView view, SealedFile file) throws IOException {
    if (file.path() == null || view.lastDeletion() <= file.end()) {
      return Set.of();
    }
    Set<SeriesKey> replaced = new HashSet<>();
    for (SeriesInfo series : cutter.series(file.path())) {
      boolean dropped =
          view.hidden(series.key()).stream()
              .anyMatch(one -> one.series() && one.hides(file.end(), file.route()));
      if (dropped
          && view.series(series.key())
              .filter(now -> now.spec().type() != series.spec().type())
              .isPresent()) {
        replaced.add(series.key());
      }
    }
    return replaced;
  }

  private Map<SeriesKey, List<TimeRange>> hidden(RegionView view, SealedFile file, long upTo)
      throws IOException {
    Map<SeriesKey, List<TimeRange>> hidden = new HashMap<>();
    for (SeriesInfo series : cutter.series(file.path())) {
      List<TimeRange> ranges = new ArrayList<>();
      for (RegionView.Hidden deletion : view.hidden(series.key())) {
        if (deletion.atIndex() <= upTo
            && deletion.hides(file.end(), file.route())
            && deletion.range().overlaps(file.times())) {
          ranges.add(deletion.range());
        }
      }
      if (!ranges.isEmpty()) {
        hidden.put(series.key(), ranges);
      }
    }
    return hidden;
  }

  private ChangesetFile linked(SealedFile file, Path target) throws IOException {
    whole(file);
    try {
      Files.createLink(target, file.path());
    } catch (UnsupportedOperationException e) {
      copy(file.path(), target);
    }
    return new OutgoingFile(target, file.lengthBytes(), file.crc32c());
  }

  private static void copy(Path file, Path target) throws IOException {
    try {
      Files.copy(file, target);
    } catch (IOException e) {
      Files.deleteIfExists(target);
      throw e;
    }
  }

  private Optional<ChangesetFile> cut(
      SealedFile file, PointFilter filter, Map<SeriesKey, List<TimeRange>> hidden, Path target)
      throws IOException {
    // A copy gets a checksum of its own, which would hide that the original is corrupt.
    whole(file);
    Optional<SealedFileWriter.Facts> facts =
        cutter.temporaryCopy(
            file.path(),
            target,
            UnaryOperator.identity(),
            filter.times().first(),
            key -> omitted(key, filter, hidden));
    return facts.map(cut -> new OutgoingFile(target, cut.lengthBytes(), cut.crc32c()));
  }

  /** Returns the times to omit from a series, apart from those before the start time. */
  private static List<TimeRange> omitted(
      SeriesKey series, PointFilter filter, Map<SeriesKey, List<TimeRange>> hidden) {
    if (!filter.includes(series)) {
      return List.of(TimeRange.ALL);
    }
    List<TimeRange> ranges = new ArrayList<>(hidden.getOrDefault(series, List.of()));
    if (filter.times().last() < Long.MAX_VALUE) {
      ranges.add(new TimeRange(filter.times().last() + 1, Long.MAX_VALUE));
    }
    return ranges;
  }

  /**
   * Checks the file, since the receiver would refuse a corrupt one again and again.
   *
   * @throws CorruptFileException when it is corrupt; it is tried again after its repair
   */
  private void whole(SealedFile file) throws IOException {
    try {
      new FileKey(file.path(), file.lengthBytes(), file.crc32c()).check();
    } catch (CorruptFileException e) {
      region.suspect(file.path());
      throw e;
    }
  }
}
