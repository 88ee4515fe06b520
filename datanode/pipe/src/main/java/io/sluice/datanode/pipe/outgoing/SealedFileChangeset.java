package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Omissions;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.sync.sender.port.ChangesetFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
   * Returns the file to send, or nothing if none of its points is sent.
   *
   * @param target does not exist
   */
  Optional<ChangesetFile> make(
      SealedFile file, Omissions omissions, OverwrittenPoints overwritten, Path target)
      throws IOException, StatusException {
    // The receiver would refuse a corrupt file, and a copy's new checksum would hide the damage.
    whole(file);
    // Only selected series with omitted times get an entry, because a file can have very many.
    Map<SeriesKey, List<TimeRange>> omitted = new HashMap<>();
    boolean whole = true;
    if (!omissions.sparesAll(file) || overwritten.possible()) {
      for (SeriesInfo series : cutter.series(file.path())) {
        List<TimeRange> times = new ArrayList<>(omissions.of(series, file.end(), file.route()));
        if (!times.contains(TimeRange.ALL)) {
          times.addAll(
              overwritten.in(
                  PartsView.of(file), series, file.times(), omissions.deletions(series)));
        }
        whole &= times.stream().allMatch(range -> range.intersect(file.times()).empty());
        if (!times.isEmpty() && omissions.filter().includes(series.key())) {
          omitted.put(series.key(), times);
        }
      }
    }
    if (whole) {
      return Optional.of(linked(file, target));
    }
    return cutter
        .temporaryCopy(
            file.path(),
            target,
            UnaryOperator.identity(),
            Long.MIN_VALUE,
            key ->
                omissions.filter().includes(key)
                    ? omitted.getOrDefault(key, List.of())
                    : List.of(TimeRange.ALL))
        .map(cut -> new OutgoingFile(target, cut.lengthBytes(), cut.crc32c()));
  }

  private ChangesetFile linked(SealedFile file, Path target) throws IOException {
    try {
      Files.createLink(target, file.path());
    } catch (UnsupportedOperationException | FileSystemException e) {
      // The region may be on another disk. Any other cause makes the copy fail too.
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
