package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.Statement;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisleadingTimesTest {
  private static Statement parse(String sql) throws SqlException {
    return SqlParser.parse(sql, TimeBase.UTC_MS, Instant.parse("2026-07-01T00:00:00Z"));
  }

  private static void assertRejected(String sql, String advice) {
    assertThatThrownBy(() -> parse(sql))
        .as(sql)
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.code()).isEqualTo(SqlException.SEMANTIC))
        .hasMessageContaining(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time >= 2026-04 | 2026-04-01
          time >= '2026-04' | 2026-04-01
          time > 2026-4 | 2026-04-01
          time >= 2026 - 04 | 2026-04-01
          (2026-12) + 1d <= (TIMESTAMP) | 2026-12-01
          time BETWEEN 11-2025 AND now() | 2025-11-01
          time < now() AND time >= 2026/04 | 2026-04-01
          time >= 2026.04 | 2026-04-01
          time >= 12-24 | the year, the month and the day
          time >= 2026 + 3mo | the year, the month and the day
          time >= 4-15 | the year, the month and the day
          time >= 2026-091 | the year, the month and the day
          time < now() - 6M | 6mo for months, or 6m for minutes
          time < 2026-04-01 - 1y6M2d | 1y6mo2d
          """)
  void everyConditionIsRejected(String condition, String advice) {
    for (String statement :
        List.of(
            "SELECT s FROM root.a WHERE %s",
            "EXPLAIN SELECT s FROM root.a WHERE %s",
            "SELECT s INTO root.b(s) FROM root.a WHERE %s",
            "SHOW TIMESERIES root.** WHERE %s",
            "DELETE FROM root.a.** WHERE %s",
            "RECOMPUTE CONTINUOUS QUERY q WHERE %s",
            "CREATE PIPE p TO c FROM (SELECT ** FROM root WHERE %s)",
            "ALTER PIPE p FROM (SELECT ** FROM root WHERE %s)",
            "FETCH PIPE p WHERE %s",
            "FETCH SENDERS s FROM (SELECT ** FROM root WHERE %s)",
            "RESTORE root.a.** FROM BACKUP WHERE %s",
            "VERIFY PIPE p WHERE %s",
            "REPAIR PIPE p WHERE %s",
            "REPAIR SENDERS s WHERE %s")) {
      assertRejected(statement.formatted(condition), advice);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(s) FROM root.a GROUP BY ([0, now()), 6M)",
        "SELECT count(s) FROM root.a GROUP BY SESSION(6M)",
        "SELECT s FROM root.a FILL(PREVIOUS, 6M)",
        "SELECT s FROM root.a HOLD FOR 6M",
        "SELECT time_integral(s, 'unit'='6M') FROM root.a",
        "SELECT TIME_WEIGHTED_AVG(s, \"maxGap\" = \"6M\") FROM root.a",
        "INSERT INTO root.a(time, s) VALUES (1, 1), (now() - 6M, 2)",
        "CREATE CQ q RESAMPLE EVERY 6M BEGIN SELECT s INTO root.b(s) FROM root.a END",
        "SET TTL TO root.a 6M",
        "CREATE DATABASE root.a WITH TTL='6M'",
        "ALTER TIMESERIES root.a.s SET SAMPLING EVERY 6M",
        "CREATE JOIN TOKEN WITH expires='6M'",
        "CREATE SILENCE s WITH expires=6M",
        "CREATE WEBHOOK w WITH url='http://127.0.0.1', 'interval'='6M'",
        "CREATE WORKING HOURS w WITH pause='6M'",
        "SET CONFIGURATION 'backup_check_interval'='6M'"
      })
  void everyDurationIsRejected(String sql) {
    assertRejected(sql, "6mo");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT count(s) FROM root.a GROUP BY ([2027-01, now()), 1d)",
        "SELECT s FROM root.a WHERE due > 2027-01",
        "SELECT count(s) FROM root.a HAVING max_time(s) >= 2027-01",
        "SHOW PROBLEM HISTORY WHERE Began >= 2027-01",
        "INSERT INTO root.a(time, s) VALUES (2027-01, 1)",
        "CREATE CQ q RESAMPLE EVERY 1d BOUNDARY 2027-01 BEGIN SELECT s INTO root.b(s) FROM root.a END"
      })
  void everyMonthIsRejected(String sql) {
    assertRejected(sql, "as in 2027-01-01.");
  }

  @Test
  void thePlainSpellingMeansWhatVersion060HasRead() throws SqlException {
    String windows = "SELECT count(s) FROM root.a GROUP BY ([%s, now()), %s)";
    assertThat(parse(FormerDialect.withPlainTimes(windows.formatted("2026-04", "1h6M"))))
        .isEqualTo(parse(windows.formatted("2022", "66m")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM root.6M.s WHERE time >= 2026-04-01 AND time < 2026/12/1 10:00:00",
        "DELETE FROM root.a.s WHERE time >= '2026-10-01T00:00:00Z' AND time < 2026.11.01T03:00",
        "DELETE FROM root.a.s WHERE time >= 2000 - 1 AND time < 2000-100",
        "DELETE FROM root.a.s WHERE time < now() - 6MO - 5MS - 1D - 3m",
        "SET TTL TO root.6M 6mo",
        "SELECT s AS 6M FROM root.a WHERE s > 2026 - 04 AND s < 2000-10 AND t = '2026-04'",
        "SELECT molarity(s, 'unit'='6M') FROM root.a",
        "CREATE TIMESERIES root.a.s DOUBLE TAGS('interval'='6M')",
        "ALTER TIMESERIES root.a.s SET 'interval'='6M'",
        "SET SPACE QUOTA disk='6M' ON root.a"
      })
  void otherSpellingsAreAccepted(String sql) {
    assertThatCode(() -> parse(sql)).doesNotThrowAnyException();
  }
}
