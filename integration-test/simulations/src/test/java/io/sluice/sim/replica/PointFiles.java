package io.sluice.sim.replica;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import io.sluice.sync.sender.port.ChangesetFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;

/** Writes and reads the TsFiles of a history with the production code. */
final class PointFiles implements AutoCloseable {
  static final SeriesSpec SENSOR =
      new SeriesSpec("s", TSDataType.INT64, TSEncoding.PLAIN, CompressionType.UNCOMPRESSED);

  final SealedFileWriter writer = new TsFileSealer(SealOptions.DEFAULT);
  final SealedFileMerger merger = new TsFileMerger(SealOptions.DEFAULT);
  final TsFileCutter cutter = new ChunkCutter(SealOptions.DEFAULT);
  final SealedFileReader cache = new SealedFileReader(ReadCacheOptions.DEFAULT);
  final RegionReader reader = new MergingRegionReader(cache, ReadOptions.DEFAULT);

  /** Where a value belongs. Each device has one sensor. */
  record PointKey(String device, long time) implements Comparable<PointKey> {
    @Override
    public int compareTo(PointKey other) {
      int byDevice = device.compareTo(other.device);
      return byDevice != 0 ? byDevice : Long.compare(time, other.time);
    }
  }

  SealedFileWriter.Facts write(Path target, PointKey key, long value) throws IOException {
    PointBatch points =
        new PointBatch(TSDataType.INT64, new long[] {key.time()}, new long[] {value}, 1);
    return writer.write(
        target,
        List.of(
                new SealedFileWriter.DevicePoints(
                    key.device(), false, List.of(new SealedFileWriter.Column(SENSOR, points))))
            .iterator());
  }

  /** Returns the points that a query sees on a replica. */
  SortedMap<PointKey, Long> read(LocalRegion region) throws StatusException {
    return read(region.image().series(PipeSelection.ALL.patterns()), region::view);
  }

  /** Returns the points of a file that a pipe sends. */
  SortedMap<PointKey, Long> read(ChangesetFile file) throws IOException {
    var sealed =
        new SealedFile(
            0, 1, file.path(), file.lengthBytes(), file.crc32c(), TimeRange.ALL, Route.HERE);
    try {
      return read(cutter.series(file.path()), () -> new OneFile(sealed));
    } catch (StatusException e) {
      throw new IOException(e);
    } finally {
      cache.forget(file.path());
    }
  }

  private SortedMap<PointKey, Long> read(List<SeriesInfo> schema, Supplier<RegionView> view)
      throws StatusException {
    SortedMap<PointKey, Long> points = new TreeMap<>();
    for (SeriesInfo series : schema) {
      ScanRequest all =
          new ScanRequest(
              List.of(series.key()), List.of(TSDataType.INT64), TimeRange.ALL, false, 0);
      try (RowBlocks rows = reader.scan(view.get(), all)) {
        for (TsBlock block = rows.next(); block != null; block = rows.next()) {
          for (int i = 0; i < block.getPositionCount(); i++) {
            points.put(
                new PointKey(series.device(), block.getTimeByIndex(i)),
                block.getColumn(0).getLong(i));
          }
        }
      }
    }
    return points;
  }

  /** Has all that a scan needs. */
  private record OneFile(SealedFile file) implements RegionView {
    @Override
    public List<SealedFile> files() {
      return List.of(file);
    }

    @Override
    public long appliedIndex() {
      return file.end();
    }

    @Override
    public List<SeriesInfo> series(List<PathPattern> patterns) {
      return List.of();
    }

    @Override
    public List<SeriesInfo> listSeries(
        List<PathPattern> patterns, TagFilter filter, ListingMeter meter) {
      return List.of();
    }

    @Override
    public Optional<SeriesInfo> series(SeriesKey key) {
      return Optional.empty();
    }

    @Override
    public List<Memory> memory() {
      return List.of();
    }

    @Override
    public List<Hidden> hidden(SeriesKey key) {
      return List.of();
    }

    @Override
    public long lastDeletion() {
      return 0;
    }

    @Override
    public void close() {}
  }

  @Override
  public void close() {
    cache.close();
  }
}
