package io.sluice.storage.repair;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealedFileWriter.Facts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces a corrupt file by its readable points and by the rows that a sender has brought for its
 * unreadable parts (ADR 24). No readable point is ever lost. If unreadable points remain missing,
 * the file stays unless the operator accepts their loss, because a backup can still replace it.
 *
 * <p>The new file takes the corrupt one's place in the order of writing, so later writes and
 * deletions win as before. Thread-safe.
 */
public final class CorruptFileReplacement {
  private static final ReadCacheOptions CACHES =
      new ReadCacheOptions(4 << 20, 2 << 20, 4 << 20, 64, true);

  private final TimePrecision precision;
  private final TsFileCutter cutter;
  private final SealedFileMerger merger;

  public CorruptFileReplacement(
      TsFileCutter cutter, SealedFileMerger merger, TimePrecision precision) {
    this.precision = precision;

    this.cutter = cutter;
    this.merger = merger;
  }

  /**
   * Replaces a file, and then removes the staged files of the brought rows.
   *
   * @param complete whether every region of the sender that has fed this one has brought its rows
   * @param force whether to give up the unreadable points that nobody has brought
   * @throws IOException if it cannot be done; the corrupt file is unchanged
   */
  Repaired repair(
      LocalRegion region,
      SealedFile corrupt,
      Collection<BroughtRows> brought,
      boolean complete,
      boolean force)
      throws IOException, StatusException {
    Path folder = region.stagingFolder();
    List<Path> temporary = new ArrayList<>();
    try {
      Draft draft = draft(region, corrupt, brought, complete, () -> fresh(folder, temporary));
      String lost = "";
      if (!draft.shortfall.times().empty()) {
        if (!force) {
          return Repaired.not(
              "not repaired, because nothing replaces %s. Its other %,d points are readable. If SCRUB REGIONS finds it in no backup, accept the loss with REPAIR REGIONS FORCE at its cluster, and then RESTORE these times. The file is %s"
                  .formatted(draft.shortfall.describe(precision), draft.readable, corrupt.path()));
        }
        recordLoss(region, corrupt, draft.shortfall.times());
        lost =
            "Lost: "
                + draft.shortfall.describe(precision)
                + "; any values that they had overwritten are visible again. ";
      }
      Path kept = region.replaceCorrupt(corrupt, draft.file);
      for (BroughtRows rows : brought) {
        if (rows.stagedName() != null) {
          Files.deleteIfExists(folder.resolve(rows.stagedName()));
        }
      }
      return new Repaired(
          Repaired.State.DONE,
          "%s%,d readable points and %,d points from the sender have replaced corrupt file %s. The corrupt file is kept as %s"
              .formatted(
                  lost + draft.doubts,
                  draft.readable,
                  draft.points - draft.readable,
                  corrupt.path(),
                  kept));
    } finally {
      for (Path path : temporary) {
        Files.deleteIfExists(path);
      }
    }
  }

  /**
   * A replacement that is not part of the region yet. Of its points, {@code readable} come from the
   * corrupt file.
   */
  private record Draft(
      Optional<SealedFile> file, long points, long readable, String doubts, Shortfall shortfall) {}

  private Draft draft(
      LocalRegion region,
      SealedFile corrupt,
      Collection<BroughtRows> brought,
      boolean complete,
      Supplier<Path> fresh)
      throws IOException, StatusException {
    // The node's own reader would keep the temporary files open.
    try (RegionView view = region.view();
        var files = new SealedFileReader(CACHES)) {
      var scans = new MergingRegionReader(files, ReadOptions.DEFAULT);
      FileDamage damage = FileDamage.of(corrupt, region.image(), files);
      List<FileKey> parts = new ArrayList<>();
      Path salvaged = fresh.get();
      Optional<Facts> readable = damage.salvage(scans, view, salvaged);
      readable.ifPresent(facts -> parts.add(keyOf(salvaged, facts)));
      RegionView intact = ViewPart.sparing(view, Set.copyOf(region.corrupt()));
      var filter =
          new BroughtRowsFilter(scans, intact, damage, region.image().removals().replaced());
      for (BroughtRows rows : brought) {
        if (rows.stagedName() != null) {
          Optional<FileKey> needed =
              neededPart(view, filter, region.stagingFolder().resolve(rows.stagedName()), fresh);
          if (needed.isPresent()) {
            withoutEdited(filter, needed.get(), corrupt, rows.source(), fresh.get())
                .ifPresent(parts::add);
          }
        }
      }
      Path target = fresh.get();
      Optional<Facts> facts = parts.isEmpty() ? Optional.empty() : merged(view, parts, target);
      Optional<SealedFile> made = facts.map(one -> inPlaceOf(corrupt, target, one));
      var repaired =
          new PartsView(
              Stream.concat(intact.files().stream(), made.stream())
                  .sorted(Comparator.comparingLong(SealedFile::end))
                  .toList(),
              view.memory(),
              view::hidden);
      return new Draft(
          made,
          facts.map(Facts::points).orElse(0L),
          readable.map(Facts::points).orElse(0L),
          filter.doubts(),
          Shortfall.of(
              damage,
              scans,
              repaired,
              complete ? forgotten(region.image(), corrupt, brought) : TimeRange.ALL));
    }
  }

  /**
   * Returns the times of which the sender may lack points. After a restore, it does not know what
   * it has lost.
   */
  private static TimeRange forgotten(
      RegionImage image, SealedFile corrupt, Collection<BroughtRows> brought) {
    return brought.stream()
        .map(
            rows -> {
              SourceProgress progress = image.sourceProgress().get(rows.source());
              return progress != null
                      && progress.rewoundAt() > corrupt.start()
                      && progress.rewoundAt() > 0
                  ? TimeRange.ALL
                  : TimeRange.before(rows.sentFromMs());
            })
        .reduce(TimeRange.NONE, TimeRange::span);
  }

  private static void recordLoss(LocalRegion region, SealedFile corrupt, TimeRange times)
      throws IOException {
    var loss =
        new Loss(
            Loss.Cause.CORRUPT,
            Loss.HERE,
            corrupt.start(),
            corrupt.end(),
            times,
            WallClock.SYSTEM.nowMs());
    ApplyResult result = region.propose(new LogEntry.RecordRemovals(Removals.of(loss))).join();
    if (!(result instanceof ApplyResult.Applied)) {
      throw new IOException("cannot record the loss: " + result);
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

  /** Returns the brought rows of the unreadable parts, in this region's data types. */
  private Optional<FileKey> neededPart(
      RegionView view, BroughtRowsFilter filter, Path brought, Supplier<Path> fresh)
      throws IOException {
    if (!Files.exists(brought)) {
      throw new IOException("rows that were brought are gone: another node has led the region");
    }
    Optional<FileKey> part =
        cut(
            brought,
            cutter.series(brought).stream()
                .collect(Collectors.toMap(SeriesInfo::key, filter::unneeded)),
            fresh.get());
    return part.isEmpty() ? part : converted(view, part.get(), fresh.get());
  }

  private Optional<FileKey> withoutEdited(
      BroughtRowsFilter filter, FileKey part, SealedFile corrupt, Source source, Path target)
      throws IOException, StatusException {
    RegionView rows =
        PartsView.of(
            new SealedFile(
                0,
                1,
                part.path(),
                part.lengthBytes(),
                part.crc32c(),
                corrupt.times(),
                corrupt.route()));
    Map<SeriesKey, List<TimeRange>> edited = new HashMap<>();
    for (SeriesInfo series : cutter.series(part.path())) {
      edited.put(series.key(), filter.edited(rows, series, source.clusterId()));
    }
    return cut(part.path(), edited, target);
  }

  private Optional<FileKey> cut(Path file, Map<SeriesKey, List<TimeRange>> omitted, Path target)
      throws IOException {
    return cutter
        .cut(
            file,
            target,
            device -> true,
            Long.MIN_VALUE,
            key -> omitted.getOrDefault(key, List.of(TimeRange.ALL)))
        .map(facts -> keyOf(target, facts));
  }
}
