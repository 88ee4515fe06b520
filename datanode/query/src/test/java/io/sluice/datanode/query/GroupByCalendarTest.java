package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.StatementResult;
import io.sluice.storage.read.RowBlocks;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares calendar windows with a model that groups points by their local date. */
class GroupByCalendarTest {
  private static final LocalDate FIRST = LocalDate.of(2024, 2, 20);
  private static final int DAYS = 280;

  private final QueriedCluster cluster = new QueriedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "America/Santiago", "Australia/Lord_Howe", "+05:45"})
  void pointsAreGroupedByTheirLocalDate(ZoneId zone) throws Exception {
    cluster.zone = ZoneId.of("Asia/Tokyo");
    Random random = new Random(zone.getId().hashCode());
    TreeSet<Long> times = new TreeSet<>();
    for (int i = 0; i < 2_000; i++) {
      long midnightMs = midnight(FIRST.plusDays(random.nextInt(DAYS)), zone);
      times.add(
          midnightMs
              + TimeUnit.MINUTES.toMillis(30L * random.nextInt(-2, 3))
              + random.nextInt(-1, 2));
    }
    StringJoiner rows = new StringJoiner(",", "insert into root.c.d(time,s) values", "");
    times.forEach(time -> rows.add("(" + time + ",1)"));
    cluster.execute(rows.toString());
    // Both ends cut a window between two of its points.
    long fromMs = midnight(FIRST.plusDays(3), zone) + 1_234;
    long toMs = midnight(FIRST.plusDays(DAYS - 3), zone) + 1_234;
    for (String unit : List.of("day", "week", "month")) {
      for (boolean endsIncluded : List.of(false, true)) {
        int shift = endsIncluded ? 1 : 0;
        TreeMap<Long, Long> expected = new TreeMap<>();
        for (long timeMs = fromMs; timeMs < toMs; timeMs += TimeUnit.MINUTES.toMillis(10)) {
          expected.put(label(timeMs, unit, zone, shift), 0L);
        }
        expected.put(label(toMs, unit, zone, shift), 0L);
        times
            .subSet(fromMs, toMs)
            .forEach(time -> expected.merge(label(time - shift, unit, zone, shift), 1L, Long::sum));
        String range = (endsIncluded ? "(%d,%d]" : "[%d,%d)").formatted(fromMs, toMs);
        // Regions summarize a series, whereas an expression is computed from the points.
        for (String value : List.of("s", "s+0")) {
          String sql =
              "select count(%s) from root.c.d group by (%s, %s, '%s')"
                  .formatted(value, range, unit, zone);
          assertThat(counts(sql)).as(sql).containsExactlyEntriesOf(expected);
          assertThat(counts(sql + " order by time desc"))
              .as(sql)
              .containsExactlyEntriesOf(expected.descendingMap());
        }
      }
    }
  }

  @Test
  void regionsSummarizeDaysWhereverTheRangeStarts() throws Exception {
    cluster.execute("insert into root.c.d(time,s) values(2026-03-29T12:00:00,1)");
    assertThat(
            cluster.values(
                "explain analyze select count(s) from root.c.d where time > 2026-03-01T01:02:03.456 and time < 2026-04-01T00:00:00 group by (day, 'Europe/Berlin')"))
        .contains("Scan statistics");
  }

  @Test
  void windowsReachTheEndOfTime() throws Exception {
    cluster.execute("insert into root.c.d(time,s) values(9223372036854775806,1)");
    cluster.check(
        "select count(s) from root.c.d group by ((9223372036854775800, 9223372036854775807], day, 'UTC')",
        "1");
    cluster.check(
        "select count(s) from root.c.d group by ([9223372036854775800, 9223372036854775807), day, 'UTC')",
        "1");
  }

  @Test
  void errorsNameTheCause() {
    String select = "select count(s) from root.c.d group by ";
    cluster.check(
        select + "([0,1), 1d, 'UTC')",
        "701: GROUP BY with a time zone requires HOUR, SHIFT, DAY, WEEK or MONTH instead of 1d");
    cluster.check(select + "([0,1), day, 'Berlin')", "701: Unknown time zone Berlin.");
    cluster.check(select + "(day, 'UTC')", "701: The query time range should be specified");
  }

  /** The start of a time's window, or of a later window. */
  private static long label(long timeMs, String unit, ZoneId zone, int later) {
    LocalDate day = Instant.ofEpochMilli(timeMs).atZone(zone).toLocalDate();
    return midnight(
        switch (unit) {
          case "day" -> day.plusDays(later);
          case "week" -> day.with(DayOfWeek.MONDAY).plusWeeks(later);
          default -> day.withDayOfMonth(1).plusMonths(later);
        },
        zone);
  }

  private static long midnight(LocalDate day, ZoneId zone) {
    return day.atStartOfDay(zone).toInstant().toEpochMilli();
  }

  private Map<Long, Long> counts(String sql) throws StatusException {
    Map<Long, Long> counts = new LinkedHashMap<>();
    try (RowBlocks blocks = ((StatementResult.Rows) cluster.execute(sql)).blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          assertThat(counts.put(block.getTimeByIndex(row), block.getColumn(0).getLong(row)))
              .isNull();
        }
      }
    }
    return counts;
  }
}
