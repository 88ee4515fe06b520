package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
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
  private static ParsedStatement read(String sql) throws SqlException {
    return SqlParser.read(sql, TimeBase.UTC_MS, Instant.parse("2026-07-01T00:00:00Z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time >= 2026-04 | 2026-04-01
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
  void removalsAreRejectedAndQueriesGetANote(String condition, String advice) throws Exception {
    for (String removal :
        List.of(
            "DELETE FROM root.a.**",
            "RECOMPUTE CONTINUOUS QUERY q",
            "REPAIR PIPE p",
            "REPAIR SENDERS s")) {
      assertThatThrownBy(() -> read(removal + " WHERE " + condition)).hasMessageContaining(advice);
    }
    assertThat(read("SELECT s FROM root.a WHERE " + condition).note()).contains(advice);
  }

  @Test
  void aQueryKeepsItsMeaning() throws Exception {
    Statement plain = windows("2022", "6m").statement();
    assertThat(List.of(windows("2026-04", "6m"), windows("2022", "6M")))
        .allMatch(parsed -> parsed.statement().equals(plain) && !parsed.note().isEmpty());
  }

  private static ParsedStatement windows(String start, String length) throws SqlException {
    return read("SELECT count(s) FROM root.a GROUP BY ([%s, now()), %s)".formatted(start, length));
  }

  @Test
  void aTtlNeedsADocumentedUnit() {
    assertThatThrownBy(() -> read("SET TTL TO root.a 6M")).hasMessageContaining("6mo");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM root.6M.s WHERE time >= 2026-04-01 AND time < 2026/12/1 10:00:00",
        "DELETE FROM root.a.s WHERE time >= 2026-10-01T00:00:00Z AND time < 2026.11.01T03:00",
        "DELETE FROM root.a.s WHERE time >= 2000 - 1 AND time < 2000-100",
        "DELETE FROM root.a.s WHERE time < now() - 6MO - 5MS - 1D - 3m",
        "SET TTL TO root.6M 6mo",
        "SELECT s AS 6M FROM root.a WHERE s > 2026-04",
        "SET SPACE QUOTA disk='6M' ON root.a"
      })
  void otherSpellingsGetNoNote(String sql) throws Exception {
    assertThat(read(sql).note()).isEmpty();
  }
}
