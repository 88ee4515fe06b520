package io.sluice.storage.repair;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.ScanWriter;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.read.ChunkPages;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The parts of a corrupt file that cannot be read. All other parts have passed their block
 * checksums, so queries return them.
 *
 * @param series all that the file may have, by key
 * @param holes the unreadable parts of each series
 */
record FileDamage(SealedFile file, List<SeriesInfo> series, Map<SeriesKey, List<Hole>> holes) {
  /**
   * Unreadable points of one series.
   *
   * @param points empty if the file's index is unreadable too
   */
  record Hole(TimeRange times, OptionalLong points) {}

  /** Reads every page of a file. */
  static FileDamage of(SealedFile file, RegionImage image, SealedFileReader reader)
      throws InterruptedIOException {
    List<SeriesInfo> series =
        image.series(PipeSelection.ALL.patterns()).stream()
            .filter(one -> mayHold(file, image.schema().get(one.device())))
            .toList();
    var key = new FileKey(file.path(), file.lengthBytes(), file.crc32c());
    boolean partlyReadable = Files.exists(BlockChecksums.pathOf(file.path()));
    Map<SeriesKey, List<Hole>> holes = new HashMap<>();
    for (SeriesInfo one : series) {
      List<Hole> found = new ArrayList<>();
      // Without block checksums, each further attempt would read the whole file and fail.
      if (!((partlyReadable || holes.isEmpty()) && searchChunks(reader, key, one.key(), found))) {
        found.add(new Hole(file.times(), OptionalLong.empty()));
      }
      if (!found.isEmpty()) {
        holes.put(one.key(), found);
      }
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("this node is closing");
    }
    return new FileDamage(file, series, holes);
  }

  private static boolean mayHold(SealedFile file, DeviceSchema device) {
    return file.route().isHere()
        || file.route().equals(SealedFile.UNKNOWN)
        || device.origins().stream().anyMatch(file.route()::broughtBy);
  }

  /** Returns false if the index cannot be read. */
  private static boolean searchChunks(
      SealedFileReader reader, FileKey file, SeriesKey series, List<Hole> found) {
    try {
      reader.chunks(file, series).forEach(chunk -> searchPages(reader, chunk, found));
      return true;
    } catch (StatusException unreadable) {
      return false;
    }
  }

  private static void searchPages(SealedFileReader reader, ChunkSpan chunk, List<Hole> found) {
    try {
      ChunkPages pages = reader.pages(chunk);
      IntStream.range(0, pages.count())
          .filter(page -> !isReadable(pages, page))
          .forEach(
              page -> found.add(new Hole(pages.times(page), OptionalLong.of(pages.points(page)))));
    } catch (StatusException unreadable) {
      found.add(new Hole(chunk.values().times(), OptionalLong.of(chunk.values().points())));
    }
  }

  private static boolean isReadable(ChunkPages pages, int page) {
    try {
      pages.read(page);
      return true;
    } catch (StatusException unreadable) {
      return false;
    }
  }

  List<Hole> holesOf(SeriesKey key) {
    return holes.getOrDefault(key, List.of());
  }

  /** Returns the times at which the file is not damaged in a series. */
  List<TimeRange> intactTimes(SeriesKey key) {
    return DeletedRanges.of(holesOf(key).stream().map(Hole::times).toList()).spared(TimeRange.ALL);
  }

  /** Writes the readable points to a new file, if there are any. */
  Optional<SealedFileWriter.Facts> salvage(RegionReader reader, RegionView region, Path target)
      throws IOException {
    // A series that was deleted and created again can have another type than its old points.
    var readable =
        new PartsView(
            List.of(file),
            List.of(),
            key ->
                Stream.concat(
                        region.hidden(key).stream().filter(RegionView.Hidden::series),
                        holesOf(key).stream()
                            .map(hole -> new RegionView.Hidden(hole.times, Long.MAX_VALUE)))
                    .toList());
    List<ScanWriter.Wanted> devices =
        series.stream()
            .filter(one -> holesOf(one.key()).stream().allMatch(hole -> hole.points.isPresent()))
            .collect(Collectors.groupingBy(SeriesInfo::device, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(columns -> new ScanWriter.Wanted(columns, TimeRange.ALL))
            .toList();
    return ScanWriter.write(
        new TsFileSealer(SealOptions.DEFAULT),
        request -> reader.scan(readable, request),
        devices,
        target);
  }
}
