package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.TtlStatement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TtlLengthTest {
  @ParameterizedTest
  @CsvSource({"1mo, 31", "3mo, 90", "6mo, 181", "1y, 365", "5y, 1826"})
  void monthsHaveTheSameLengthInEveryTimeZone(String ttl, int days) throws SqlException {
    for (String zone : List.of("UTC", "America/New_York", "Australia/Sydney")) {
      var base = new TimeBase(ZoneId.of(zone), TimePrecision.MILLISECOND);
      assertThat(
              SqlParser.parse(
                  "SET TTL TO root.a " + ttl, base, Instant.parse("2026-07-01T00:00:00Z")))
          .as(zone)
          .isEqualTo(new TtlStatement.Set(List.of("root", "a"), Duration.ofDays(days).toMillis()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SET TTL TO root.a 365, 365d",
    "SET TTL TO root.** 86400, 1d",
    "SET TTL TO root.a 31536000, 365d",
    "CREATE DATABASE root.a WITH TTL=30, 30d",
    "SET STORAGE GROUP TO root.a WITH TTL=30, 30d",
    "ALTER DATABASE root.a WITH TTL='7776000', 90d",
    "ALTER DATABASE root.a WITH TTL=6M, 6mo"
  })
  void aNumberOfDaysOrSecondsIsRejectedWithItsSpelling(String sql, String spelling) {
    assertThatThrownBy(() -> SqlParser.parse(sql, TimeBase.UTC_MS, Instant.EPOCH))
        .hasMessageContaining(" " + spelling + " ");
  }

  @ParameterizedTest
  @CsvSource({"3600000, 3600000", "5400000, 5400000", "86400000, 86400000", "365ms, 365"})
  void millisecondsAreAccepted(String ttl, long ms) throws SqlException {
    assertThat(SqlParser.parse("SET TTL TO root.a " + ttl, TimeBase.UTC_MS, Instant.EPOCH))
        .isEqualTo(new TtlStatement.Set(List.of("root", "a"), ms));
  }
}
