package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import java.time.ZoneOffset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries on large integers and on the types BLOB, DATE and TIMESTAMP. */
class ExactValuesTest {
  private final StatementExecutor executor = new FakeCluster().executor();

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  @BeforeEach
  void write() throws StatusException {
    execute("create aligned timeseries root.p.d(id INT64, b BLOB, made DATE, seen TIMESTAMP)");
    execute(
        "insert into root.p.d(time, id, b, seen) aligned values (1, 9007199254740993, 'X''FF01''', 10)");
    execute("insert into root.p.d(time, id) aligned values (2, 9007199254740993)");
    execute("insert into root.p.d(time, made, seen) aligned values (3, '2024-01-31', 30)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '^',
      value = {
        "id % 10 from root.p.d where time = 1; |3.0|",
        "(id + 2) % 10 from root.p.d where time = 1; |5.0|",
        "id - 9007199254740992 from root.p.d where time = 1; |1.0|",
        "id % 0 from root.p.d where time = 1; |NaN|",
        "id * 2048 from root.p.d where time = 1; |1.8446744073709552E19|",
        "count(id) from root.p.d where id % 2 = 0; |0|",
        "count(id) from root.p.d where id + 0 = 9007199254740992; |0|",
        "last b from root.p.d; |0xff01|BLOB|",
        "cast(b as text) from root.p.d where time = 1; |0xff01|",
        "id, seen from root.p.d where time = 2 fill(99); |99|",
        "id, seen from root.p.d fill(linear); |20|",
        "id, made from root.p.d where time = 2 fill('2025-02-03'); |20250203|",
        "id as copied into root.p.e(::) from root.p.d; |root.p.e.copied|",
        "id as copied into root.p.e(::) from root.p.d align by device; |root.p.e.copied|",
      })
  void resultContains(String query, String expected) throws StatusException {
    assertThat(PrintedTable.of((StatementResult.Rows) execute("select " + query)).replace(" ", ""))
        .contains(expected);
  }

  @Test
  void insertedDatesWithoutAnOffsetAreInTheZoneOfTheSession() throws StatusException {
    var context = new StatementContext("root", ZoneOffset.ofHours(-2));
    executor.execute("create aligned timeseries root.z.d(t TIMESTAMP, d DATE)", context);
    executor.execute(
        "insert into root.z.d(time, t, d) values (9, '1970-01-01 00:00:00', 2024-01-31 + 1d)",
        context);
    var rows =
        (StatementResult.Rows)
            executor.execute("select cast(t as int64), cast(d as text) from root.z.d", context);
    assertThat(PrintedTable.of(rows)).contains("7200000|", "2024-02-01|");
  }
}
