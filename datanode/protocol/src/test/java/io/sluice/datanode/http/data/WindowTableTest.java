package io.sluice.datanode.http.data;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.http.HttpOptions;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowTableTest extends LinkFixture {
  private static final String ALL =
      "avg,min_value,max_value,sum,count,first_value,last_value,time_weighted_avg,counter_increase";
  private static final String MORNING = "&from=2026-03-02T08:00&to=2026-03-02T10:00&every=1h";

  private void insert(String site, String type, String first, String second, String third)
      throws StatusException {
    run(
        "CREATE TIMESERIES root.%s.d.s WITH DATATYPE=%s".formatted(site, type),
        """
        INSERT INTO root.%s.d(time, s)
        VALUES (2026-03-02T08:00:00, %s), (2026-03-02T08:15:00, %s), (2026-03-02T08:30:00, %s)"""
            .formatted(site, first, second, third));
  }

  private void insertSitesOfFourTypes() throws StatusException {
    insert("a", "INT32", "1", "5", "6");
    insert("b", "BOOLEAN", "false", "true", "false");
    insert("c", "TEXT", "'x'", "'y'", "'z'");
    insert("f", "FLOAT", "0.5", "0.5", "0.5");
  }

  @Test
  void eachSiteMayHaveItsOwnTypeAndAnEmptyWindowKeepsItsRow() throws Exception {
    insertSitesOfFourTypes();

    assertThat(lines("windows.csv?series=root.*.d.s&functions=" + ALL + MORNING))
        .containsExactly(
            "time,utc_offset,series,site,device,measurement," + ALL,
            "2026-03-02 08:00:00.000,0,root.a.d.s,a,d,s,4.0,1.0,6.0,12.0,3,1.0,6.0,4.25,5.0",
            "2026-03-02 09:00:00.000,0,root.a.d.s,a,d,s,,,,,0,,,,",
            "2026-03-02 08:00:00.000,0,root.b.d.s,b,d,s,0.3333333333333333,0.0,1.0,1.0,3,0.0,0.0,0.25,1.0",
            "2026-03-02 09:00:00.000,0,root.b.d.s,b,d,s,,,,,0,,,0.0,",
            "2026-03-02 08:00:00.000,0,root.c.d.s,c,d,s,,,,,3,\"x\",\"z\",,",
            "2026-03-02 09:00:00.000,0,root.c.d.s,c,d,s,,,,,0,,,,",
            "2026-03-02 08:00:00.000,0,root.f.d.s,f,d,s,0.5,0.5,0.5,1.5,3,0.5,0.5,0.5,0.0",
            "2026-03-02 09:00:00.000,0,root.f.d.s,f,d,s,,,,,0,,,,");
    assertThat(refusal(400, "windows.csv?series=root.c.d.s&functions=count,max_value" + MORNING))
        .startsWith("max_value needs numbers");
  }

  @ParameterizedTest
  @CsvSource({
    "52000, 51999.5, 52007, '', 7.0",
    "52000, 0, 52007, '', 7.0",
    "52000, 3, 52007, '', 7.0",
    "52000, 0, 52007, &tolerance=0, 52007.0",
    "5, 4, 12, &tolerance=1.5, 7.0",
    "65530, 65535, 1, &wraps_at=65536, 7.0"
  })
  void aCounterHasTheRuleAndTheAttributesOfSql(
      String first, String second, String third, String parameters, String increase)
      throws Exception {
    insert("a", "DOUBLE", first, second, third);

    for (String hold : List.of("", "&hold=true", "&hold=false")) {
      assertThat(
              rows(
                  "windows.csv?series=root.**&functions=counter_increase"
                      + parameters
                      + hold
                      + MORNING))
          .first(InstanceOfAssertFactories.STRING)
          .endsWith("," + increase);
    }
  }

  @Test
  void heldValuesHaveTheirCoverage() throws Exception {
    insertSitesOfFourTypes();
    run("INSERT INTO root.a(time, @online) VALUES (2026-03-02T09:15:00, false)");
    String functions = ALL.replace("sum,", "") + ",coverage";

    assertThat(
            columns(
                "windows.csv?series=root.a.**&series=root.b.**&series=root.c.**&hold=true&functions="
                    + functions
                    + MORNING,
                functions.split(",")))
        .containsExactly(
            "4.5|1.0|6.0|3|1.0|6.0|4.5|5.0|1.0",
            "6.0|6.0|6.0|0|6.0|6.0|6.0|0.0|0.25",
            "0.25|0.0|1.0|3|0.0|0.0|0.25|1.0|1.0",
            "0.0|0.0|0.0|0|0.0|0.0|0.0|0.0|1.0",
            "|||3|\"x\"|\"z\"|||1.0",
            "|||0|\"z\"|\"z\"|||1.0");
    assertThat(
            columns(
                "windows.csv?series=root.f.d.s&hold=15m&functions=avg,coverage" + MORNING,
                "avg",
                "coverage"))
        .containsExactly("0.5|0.75", "|0.0");
  }

  @Test
  void theWideLayoutHasAColumnForEachSeries() throws Exception {
    insertSitesOfFourTypes();
    String wide = "windows.csv?layout=wide&series=root.a.d.s&series=root.c.d.s" + MORNING;

    assertThat(lines(wide))
        .containsExactly(
            "time,utc_offset,root.a.d.s,root.c.d.s",
            "2026-03-02 08:00:00.000,0,4.0,",
            "2026-03-02 09:00:00.000,0,,");
    assertThat(lines(wide + "&functions=max_value,count&decimal=comma"))
        .startsWith(
            "time;utc_offset;max_value(root.a.d.s);count(root.a.d.s);max_value(root.c.d.s);count(root.c.d.s)",
            "2026-03-02 08:00:00,000;0;6,0;3;;3");
  }

  @Test
  void everySeriesKeepsItsValuesAcrossBatchesAndBlocks() throws Exception {
    List<Integer> numbers = IntStream.range(1_000, 1_520).boxed().toList();
    run(
        "INSERT INTO root.a.d(time, %s) VALUES (0, %s), (1099, %2$s)"
            .formatted(
                numbers.stream().map(i -> "s" + i).collect(joining(",")),
                numbers.stream().map(String::valueOf).collect(joining(","))));
    String range = "&from=1970-01-01&to=1970-01-01T00:00:01.100";
    List<String> expected = new ArrayList<>();
    for (int number : numbers) {
      expected.add("s%d|%1$d.0".formatted(number));
    }

    assertThat(columns("latest.csv?series=root.**", "measurement", "value")).isEqualTo(expected);
    assertThat(columns("readings.csv?series=root.**" + range, "measurement", "value"))
        .isEqualTo(expected.stream().flatMap(row -> Stream.of(row, row)).toList());
    assertThat(columns("windows.csv?series=root.**&every=1h" + range, "measurement", "avg"))
        .isEqualTo(expected);
    String wide = "windows.csv?series=root.**&layout=wide&every=1s&functions=time_weighted_avg";
    String values = numbers.stream().map(number -> number + ".0").collect(joining(","));
    assertThat(rows(wide + "&method=step" + range))
        .containsExactly(
            "1970-01-01 00:00:00.000,0," + values, "1970-01-01 00:00:01.000,0," + values);
    assertThat(rows("windows.csv?series=root.a.d.s100*&every=1ms" + range))
        .hasSize(11_000)
        .isSortedAccordingTo(Comparator.comparing(row -> row.substring(26, 40)))
        .filteredOn(row -> !row.endsWith(","))
        .hasSize(20)
        .endsWith("1970-01-01 00:00:01.099,0,root.a.d.s1009,a,d,s1009,1009.0");
  }

  @Test
  void aMeanOmitsNan() throws Exception {
    insert("a", "DOUBLE", "1", "NaN", "4");
    insert("b", "FLOAT", "NaN", "NaN", "NaN");
    String link = "windows.csv?series=root.*.d.s" + MORNING;
    assertThat(columns(link, "avg")).containsExactly("2.5", "", "", "");

    cluster.features = new ClusterFeatures(6, List.of());
    assertThat(columns(link + "&hold=false", "avg")).containsExactly("2.5", "", "", "");
  }

  @Test
  void resultsThatAreNotFiniteAreSpelledOut() throws Exception {
    insert("a", "DOUBLE", "'-Infinity'", "'Infinity'", "1");

    assertThat(
            rows("windows.csv?series=root.**&functions=avg,min_value&spreadsheet=true" + MORNING))
        .first(InstanceOfAssertFactories.STRING)
        .endsWith(",NaN,'-Infinity");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          from=-2h&every=1h                            | 2026-03-02 08:00 | 3
          from=-2h&every=1h&zone=Asia/Kolkata          | 2026-03-02 13:30 | 3
          from=-2h&every=hour&zone=Asia/Kolkata        | 2026-03-02 13:00 | 3
          from=today&every=8h&zone=Asia/Kolkata        | 2026-03-02 00:00 | 2
          from=2026-03-01T06:00&every=8h               | 2026-03-01 06:00 | 4
          from=-1d&to=today&every=day&zone=Asia/Tokyo  | 2026-03-01 00:00 | 1
          from=-1d&every=22:00,6:00&zone=Europe/Berlin | 2026-03-01 06:00 | 3
          from=-7d&every=week                          | 2026-02-23 00:00 | 2
          from=-1y&every=month&zone=America/New_York   | 2025-03-01 00:00 | 13
          """)
  void aRefreshHasTheSameWindows(String parameters, String first, int count) throws Exception {
    run("INSERT INTO root.a.d(time, s) VALUES (1, 1)");
    String link = "windows.csv?series=root.**&" + parameters;
    List<String> times = columns(link, "time");
    now = now.plusSeconds(61);

    assertThat(times).hasSize(count).startsWith(first + ":00.000").isEqualTo(columns(link, "time"));
  }

  @Test
  void theFirstWindowOfARelativeRangeIsWhole() throws Exception {
    run("INSERT INTO root.a.d(time, s) VALUES (2026-03-01T00:30:00, 1), (2026-03-02T08:10:00, 1)");
    String link = "windows.csv?series=root.**&functions=count";

    assertThat(columns(link + "&from=-1d&every=day", "count")).containsExactly("1", "1");
    assertThat(columns(link + "&from=-2h&every=1h", "count")).containsExactly("1", "0", "0");
    now = Instant.parse("2026-03-03T00:00:00Z");
    assertThat(lines(link + "&from=today&every=day")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"2026-03-30T00:15:00+02:00, 2026-03-29", "2026-10-25T23:30:00+01:00, 2026-10-24"})
  void yesterdayIsOneDayAroundAChangeOfTheClocks(OffsetDateTime time, String day) throws Exception {
    run("INSERT INTO root.a.d(time, s) VALUES (1, 1)");
    now = time.toInstant();

    assertThat(
            columns(
                "windows.csv?series=root.**&from=-1d&to=today&every=day&zone=Europe/Berlin",
                "time"))
        .containsExactly(day + " 00:00:00.000");
  }

  @Test
  void windowsCanSpanMoreNanosecondsThanALongHas() throws Exception {
    cluster.timestampPrecision = "ns";
    run("INSERT INTO root.a.d(time, s) VALUES (2023-06-01, 1)");

    assertThat(columns("windows.csv?series=root.**&from=1700-01-01&every=36525d", "time", "avg"))
        .hasSize(4)
        .endsWith("2000-01-04 00:00:00.000000000|1.0");
  }

  @Test
  void windowsFollowBothChangesOfTheClocks() throws Exception {
    run("INSERT INTO root.a.d(time, s) VALUES (2026-10-25T00:30:00, 1), (2026-10-25T01:30:00, 2)");
    String link = "windows.csv?series=root.**&zone=Europe/Berlin";

    assertThat(
            columns(
                link + "&every=1h&from=2026-03-29T01:00&to=2026-03-29T04:00", "time", "utc_offset"))
        .containsExactly("2026-03-29 01:00:00.000|60", "2026-03-29 03:00:00.000|120");
    assertThat(
            columns(
                link + "&every=1h&from=2026-10-25T02:00&to=2026-10-25T03:00",
                "time",
                "utc_offset",
                "avg"))
        .containsExactly("2026-10-25 02:00:00.000|120|1.0", "2026-10-25 02:00:00.000|60|2.0");
    assertThat(
            columns(link + "&every=day&from=2026-10-25&to=2026-10-27", "time", "utc_offset", "avg"))
        .containsExactly("2026-10-25 00:00:00.000|120|1.5", "2026-10-26 00:00:00.000|60|");
    assertThat(
            columns(
                link + "&every=06:00,14:00,22:00&from=2026-10-24T22:00&to=2026-10-25T14:00",
                "time",
                "avg"))
        .containsExactly("2026-10-24 22:00:00.000|1.5", "2026-10-25 06:00:00.000|");
  }

  @Test
  void automaticHoldingKeepsASetpointAndLeavesTheGapOfASensorEmpty() throws Exception {
    insert("a", "INT32", "1", "5", "6");
    run("ALTER TIMESERIES root.a.d.s SET SAMPLING ON CHANGE");
    for (int minute = 0; minute < 60; minute++) {
      String time = "2026-03-02T08:%02d:30".formatted(minute);
      run(
          "INSERT INTO root.b.d(time, s) VALUES (%s, %d)".formatted(time, minute),
          "INSERT INTO root.c.d(time, s, s@quality) VALUES (%s, %s)"
              .formatted(time, minute == 59 ? "999, 0" : "7, 192"));
    }

    assertThat(rows("windows.csv?series=root.*.d.s&hold=auto&layout=wide" + MORNING))
        .containsExactly(
            "2026-03-02 08:00:00.000,0,4.5,29.5,7.0", "2026-03-02 09:00:00.000,0,6.0,,");
    assertThat(
            columns(
                "readings.csv?series=root.*.d.s&hold=auto&from=2026-03-02T09:00", "site", "value"))
        .containsExactly("a|6.0", "c|");
    assertThat(refusal(400, "windows.csv?series=root.**&hold=auto&functions=coverage" + MORNING))
        .contains("hold=true");
  }

  @Test
  void aWideTableOfAlternatingKindsOfSeriesTakesLittleMemory() throws Exception {
    options = new HttpOptions("127.0.0.1", 0, 100, 1 << 20, 1 << 20, 4 << 20, 60_000, 60_000);
    for (int site = 0; site < 20; site++) {
      insert("s" + site, "INT32", "1", "5", "6");
      run("ALTER TIMESERIES root.s" + site + ".d.s SET SAMPLING ON CHANGE");
      run(
          IntStream.range(0, 30)
              .mapToObj(time -> "(" + time + ", 1)")
              .collect(joining(",", "INSERT INTO root.s" + site + ".d(time, t) VALUES ", "")));
    }

    assertThat(
            rows(
                "windows.csv?series=root.**&hold=auto&layout=wide&from=2026-03-01&to=2026-03-02&every=1m"))
        .hasSize(1_440);
  }

  @Test
  void theDefaultFollowsTheStoredSampling() throws Exception {
    insert("a", "INT32", "1", "5", "6");
    String link = "windows.csv?series=root.a.d.s" + MORNING;
    assertThat(columns(link, "avg")).containsExactly("4.0", "");

    run("ALTER TIMESERIES root.*.d.* SET SAMPLING ON CHANGE");
    assertThat(columns(link + "&functions=avg,coverage", "avg", "coverage"))
        .containsExactly("4.5|1.0", "6.0|1.0");
    assertThat(columns(link + "&hold=false", "avg")).containsExactly("4.0", "");
    assertThat(columns(link + "&functions=count", "count")).containsExactly("3", "0");
    assertThat(columns(link + "&functions=sum,count&hold=false", "sum", "count"))
        .containsExactly("12.0|3", "|0");
    assertThat(refusal(400, link + "&functions=sum")).contains("root.a.d.s", "hold=false");
    assertThat(refusal(400, link + "&functions=avg,sum")).contains("root.a.d.s", "hold=false");

    run("ALTER TIMESERIES root.a.d.s SET SAMPLING AUTO");
    assertThat(columns(link, "avg")).containsExactly("4.0", "");
  }

  @Test
  void aSeriesWithGapSeriesIsHeldByDefault() throws Exception {
    insert("a", "INT32", "1", "5", "6");
    run(
        "INSERT INTO root.a.d(time, s@quality) VALUES (1, 192)",
        "INSERT INTO root.a(time, @online) VALUES (1, true)");
    assertThat(columns("windows.csv?series=root.a.d.s" + MORNING, "avg"))
        .containsExactly("4.5", "6.0");
  }

  @Test
  void aClockThatIsAheadGivesAWindowTheSameValueInEveryRange() throws Exception {
    run(
        "INSERT INTO root.a.d(time, s) VALUES (2026-03-02T10:00:00, 7), (2026-03-02T15:00:00, 9)",
        "ALTER TIMESERIES root.a.d.s SET SAMPLING ON CHANGE");
    String link = "windows.csv?series=root.a.d.s&every=1h&from=2026-03-02T12:00&to=2026-03-02T";
    assertThat(columns(link + "13:00", "avg")).containsExactly("7.0");
    assertThat(columns(link + "16:00", "avg")).startsWith("7.0");
  }

  @Test
  void moreThanAThousandSeriesCanBeHeld() throws Exception {
    List<String> names = IntStream.range(0, 1_100).mapToObj(i -> "s" + i).toList();
    run(
        "INSERT INTO root.a.d(time, %s) VALUES (1%s)"
            .formatted(String.join(",", names), ",7".repeat(names.size())),
        "ALTER TIMESERIES root.a.** SET SAMPLING ON CHANGE");
    assertThat(columns("windows.csv?series=root.a.**" + MORNING, "avg"))
        .hasSize(2 * names.size())
        .containsOnly("7.0");
  }

  @Test
  void aTableCanSayWhichSeriesAreHeld() throws Exception {
    insert("a", "INT32", "1", "5", "6");
    insert("b", "INT32", "1", "5", "6");
    run("ALTER TIMESERIES root.b.d.s SET SAMPLING ON CHANGE");
    String link = "windows.csv?series=root.*.d.s&mark_held=true" + MORNING;

    assertThat(columns(link, "avg", "held"))
        .containsExactly("4.0|false", "|false", "4.5|true", "6.0|true");
    assertThat(lines(link + "&layout=wide").get(0))
        .isEqualTo("time,utc_offset,root.a.d.s,root.b.d.s (held)");
  }
}
