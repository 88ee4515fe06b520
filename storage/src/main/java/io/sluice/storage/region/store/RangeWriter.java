package io.sluice.storage.region.store;

import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Writes the points of closed ranges as files. Only the flusher uses it.
 *
 * @param writer makes a file of sorted points
 */
record RangeWriter(RegionFolder folder, SealedFileWriter writer) {
  /**
   * The index of a file takes about 400 bytes of heap for each series. If that is more than half of
   * the memtable, a large index is built on disk, which takes longer.
   */
  private static final long SERIES_BYTES_MIN = 800;

  /** Writes one durable file for each route that has points in the range. */
  List<SealedFile> write(SealedRange range) throws IOException {
    List<SealedFile> files = new ArrayList<>();
    for (RangeRows.RouteRows rows : range.points().routes()) {
      if (!rows.table.empty()) {
        files.add(write(range, rows));
      }
    }
    return files;
  }

  private SealedFile write(SealedRange range, RangeRows.RouteRows rows) throws IOException {
    long end = range.endOf(rows);
    Path target = folder.sealed(end);
    Files.deleteIfExists(target);
    // A deadband never drops received points, which the sender has been told are stored.
    Function<SeriesKey, SeriesProperties> properties =
        rows.route.isHere()
            ? key ->
                range.image().series(key).map(SeriesInfo::properties).orElse(SeriesProperties.NONE)
            : key -> SeriesProperties.NONE;
    var devices = rows.table.inOrder(range.keptToMs(), properties);
    boolean indexFits = rows.table.bytes() >= SERIES_BYTES_MIN * rows.table.series();
    SealedFileWriter.Facts facts =
        indexFits ? writer.write(target, devices) : writer.writeInIdOrder(target, devices);
    return new SealedFile(
        range.startOf(rows),
        end,
        target,
        facts.lengthBytes(),
        facts.crc32c(),
        facts.times(),
        rows.route);
  }
}
