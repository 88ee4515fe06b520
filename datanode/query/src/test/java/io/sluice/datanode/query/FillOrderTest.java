package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows that FILL returns depend neither on their order nor on the start of the time range. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FillOrderTest {
  private static final int END = 12_000;

  private final QueriedCluster cluster = new QueriedCluster();

  /** Series that are missing for a few rows, for many blocks, and at the start. */
  @BeforeAll
  void insert() throws StatusException {
    cluster.execute("create timeseries root.s.d.a with datatype=INT32");
    cluster.execute("create timeseries root.s.d.b with datatype=INT64");
    var random = new Random(1);
    List<String> rows = new ArrayList<>();
    for (int time = 0; time < END; time += 2) {
      rows.add(
          "(%d, %s, %s, %s)"
              .formatted(
                  time,
                  random.nextInt(4) > 0 ? random.nextInt(100) : null,
                  time % 5_000 == 10 ? time : null,
                  time > 7_000 && random.nextInt(50) == 0 ? "'" + time + "'" : null));
    }
    cluster.execute("insert into root.s.d(time, a, b, c) values " + String.join(",", rows));
    cluster.execute("insert into root.s.d(time, pulse) values (5008, 1), (5012, 2)");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select a, b, c from root.s.d where time >= %d fill(previous)",
        "select a, b, c from root.s.d where time >= %d fill(previous, 300ms)",
        "select a, b from root.s.d where time >= %d fill(linear)",
        "select a, b, c from root.s.d where time >= %d and (a > 30 or a is null) fill(previous)",
        "select a + 1, b * 2 from root.s.d where time >= %d fill(previous)",
        "select avg(a), max_value(b), last_value(c) from root.s.d group by ([%d, 12000), 20ms) fill(previous)",
        "select sum(a) + sum(b) from root.s.d group by ([%d, 12000), 60ms, 20ms) fill(previous, 4s)",
        "select max_value(b) from root.s.d group by ((%d, 12000], 20ms) fill(linear)"
      })
  void aRangeHasTheRowsOfAWiderOneInBothOrders(String query) throws StatusException {
    List<List<Object>> all = cluster.rows(query.formatted(0));
    for (int start : List.of(0, 20, 3_000, 7_540)) {
      String sql = query.formatted(start);
      List<List<Object>> rows = cluster.rows(sql);

      assertThat(rows)
          .as(sql)
          .hasSizeGreaterThan(100)
          .isEqualTo(all.subList(all.size() - rows.size(), all.size()));
      assertThat(cluster.rows(sql + " order by time desc")).as(sql).isEqualTo(rows.reversed());
    }
  }

  @Test
  void rawUsesOnlyTheRowsOfTheRange() {
    String sql =
        "select b, pulse from root.s.d raw where time >= 5008 and time <= 5012 fill(previous)";

    cluster.check(sql, "null,1.0 / 5010,1.0 / 5010,2.0");
    cluster.check(sql + " order by time desc", "5010,2.0 / 5010,1.0 / null,1.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1mo", "MONTH, 'Europe/Berlin'"})
  void aWindowOfTheCalendarStartsFromTheLastOneWithPoints(String windows) {
    cluster.check(
        "select max_value(b) from root.s.d group by ([2001-03-01, 2001-04-30), %s) fill(previous)"
            .formatted(windows),
        "10010 / 10010");
  }
}
