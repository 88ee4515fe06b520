package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.StatementResult;
import io.sluice.storage.read.QueryMemory;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs queries whose data is several times as large as the memory for queries. */
class QueryFootprintTest {
  private static final int CAMERAS = 200;
  private static final QueriedCluster CLUSTER = new QueriedCluster();

  private final QueryMemory memory = new QueryMemory(new QueryMemory.Options(12 << 20, 0, 0));

  @BeforeAll
  static void write() {
    for (int i = 0; i < CAMERAS; i++) {
      write("root.cameras.c" + i, "image", 0, TSDataType.TEXT, image(i));
      write("root.film.camera", "image", i, TSDataType.TEXT, image(i));
    }
    for (int i = 0; i < 2_000; i++) {
      write("root.fleet.d" + i, "s", 0, TSDataType.DOUBLE, 1.0);
      write("root.plant.pump", "s", i, TSDataType.DOUBLE, (double) i);
    }
    for (int i = 1; i < 200; i++) {
      write("root.fleet.d0", "s", i, TSDataType.DOUBLE, 1.0);
    }
  }

  private static Binary image(int number) {
    return new Binary(number + "x".repeat(100_000), StandardCharsets.UTF_8);
  }

  private static void write(String device, String name, long time, TSDataType type, Object value) {
    var rows = new TestRows(CLUSTER.databases);
    rows.write(
        List.of(
            new LogEntry.Row(device, false, time, List.of(rows.spec(name, type)), List.of(value))));
  }

  @AfterAll
  static void close() {
    CLUSTER.close();
  }

  private int count(String sql) throws StatusException {
    try (QueryMemory.Share share = memory.share()) {
      return share.run(
          () -> {
            int rows = 0;
            try (RowBlocks blocks = ((StatementResult.Rows) CLUSTER.execute(sql)).blocks()) {
              for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
                // The library knows the capacity of the arrays.
                assertThat(block.getRetainedSizeInBytes()).isLessThan(memory.usedBytes());
                rows += block.getPositionCount();
              }
            }
            return rows;
          });
    } finally {
      assertThat(memory.usedBytes()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      select avg(s) from root.fleet.* group by ([0, 20), 1ms)                   | 20
      select avg(s) from root.fleet.* where root.fleet.d0.s > 0 group by ([0, 1200), 1ms)                 | 1200
      select count(s) from root.fleet.* group by session(1ms) align by device   | 2000
      select s from root.fleet.* order by s limit 100000 align by device        | 2199
      select median(s), mode(s) from root.fleet.* align by device               | 2000
      select last image from root.cameras.*                                     | 200
      select upper(image) from root.cameras.* align by device                   | 200
      select last_value(image) from root.cameras.* align by device              | 200
      select image from root.cameras.* order by image limit 3 align by device   | 3
      select last_value(image) from root.film.camera group by ([0, 200), 1ms)   | 200
      select last_value(image) from root.film.camera group by count(image, 1)   | 200
      """)
  void aQueryThatCanStreamGetsItsRows(String sql, int rows) throws Exception {
    assertThat(count(sql)).isEqualTo(rows);
  }

  @Test
  void manyExpressionsOfOneSeriesGetShorterBlocks() throws Exception {
    String columns =
        IntStream.range(0, 1_000).mapToObj(i -> "s + " + i).collect(Collectors.joining(", "));

    assertThat(count("select " + columns + " from root.plant.pump")).isEqualTo(2_000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select image from root.cameras.* order by image align by device",
        "select last_value(image) from root.cameras.*",
        "select mode(image) from root.film.camera",
        "select top_k(image, 'k'='200') from root.film.camera",
        "select image from root.cameras.* hold where time >= 1 and time < 2",
        "select replace(image, 'x', 'a longer text, by which the result becomes sixty times as long') from root.cameras.c0",
        "select s + s + s + s + s + s + s + s + s + s + s + s + s + s + s + s + s + s + s + s from root.fleet.* hold",
        "select count(s) from root.fleet.* group by session(1ms) order by count(s) align by device",
        "select stddev(s) from root.fleet.* group by ([0, 200), 100ms, 1ms)"
      })
  void aQueryThatHasToKeepTooMuchGetsAnError(String sql) {
    assertThatThrownBy(() -> count(sql))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("12 MB of dn_query_memory_bytes_max");
  }
}
