package io.sluice.storage.region.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.Writes;
import io.sluice.storage.tsfile.write.SealedFileWriter.DevicePoints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("storage")
@Tag("essential")
class MemTableTest {
  private static final SeriesInfo SERIES = Writes.series("root.d", "s", TSDataType.INT64);

  private static List<WrittenPoints> write(SeriesInfo series, long[] times, long[] values) {
    var run = new PointRun(TSDataType.INT64, times, values, times.length);
    return List.of(new WrittenPoints(series.device(), false, series.spec(), run));
  }

  private static TreeMap<Long, Long> points(MemTable table, long upTo) {
    TreeMap<Long, Long> points = new TreeMap<>();
    PointBatch batch = table.points(SERIES.key(), 0, upTo);
    for (int i = 0; batch != null && i < batch.count(); i++) {
      assertThat(i == 0 || batch.times()[i] > batch.times()[i - 1]).isTrue();
      points.put(batch.times()[i], batch.longs()[i]);
    }
    PointBatch last = table.lastPoint(SERIES.key(), 0, upTo);
    assertThat(last == null ? null : Map.entry(last.times()[0], last.longs()[0]))
        .isEqualTo(points.lastEntry());
    return points;
  }

  /** Random runs, in order and not, short and long: at every index the table is what a map is. */
  @RepeatedTest(60)
  void aReaderSeesWhatAMapWouldHoldAtThatIndex(RepetitionInfo repetition) {
    long seed = repetition.getCurrentRepetition();
    Random random = new Random(seed);
    MemTable table = new MemTable();
    TreeMap<Long, Long> model = new TreeMap<>();
    List<Map<Long, Long>> states = new ArrayList<>(List.of(Map.of()));
    long now = 0;
    boolean disorder = random.nextInt(3) > 0;
    for (int index = 1; index <= 60; index++) {
      int count = random.nextBoolean() ? 1 + random.nextInt(4) : 1 + random.nextInt(200);
      long[] times = new long[count];
      long[] values = new long[count];
      for (int i = 0; i < count; i++) {
        now += 1 + random.nextInt(3);
        boolean back = disorder && random.nextInt(10) == 0;
        times[i] = back ? random.nextInt(400) : now;
        values[i] = random.nextLong();
        model.put(times[i], values[i]);
      }
      table.append(write(SERIES, times, values), index);
      states.add(new TreeMap<>(model));
    }
    for (int index = 0; index < states.size(); index++) {
      assertThat(points(table, index))
          .as("seed %s index %s", seed, index)
          .isEqualTo(states.get(index));
    }
  }

  @Test
  void readersBesideTheWriterNeverSeeHalfAnEntry() throws Exception {
    MemTable table = new MemTable();
    AtomicLong applied = new AtomicLong();
    AtomicReference<String> wrong = new AtomicReference<>();
    Thread reader =
        new Thread(
            () -> {
              while (applied.get() < 20_000 && wrong.get() == null) {
                long index = applied.get();
                int seen = points(table, index).size();
                if (seen != index * 3) {
                  wrong.set(seen + " points at index " + index);
                }
              }
            });
    reader.setUncaughtExceptionHandler((thread, e) -> wrong.set(e.toString()));
    reader.start();
    for (long index = 1; index <= 20_000; index++) {
      long time = index * 3;
      table.append(
          write(SERIES, new long[] {time, time + 1, time + 2}, new long[] {1, 2, 3}), index);
      applied.set(index);
    }
    reader.join();
    assertThat(wrong.get()).isNull();
  }

  @Test
  void aRunInOrderIsHandedOutWithoutCopying() {
    MemTable table = new MemTable();
    long[] times = new long[100];
    Arrays.setAll(times, i -> i);
    table.append(write(SERIES, times, new long[100]), 1);
    assertThat(table.points(SERIES.key(), 0, 1).times()).isSameAs(times);
  }

  @Test
  void devicesAndMeasurementsComeInOrder() {
    MemTable table = new MemTable();
    for (String device : List.of("root.b", "root.a", "root.c")) {
      for (String measurement : List.of("y", "x")) {
        SeriesInfo info = Writes.series(device, measurement, TSDataType.INT64);
        table.append(write(info, new long[] {1}, new long[] {2}), 1);
      }
    }
    List<String> order = new ArrayList<>();
    table
        .inOrder(Long.MAX_VALUE, key -> SeriesProperties.NONE)
        .forEachRemaining(
            (DevicePoints device) ->
                device
                    .columns()
                    .forEach(column -> order.add(device.device() + column.spec().measurement())));
    assertThat(order)
        .containsExactly("root.ax", "root.ay", "root.bx", "root.by", "root.cx", "root.cy");
    assertThat(table.points()).isEqualTo(6);
    assertThat(table.holds("root.a")).isTrue();
    assertThat(table.holds("root")).isFalse();
  }

  @Test
  void lastWriteOfTheLatestTimeIsTheLastPoint() {
    MemTable table = new MemTable();
    table.append(write(SERIES, new long[] {9, 9, 3}, new long[] {1, 2, 3}), 1);
    table.append(write(SERIES, new long[100], new long[100]), 2);
    table.append(write(SERIES, new long[] {9}, new long[] {4}), 3);

    assertThat(table.lastPoint(SERIES.key(), 0, 2).longs()).containsExactly(2);
    assertThat(table.lastPoint(SERIES.key(), 0, 3).longs()).containsExactly(4);
    assertThat(table.lastPoint(SERIES.key(), 1, 2).times()).containsExactly(0);
    assertThat(table.lastPoint(SERIES.key(), 3, 3)).isNull();
  }
}
