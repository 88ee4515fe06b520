package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormerDialectTest {
  private static String query(String columns, String rest) {
    return "CREATE CQ q RESAMPLE EVERY 1h BEGIN SELECT %s INTO root.b(s) FROM %s END"
        .formatted(columns, rest);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          avg(s) | root.a, root.pump* GROUP BY (6M) | avg(s) | root.a, root.pump* RAW GROUP BY (6m)
          raw | root.raw.* WHERE `😀` = '--6M' | raw | root.raw.* RAW WHERE `😀` = '--6M'
          avg(`😀`) | root.6M GROUP BY (1h) HOLD FOR 6M | avg(`😀`) | root.6M GROUP BY (1h) HOLD FOR 6m
          time_integral(s, 'unit'='1M') | root.a | time_integral(s, 'unit'='1m') | root.a RAW
          s | root.a WHERE s > 2027-01 | s | root.a RAW WHERE s > 0 + 2027-01
          s | root.a ORDER BY 1 DESC LIMIT 1 | s | root.a RAW ORDER BY TIME LIMIT 1
          s | root.a ORDER BY 's', 2 ALIGN BY DEVICE | s | root.a RAW ORDER BY DEVICE ALIGN BY DEVICE
          s | root.a ORDER BY 1, 2, s DESC, now() - 6M, time, -3 | s | root.a RAW ORDER BY s DESC, time
          a--1 + a -- b + a/* | root.a | a- -1 + a - - b + a/ * | root.a RAW
          a* -2 + (a*- 2) + a*-2 | root.a | a * -2 + (a* - 2) + a*-2 | root.a RAW
          """)
  void aQueryKeepsItsMeaning(String columns, String rest, String newColumns, String newRest)
      throws SqlException {
    String current = FormerDialect.toCurrent(query(columns, rest)).text();
    assertThat(current).isEqualTo(query(newColumns, newRest));
    var create =
        (ContinuousQueryStatement.Create) SqlParser.parse(current, TimeBase.UTC_MS, Instant.EPOCH);
    assertThat(create.query().query().isAutomatic()).isFalse();
  }

  @Test
  void aScriptReturnsToItsExactText() {
    String script = "\uFEFF-- it's `one\r\n  %1$s;\n\n%2$s;;%1$s";
    String held = query("avg(s)", "root.a HOLD");
    String former = script.formatted(query("s", "root.a"), held);
    String current = script.formatted(query("s", "root.a RAW"), held);
    assertThat(FormerDialect.toCurrent(former).text()).isEqualTo(current);
    assertThat(FormerDialect.fromCurrent(current)).contains(former);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "root.a",
        "root.a RAW ORDER BY 1",
        "root.a HOLD FOR 6M",
        "root.a RAW /* why */",
        "root.a RAW HOLD",
        "root.a RAW WHERE"
      })
  void version060CannotExpressEveryQuery(String rest) {
    assertThat(FormerDialect.fromCurrent(query("s", "root.a RAW") + ";" + query("s", rest)))
        .isEmpty();
  }
}
