package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Months, which regions summarize, are the same when all points are read for an expression. */
@Tag("queries")
@Tag("essential")
class MonthsTest {
  private static final int POINTS = 4_000;
  private static final LocalDate FIRST = LocalDate.of(2023, 12, 20);

  private final QueriedCluster cluster = new QueriedCluster();

  /** Windows whose borders move by an hour, or half of one, in summer. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UTC | [2024-01-31T00:00:00, 2024-12-01T00:00:00), 1mo",
        "Europe/Berlin | [2024-01-01T00:00:00, 2025-01-01T00:00:00), 1mo",
        "Europe/Berlin | (2024-01-01T00:00:00, 2025-01-01T00:00:00], 1mo",
        "Europe/Berlin | [2024-01-15T07:30:00, 2024-11-09T12:00:00), 2mo, 1mo",
        "Australia/Lord_Howe | [2024-01-01T00:00:00, 2024-12-24T00:00:00), 10d, 1mo",
        "America/New_York | [2024-02-01T00:00:00, 2024-12-24T00:00:00), 1mo, 5h",
        "Asia/Kathmandu | [2024-02-01T00:00:00, 2024-02-24T00:00:00), 1mo",
      })
  void summariesAreWhatThePointsAre(String zone, String windows) throws Exception {
    cluster.zone = ZoneId.of(zone);
    Random random = new Random(7);
    StringJoiner rows = new StringJoiner(",", "insert into root.m.d(time,s) values", "");
    for (int i = 0; i < POINTS; i++) {
      // Many lie beside midnight, where months begin.
      ZonedDateTime time =
          FIRST
              .plusDays(random.nextInt(380))
              .atStartOfDay(ZoneId.of(zone))
              .plusMinutes(30L * (random.nextInt(5) - 2))
              .plusNanos(1_000_000L * (random.nextInt(3) - 1));
      rows.add("(%d,%d)".formatted(time.toInstant().toEpochMilli(), random.nextInt(1_000)));
    }
    cluster.execute(rows.toString());
    assertThat(answer("s", windows)).isEqualTo(answer("s+0", windows));
  }

  /** Without the names of the columns. */
  private String answer(String value, String windows) throws Exception {
    String query =
        "select count(%s), sum(%s), max_value(%s) from root.m.d group by (%s)"
            .formatted(value, value, value, windows);
    String table = PrintedTable.of((StatementResult.Rows) cluster.execute(query));
    assertThat(table.lines().count()).isGreaterThan(1);
    return table.lines().skip(1).map(line -> line.replace(" ", "")).toList().toString();
  }
}
