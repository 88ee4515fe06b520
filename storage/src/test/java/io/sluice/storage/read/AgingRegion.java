package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.Bucket;
import io.sluice.storage.rollup.Rollups;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import io.sluice.storage.tsfile.write.RandomDevices;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileDialect;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;

/** A region whose files change under one reader, and the points that this reader must see. */
final class AgingRegion implements AutoCloseable {
  final FakeRegionView view = new FakeRegionView();
  private final NavigableMap<Long, Map<Series, NavigableMap<Long, Object>>> pointsByEnd =
      new TreeMap<>();
  private final List<Long> widths;
  private final SealOptions options;
  private int written;
  TsFileDialect dialect = TsFileDialect.SLUICE;
  Rollups rollups;
  SealedFileReader files = new SealedFileReader(ReadCacheOptions.DEFAULT);
  MergingRegionReader reader;

  record Series(SeriesKey key, TSDataType type) {
    Series(String device, String measurement, TSDataType type) {
      this(new SeriesKey("root.plant." + device, measurement), type);
    }
  }

  AgingRegion(Path directory, List<Long> widths, SealOptions options) {
    this.view.directory = directory;
    this.widths = widths;
    this.options = options;
    restart();
  }

  void restart() {
    files.close();
    files = new SealedFileReader(ReadCacheOptions.DEFAULT);
    rollups = new Rollups(widths);
    reader = new MergingRegionReader(files, rollups, new ReadOptions(16, 1 << 20, 2, 1 << 20));
  }

  /** Adds or replaces the file with this end. The device "aligned" is aligned. */
  void seal(long end, Map<Series, NavigableMap<Long, Object>> points) throws IOException {
    remove(end);
    Map<String, List<SealedFileWriter.Column>> devices = new TreeMap<>();
    points.keySet().stream()
        .sorted(Comparator.comparing(Series::key))
        .forEach(
            series ->
                devices
                    .computeIfAbsent(series.key().device(), first -> new ArrayList<>())
                    .add(
                        new SealedFileWriter.Column(
                            new SeriesSpec(
                                series.key().measurement(),
                                series.type(),
                                Bucket.isFloating(series.type())
                                    ? TSEncoding.GORILLA
                                    : TSEncoding.PLAIN,
                                dialect == TsFileDialect.COMPACT
                                    ? CompressionType.SNAPPY
                                    : CompressionType.UNCOMPRESSED),
                            RandomDevices.batch(series.type(), points.get(series)))));
    Path path = view.directory.resolve(++written + ".tsfile");
    SealedFileWriter.Facts facts =
        new TsFileSealer(options, () -> dialect)
            .write(
                path,
                devices.entrySet().stream()
                    .map(
                        one ->
                            new SealedFileWriter.DevicePoints(
                                one.getKey(), one.getKey().endsWith("aligned"), one.getValue()))
                    .iterator());
    view.files.add(
        new SealedFile(
            end - 1, end, path, facts.lengthBytes(), facts.crc32c(), facts.times(), Route.HERE));
    view.files.sort(Comparator.comparingLong(SealedFile::end));
    pointsByEnd.put(end, points);
  }

  void keepInMemory(long end, Map<Series, NavigableMap<Long, Object>> points) {
    remove(end);
    Map<SeriesKey, PointBatch> batches = new HashMap<>();
    points.forEach(
        (series, own) -> batches.put(series.key(), RandomDevices.batch(series.type(), own)));
    view.memory.add(new FakeRegionView.FakeMemory(end, batches));
    pointsByEnd.put(end, points);
  }

  void remove(long end) {
    view.files.removeIf(file -> file.end() == end);
    view.memory.removeIf(memory -> memory.end() == end);
    pointsByEnd.remove(end);
  }

  void delete(Series series, TimeRange times, long index) {
    view.hidden
        .computeIfAbsent(series.key(), first -> new ArrayList<>())
        .add(new RegionView.Hidden(times, index));
  }

  NavigableMap<Long, Object> visible(Series series, TimeRange times) {
    NavigableMap<Long, Object> visible = new TreeMap<>();
    List<RegionView.Hidden> deletions = view.hidden(series.key());
    pointsByEnd.forEach(
        (end, points) ->
            points
                .getOrDefault(series, new TreeMap<>())
                .forEach(
                    (time, value) -> {
                      if (times.contains(time)
                          && deletions.stream()
                              .noneMatch(
                                  one -> end < one.atIndex() && one.range().contains(time))) {
                        visible.put(time, value);
                      }
                    }));
    return visible;
  }

  List<List<Object>> scan(List<Series> series, TimeRange times, boolean descending, long limit)
      throws StatusException {
    ScanRequest request = request(series, times, descending, limit);
    return MergingRegionReaderTest.rows(reader.scan(view, request), request);
  }

  /** Returns the statistics by the start of their pane. */
  Map<Long, List<Object>> summarize(
      Series series, TimeRange times, Panes panes, List<Statistic> statistics, StepRule rule)
      throws StatusException {
    TsBlock block =
        reader.summarize(
            view,
            new SummaryScan(
                request(List.of(series), times, false, 0),
                panes,
                statistics,
                rule,
                Integer.MAX_VALUE));
    Map<Long, List<Object>> rows = new TreeMap<>();
    IntStream.range(0, block == null ? 0 : block.getPositionCount())
        .forEach(
            row ->
                rows.put(
                    block.getTimeByIndex(row),
                    Stream.of(block.getValueColumns())
                        .map(column -> column.getObject(row))
                        .toList()));
    return rows;
  }

  private static ScanRequest request(
      List<Series> series, TimeRange times, boolean descending, long limit) {
    return new ScanRequest(
        series.stream().map(Series::key).toList(),
        series.stream().map(Series::type).toList(),
        times,
        descending,
        limit);
  }

  /** Returns how often the index of a TsFile was needed since the last restart. */
  long indexLookups() {
    return files.stats().index().hits() + files.stats().index().misses();
  }

  @Override
  public void close() {
    files.close();
  }
}
