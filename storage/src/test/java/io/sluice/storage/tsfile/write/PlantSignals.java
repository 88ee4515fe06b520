package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.Definitions;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;

/** The readings of devices as a plant produces them, and the model that files are compared with. */
final class PlantSignals {
  final Map<SeriesKey, NavigableMap<Long, Object>> points = new TreeMap<>();
  final Map<SeriesKey, SeriesInfo> schema = new TreeMap<>();
  private final Random random;

  PlantSignals(Random random) {
    this.random = random;
  }

  /** Returns one timestamp for each second, with 3 ms of jitter. */
  long[] seconds(int count) {
    return LongStream.range(0, count)
        .map(second -> second * 1_000 + random.nextInt(7) - 3)
        .toArray();
  }

  /** Returns a random walk of integers, converted to values. */
  IntFunction<Object> walk(double step, LongFunction<Object> value) {
    double[] level = {14_000};
    return row -> {
      level[0] += random.nextGaussian() * step;
      return value.apply(Math.round(level[0]));
    };
  }

  /** Returns the definition that a series gets by default. */
  static SeriesInfo series(String measurement, TSDataType type) {
    return new SeriesInfo(
        "root.plant.pump", false, Definitions.Device.of(false, List.of()).spec(measurement, type));
  }

  /** Adds a series. It has no point where the value is null. */
  void add(SeriesInfo series, long[] times, IntFunction<Object> values) {
    schema.put(series.key(), series);
    for (int row = 0; row < times.length; row++) {
      Object value = values.apply(row);
      if (value != null) {
        points.computeIfAbsent(series.key(), key -> new TreeMap<>()).put(times[row], value);
      }
    }
  }

  /** Adds four scaled inputs of a PLC, two decimals, a counter, two booleans and a constant. */
  void addMix(long[] times) {
    for (int i = 0; i < 4; i++) {
      add(series("analog" + i, TSDataType.FLOAT), times, walk(10, raw -> (float) (raw / 276.48)));
    }
    for (int i = 0; i < 2; i++) {
      add(series("decimal" + i, TSDataType.DOUBLE), times, walk(5, digits -> digits / 100.0));
      add(series("running" + i, TSDataType.BOOLEAN), times, walk(1, level -> level / 20 % 2 == 0));
    }
    var total = new AtomicLong();
    add(series("parts", TSDataType.INT64), times, row -> total.addAndGet(random.nextInt(10)));
    add(series("setpoint", TSDataType.DOUBLE), times, row -> 72.5);
  }

  /** Returns the points whose series and timestamp pass a test. */
  Map<SeriesKey, NavigableMap<Long, Object>> where(BiPredicate<SeriesKey, Long> test) {
    Map<SeriesKey, NavigableMap<Long, Object>> kept = new TreeMap<>();
    points.forEach(
        (key, own) ->
            own.forEach(
                (time, value) -> {
                  if (test.test(key, time)) {
                    kept.computeIfAbsent(key, first -> new TreeMap<>()).put(time, value);
                  }
                }));
    return kept;
  }

  FileKey seal(
      Path file,
      Map<SeriesKey, NavigableMap<Long, Object>> part,
      SealOptions options,
      TsFileDialect dialect)
      throws IOException {
    Map<String, SealedFileWriter.DevicePoints> devices = new TreeMap<>();
    part.forEach(
        (key, own) -> {
          SeriesInfo series = schema.get(key);
          devices
              .computeIfAbsent(
                  key.device(),
                  path ->
                      new SealedFileWriter.DevicePoints(path, series.aligned(), new ArrayList<>()))
              .columns()
              .add(
                  new SealedFileWriter.Column(
                      series.spec(), RandomDevices.batch(series.spec().type(), own)));
        });
    SealedFileWriter.Facts facts =
        new TsFileSealer(options, () -> dialect).write(file, devices.values().iterator());
    return new FileKey(file, facts.lengthBytes(), facts.crc32c());
  }
}
