package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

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
}
