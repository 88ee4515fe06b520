package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.sql.statement.Insert;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmbiguousDatesTest {
  @ParameterizedTest
  @CsvSource({
    "2025-10-26T02:30:00, 2025-10-26T00:30:01Z, 2025-10-26T00:30:00Z, .* occurs twice .*",
    "2025-10-26T02:30:00, 2025-10-26T01:30:01Z, 2025-10-26T01:30:00Z, .* occurs twice .*",
    "2025-10-26T02:30:00, 2026-01-01T00:00:00Z, 2025-10-26T00:30:00Z, .* occurs twice .*",
    "2025-03-30T02:30:00, 2026-01-01T00:00:00Z, 2025-03-30T01:30:00Z, .* does not exist .*",
    "2025-10-26T02:30:00+02:00, 2025-10-26T01:30:01Z, 2025-10-26T00:30:00Z, ''"
  })
  void anInsertReportsALocalTimeThatIsNotUnique(
      String date, Instant now, Instant expected, String note) throws Exception {
    var berlin = new TimeBase(ZoneId.of("Europe/Berlin"), TimePrecision.MILLISECOND);
    var insert =
        (Insert)
            SqlParser.parse("INSERT INTO root.a(time, v) VALUES (" + date + ", 1)", berlin, now);
    assertThat(insert.rows().get(0).timeMs()).isEqualTo(expected.toEpochMilli());
    assertThat(insert.note()).matches(note);
  }
}
