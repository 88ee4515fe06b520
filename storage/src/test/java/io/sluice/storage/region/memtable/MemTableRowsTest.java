package io.sluice.storage.region.memtable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.Row;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.Test;

/** Rows of several devices and columns in a memtable, compared with a map. */
class MemTableRowsTest {
  private static final int ENTRIES = 40;
  private static final List<SeriesSpec> COLUMNS =
      List.of(
          spec("l", TSDataType.INT64),
          spec("b", TSDataType.BOOLEAN),
          spec("t", TSDataType.TEXT),
          spec("f", TSDataType.FLOAT),
          spec("i", TSDataType.INT32),
          spec("d", TSDataType.DOUBLE));

  @Test
  void everyRangeOfEntriesHoldsTheLastWriteOfEachPoint() throws Exception {
    for (int seed = 0; seed < 30; seed++) {
      var random = new Random(seed);
      var table = new MemTable();
      List<List<Row>> entries = new ArrayList<>();
      for (int index = 1; index <= ENTRIES; index++) {
        List<Row> entry = new ArrayList<>();
        for (int writes = random.nextInt(3); writes > 0; writes--) {
          List<Row> rows = randomRows(random, seed % 3);
          table.append(WrittenPoints.of(new InsertRows(rows)), index);
          entry.addAll(rows);
        }
        entries.add(entry);
      }
      for (int upTo = 0; upTo <= ENTRIES; upTo += 5) {
        int after = random.nextInt(upTo + 1);
        assertThat(read(table.points(after, upTo)))
            .as("seed %d, entries (%d, %d]", seed, after, upTo)
            .isEqualTo(expected(entries.subList(after, upTo)));
        assertThat(readEachSeries(table, upTo))
            .as("seed %d, entries up to %d", seed, upTo)
            .isEqualTo(expected(entries.subList(0, upTo)));
      }
    }
  }

  @Test
  void aBatchEndsAtTheEntryThatFillsIt() throws Exception {
    var table = new MemTable();
    for (int index = 10; index <= 50; index += 10) {
      Row row = row("root.d0", index, COLUMNS, new Random(1));
      table.append(WrittenPoints.of(new InsertRows(List.of(row))), index);
    }
    assertThat(table.indexReaching(0, 99, 6)).isEqualTo(10);
    assertThat(table.indexReaching(10, 99, 7)).isEqualTo(30);
    assertThat(table.indexReaching(15, 25, 7)).isEqualTo(25);
    assertThat(table.indexReaching(10, 99, Long.MAX_VALUE)).isEqualTo(99);
  }

  @Test
  void devicesOfOneKindTakeLittleMoreThanTheirValues() throws Exception {
    List<SeriesSpec> columns =
        IntStream.range(0, 100).mapToObj(i -> spec("s" + i, TSDataType.DOUBLE)).toList();
    var table = new MemTable();
    var random = new Random(1);
    for (int time = 0; time < 3; time++) {
      for (int device = 0; device < 100; device++) {
        Row row = row("root.d" + device, time, columns, random);
        table.append(WrittenPoints.of(new InsertRows(List.of(row))), time + 1);
      }
      assertThat(table.bytes()).isBetween(8 * table.points(), 12 * table.points());
      assertThat(table.series()).isEqualTo(10_000);
    }
  }

  /** The greater the variety, the more often a write has other columns than the one before. */
  private static List<Row> randomRows(Random random, int variety) {
    List<Row> rows = new ArrayList<>();
    for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
      List<SeriesSpec> columns = new ArrayList<>(COLUMNS);
      if (random.nextInt(4) < variety * variety) {
        Collections.shuffle(columns, random);
        columns = new ArrayList<>(columns.subList(0, 1 + random.nextInt(3)));
        if (random.nextInt(10) == 0) {
          columns.add(columns.get(0));
        }
      }
      String device = "root.d" + random.nextInt(2);
      for (int left = random.nextInt(8) == 0 ? 40 : 1; left > 0; left--) {
        rows.add(row(device, random.nextInt(200), columns, random));
      }
    }
    return rows;
  }

  private static Row row(String device, long time, List<SeriesSpec> columns, Random random) {
    List<Object> values = new ArrayList<>();
    for (SeriesSpec column : columns) {
      values.add(
          switch (column.type()) {
            case BOOLEAN -> random.nextBoolean();
            case INT32 -> random.nextInt();
            case INT64 -> random.nextLong();
            case FLOAT -> -random.nextFloat();
            case DOUBLE -> random.nextGaussian();
            default -> new Binary("text " + random.nextInt(), UTF_8);
          });
    }
    return new Row(device, false, time, columns, values);
  }

  private static Map<String, Map<Long, Object>> expected(List<List<Row>> entries) {
    Map<String, Map<Long, Object>> series = new TreeMap<>();
    for (Row row : entries.stream().flatMap(List::stream).toList()) {
      for (int i = 0; i < row.columns().size(); i++) {
        String path = row.device() + "." + row.columns().get(i).measurement();
        series.computeIfAbsent(path, key -> new TreeMap<>()).put(row.time(), row.values().get(i));
      }
    }
    return series;
  }

  private static Map<String, Map<Long, Object>> read(List<SeriesPoints> columns) {
    Map<String, Map<Long, Object>> series = new TreeMap<>();
    for (SeriesPoints column : columns) {
      var points = sortedMap(column.times(), column.values(), column.count());
      assertThat(series.put(column.series().path(), points)).isNull();
    }
    return series;
  }

  private static Map<String, Map<Long, Object>> readEachSeries(MemTable table, long upTo) {
    Map<String, Map<Long, Object>> series = new TreeMap<>();
    for (String device : List.of("root.d0", "root.d1")) {
      for (SeriesSpec column : COLUMNS) {
        var key = new SeriesKey(device, column.measurement());
        PointBatch points = table.points(key, 0, upTo);
        if (points != null) {
          series.put(key.path(), sortedMap(points.times(), points.values(), points.count()));
        }
      }
      assertThat(table.points(new SeriesKey(device, "absent"), 0, upTo)).isNull();
    }
    return series;
  }

  private static Map<Long, Object> sortedMap(long[] times, Object values, int count) {
    assertThat(PointRun.strictlyAscending(times, count)).isTrue();
    Map<Long, Object> points = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      points.put(times[i], Array.get(values, i));
    }
    return points;
  }

  private static SeriesSpec spec(String measurement, TSDataType type) {
    return Writes.series("root.d0", measurement, type).spec();
  }
}
