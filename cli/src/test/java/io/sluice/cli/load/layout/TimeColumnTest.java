package io.sluice.cli.load.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cli.value.TimeText;
import io.sluice.common.time.TimePrecision;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeColumnTest {
  private static long read(String... texts) throws Exception {
    TimeColumn column = new TimeColumn();
    for (int i = 0; i < texts.length; i++) {
      column.see(i + 1, texts[i]);
    }
    return column.reading(TimeText.utc()).read(texts[0]);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "17.12.2026 08:00|2026-12-17T08:00:00Z",
        "1.2.2026 8:00:01|2026-02-01T08:00:01Z",
        "17/12/2026 08:00|2026-12-17T08:00:00Z",
        "12/17/2026 8:00:00 PM|2026-12-17T20:00:00Z",
        "17-Dec-26 08:00:00|2026-12-17T08:00:00Z",
        "17 Dec 2026 08:00:00.250|2026-12-17T08:00:00.250Z",
        "Dec 17, 2026 08:00|2026-12-17T08:00:00Z",
        "17-dec-85|1985-12-17T00:00:00Z",
        "2026.12.17 08:00:00|2026-12-17T08:00:00Z",
        "17.12.2026 08:00:00+01:00|2026-12-17T07:00:00Z",
        "20261217080000|2026-12-17T08:00:00Z",
        "20261217|2026-12-17T00:00:00Z",
        "20261217 08:00|2026-12-17T08:00:00Z",
        "1797494400|2026-12-17T08:00:00Z",
        "1797494400.25|2026-12-17T08:00:00.250Z",
        "1797494400000|2026-12-17T08:00:00Z",
        "1797494400000000|2026-12-17T08:00:00Z",
        "1797494400000000000|2026-12-17T08:00:00Z",
        "202612170800|2026-12-17T08:00:00Z",
        "2026121708|2026-12-17T08:00:00Z",
        "2026-12-17 8:00:00 PM|2026-12-17T20:00:00Z",
        "2026-12-17 08:00:00 UTC|2026-12-17T08:00:00Z",
        "2026-12-17 08:00:00+01|2026-12-17T07:00:00Z",
        "2026/12/17 08:00:00,250|2026-12-17T08:00:00.250Z",
        "Thu Dec 17 08:00:00 2026|2026-12-17T08:00:00Z",
        "17/12/2026 08:00:00:250|2026-12-17T08:00:00.250Z",
        "12/17/26 8:00p|2026-12-17T20:00:00Z",
        "46373.33333|2026-12-17T08:00:00Z",
        "46373,3333391204|2026-12-17T08:00:00.500Z",
        "500|1970-01-01T00:00:00.500Z",
        "-500|1969-12-31T23:59:59.500Z",
      })
  void readsWhatLoggersAndSpreadsheetsWrite(String text, Instant time) throws Exception {
    assertThat(Instant.ofEpochMilli(read(text))).isEqualTo(time);
  }

  @Test
  void theWholeColumnSaysWhetherTheDayComesFirst() throws Exception {
    assertThat(Instant.ofEpochMilli(read("01/02/2024", "01/13/2024")))
        .isEqualTo("2024-01-02T00:00:00Z");
    assertThat(Instant.ofEpochMilli(read("01/02/2024", "13/02/2024")))
        .isEqualTo("2024-02-01T00:00:00Z");
    assertThatThrownBy(() -> read("03/03/2024", "01/02/2024"))
        .hasMessageContaining("line 2: '01/02/2024'")
        .hasMessageContaining("--time-format");
  }

  @ParameterizedTest
  @CsvSource({
    "172800000 172860000, 1970-01-03T00:00:00Z",
    "86400000 100000000 172800000, 1970-01-02T00:00:00Z",
    "0 900000000 1800000000, 1970-01-01T00:00:00Z",
    "5000000000 5000060000, 1970-02-27T20:53:20Z",
    "50000000000 150000000000, 1971-08-02T16:53:20Z",
    "-50000000000 1600000000 50000000000, 1968-06-01T07:06:40Z",
  })
  void millisecondsNear1970StayMilliseconds(String texts, Instant first) throws Exception {
    assertThat(Instant.ofEpochMilli(read(texts.split(" ")))).isEqualTo(first);
  }

  @Test
  void linesOfAClockNotYetSetDoNotHideTheUnitOfTheOthers() throws Exception {
    assertThat(read("1797494400", "12", "22", "1797494410")).isEqualTo(1_797_494_400_000L);
    assertThat(read("12", "1797494400", "1797494410")).isEqualTo(12_000L);
    assertThat(read("1797494400000000", "12")).isEqualTo(1_797_494_400_000L);
  }

  @Test
  void datesAmongNumbersAreReadToo() throws Exception {
    assertThat(read("2026-12-17T08:00:00Z", "1797494400", "1797494410"))
        .isEqualTo(1_797_494_400_000L);
  }

  @Test
  void numbersOfSeveralUnitsOrOfASpreadsheetAreAsked() {
    assertThatThrownBy(() -> read("1797494400", "1797494400000"))
        .hasMessageContaining("line 1: '1797494400', line 2: '1797494400000'")
        .hasMessageContaining("--time-unit");
    assertThatThrownBy(() -> read("12", "46373.3333")).hasMessageContaining("--time-unit days");
  }

  @Test
  void aFinerServerKeepsTheFraction() throws Exception {
    TimeColumn column = new TimeColumn();
    column.see(1, "1797494400000000001");
    TimeText nanos = new TimeText(ZoneOffset.UTC, TimePrecision.NANOSECOND);
    assertThat(column.reading(nanos).read("1797494400000000001")).isEqualTo(1797494400000000001L);
  }
}
