package io.sluice.storage.repair;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealedFileWriter.Facts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Makes the file that takes a corrupt one's place, of what a sender's regions brought. It stands
 * where the corrupt one stood in the order of writing, so that whatever was written or deleted
 * later wins as before. What stood before it, and might be hidden by it now, is looked up point by
 * point: which of both the corrupt file had hidden, nobody can say any more, and what this
 * cluster's clients did is nowhere else. Thread-safe: it has no state.
 */
public final class CorruptFileReplacement {
  private final RegionReader reader;
  private final TsFileCutter cutter;
  private final SealedFileMerger merger;

  public CorruptFileReplacement(RegionReader reader, TsFileCutter cutter, SealedFileMerger merger) {
    this.reader = reader;
    this.cutter = cutter;
    this.merger = merger;
  }

  /**
   * @param brought of every region of the sender that has fed this one; their staged files are
   *     removed when it is done
   * @throws StatusException when older points of this cluster's own cannot be read
   * @throws IOException when it cannot be done; the corrupt file is where it was
   */
  Repaired repair(LocalRegion region, SealedFile corrupt, Collection<BroughtRows> brought)
      throws IOException, StatusException {
    Path folder = region.stagingFolder();
    List<Path> temporary = new ArrayList<>();
    try {
      List<FileKey> parts = new ArrayList<>();
      Optional<SealedFile> made;
      long points = 0;
      try (RegionView view = region.view()) {
        for (BroughtRows rows : brought) {
          if (rows.stagedName() != null) {
            Path part = fresh(folder, temporary);
            Optional<Facts> facts = cut(view, corrupt, folder.resolve(rows.stagedName()), part);
            if (facts.isPresent()) {
              converted(view, keyOf(part, facts.get()), fresh(folder, temporary))
                  .ifPresent(parts::add);
            }
          }
        }
        Path target = fresh(folder, temporary);
        Optional<Facts> facts = parts.isEmpty() ? Optional.empty() : merged(view, parts, target);
        points = facts.map(Facts::points).orElse(0L);
        made = facts.map(one -> inPlaceOf(corrupt, target, one));
      }
      Path kept = region.replaceCorrupt(corrupt, made);
      for (BroughtRows rows : brought) {
        if (rows.stagedName() != null) {
          Files.deleteIfExists(folder.resolve(rows.stagedName()));
        }
      }
      return new Repaired(Repaired.State.DONE, text(corrupt, brought, points, kept));
    } finally {
      for (Path path : temporary) {
        Files.deleteIfExists(path);
      }
    }
  }

  /** Not listed anywhere: a crash leaves it to the next start to be removed. */
  private static Path fresh(Path folder, List<Path> temporary) {
    Path path = folder.resolve("mend-" + UUID.randomUUID() + ".tsfile");
    temporary.add(path);
    return path;
  }

  /** A value that its series cannot represent was never stored here, so it is not restored. */
  private static Optional<FileKey> converted(RegionView view, FileKey part, Path target)
      throws IOException {
    return TsFileConverter.convert(part, target, view::series, (series, point) -> {})
        .map(facts -> keyOf(target, facts));
  }

  private static FileKey keyOf(Path path, Facts facts) {
    return new FileKey(path, facts.lengthBytes(), facts.crc32c());
  }

  private static SealedFile inPlaceOf(SealedFile corrupt, Path path, Facts facts) {
    return new SealedFile(
        corrupt.start(),
        corrupt.end(),
        path,
        facts.lengthBytes(),
        facts.crc32c(),
        facts.times(),
        corrupt.route());
  }

  private Optional<Facts> merged(RegionView view, List<FileKey> parts, Path target)
      throws IOException {
    List<SealedFileMerger.Input> inputs =
        parts.stream()
            .map(part -> new SealedFileMerger.Input(part, series -> List.of(), 0))
            .toList();
    return merger
        .merge(inputs, List.of(target), view::series, () -> !Thread.currentThread().isInterrupted())
        .get(0);
  }

  private Optional<Facts> cut(RegionView view, SealedFile corrupt, Path brought, Path target)
      throws IOException, StatusException {
    if (!Files.exists(brought)) {
      throw new IOException("rows that were brought are gone: another node has led the region");
    }
    Map<SeriesKey, SeriesInfo> series = new HashMap<>();
    cutter.series(brought).forEach(info -> series.put(info.key(), info));
    try {
      return cutter.cut(
          brought,
          target,
          device -> true,
          corrupt.times().first(),
          key -> leftOut(view, corrupt, key, series.get(key)));
    } catch (UncheckedIOException e) {
      if (e.getCause().getCause() instanceof StatusException unreadable) {
        throw unreadable;
      }
      throw e.getCause();
    }
  }

  /** Which of a series' rows do not come in. */
  private List<TimeRange> leftOut(
      RegionView view, SealedFile corrupt, SeriesKey key, SeriesInfo brought) {
    Optional<SeriesInfo> known = view.series(key);
    boolean here =
        brought != null
            && known.isPresent()
            && ExactConversion.convertible(brought.spec().type(), known.get().spec().type());
    if (!here) {
      // It belongs to another region, was deleted here, or is another series by now.
      return List.of(TimeRange.ALL);
    }
    List<TimeRange> ranges = new ArrayList<>();
    if (corrupt.times().last() < Long.MAX_VALUE) {
      ranges.add(new TimeRange(corrupt.times().last() + 1, Long.MAX_VALUE));
    }
    for (RegionView.Hidden hidden : view.hidden(key)) {
      // A later one hides what comes by itself; what came after an earlier one was not deleted.
      boolean amid = hidden.atIndex() > corrupt.start() && hidden.atIndex() <= corrupt.end();
      if (hidden.route().isHere() && amid) {
        ranges.add(hidden.range());
      }
    }
    try {
      addOlderOfOthers(view, corrupt, known.get(), ranges);
    } catch (StatusException e) {
      throw new UncheckedIOException(new IOException(e.getMessage(), e));
    }
    return ranges;
  }

  private void addOlderOfOthers(
      RegionView view, SealedFile corrupt, SeriesInfo series, List<TimeRange> ranges)
      throws StatusException {
    List<UUID> way = corrupt.route().clusters();
    ViewPart others = ViewPart.without(view, way.get(way.size() - 1));
    ViewPart older = ViewPart.ofRanges(others, 0, corrupt.end());
    if (older.files().stream().noneMatch(file -> file.times().overlaps(corrupt.times()))) {
      return;
    }
    ScanRequest request =
        new ScanRequest(
            List.of(series.key()), List.of(series.spec().type()), corrupt.times(), false, 0);
    try (RowBlocks rows = reader.scan(older, request)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          long time = block.getTimeByIndex(row);
          ranges.add(new TimeRange(time, time));
        }
      }
    }
  }

  private static String text(
      SealedFile corrupt, Collection<BroughtRows> brought, long points, Path kept) {
    long sentFromMs =
        brought.stream().mapToLong(BroughtRows::sentFromMs).max().orElse(Long.MIN_VALUE);
    String lost =
        sentFromMs > corrupt.times().first()
            ? "; the sender has or sends nothing before timestamp "
                + sentFromMs
                + ", and the file went back to "
                + corrupt.times().first()
            : "";
    return "%,d points from the sender have replaced corrupt file %s%s. Points that the sender no longer has are lost. The corrupt file is kept as %s"
        .formatted(points, corrupt.path(), lost, kept);
  }
}
