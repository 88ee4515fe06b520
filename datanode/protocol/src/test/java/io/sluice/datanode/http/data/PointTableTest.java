package io.sluice.datanode.http.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PointTableTest extends LinkFixture {
  private static final String HEADER = "time,utc_offset,series,site,device,measurement,value,text";
  private static final String SINCE = "&from=1970-01-01";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          BOOLEAN   | true                 | 1.0,
          BOOLEAN   | false                | 0.0,
          INT32     | -7                   | -7.0,
          INT64     | 9007199254740993     | 9007199254740993.0,
          FLOAT     | 21.1                 | 21.1,
          DOUBLE    | 1e21                 | 1.0E21,
          DOUBLE    | NaN                  | ,"NaN"
          FLOAT     | '-Infinity'          | ,"-Infinity"
          TEXT      | 'on, "off"'          | ,"on, ""off\"""
          TEXT      | ''                   | ,""
          STRING    | '007'                | ,"007"
          STRING    | 'a;b'                | ,"a;b"
          STRING    | 'null'               | ,"null"
          DATE      | '2026-03-01'         | ,"2026-03-01"
          TIMESTAMP | 2026-03-01T08:00:00Z | ,"2026-03-01T09:00:00.000+01:00"
          BLOB      | X'CAFE'              | ,"0xcafe"
          """)
  void readingsAndLatestValuesHaveTheSameCells(String type, String value, String cells)
      throws Exception {
    run(
        "CREATE TIMESERIES root.a.d.s WITH DATATYPE=" + type,
        "INSERT INTO root.a.d(time, s) VALUES (5, " + value + ")");
    String row = "1970-01-01 01:00:00.005,60,root.a.d.s,a,d,s," + cells;

    assertThat(lines("readings.csv?series=root.**&zone=Europe/Berlin" + SINCE))
        .containsExactly(HEADER, row);
    assertThat(lines("latest.csv?series=root.**&zone=Europe/Berlin")).containsExactly(HEADER, row);
  }

  @Test
  void rowsAreOrderedBySeriesAndEachSeriesAppearsOnce() throws Exception {
    run(
        "INSERT INTO root.b.z(time, s) VALUES (2, 2), (1, 1)",
        "INSERT INTO root.b.z.a(time, s) VALUES (4, 3)",
        "INSERT INTO root.a(time, s) VALUES (3, 'x')",
        "CREATE TIMESERIES root.a.d.empty WITH DATATYPE=INT32");
    String link = "?series=root.b.**&series=root.**&series=root.b.z.s";

    assertThat(columns("readings.csv" + link + SINCE, "series", "site", "device", "value", "text"))
        .containsExactly(
            "root.a.s|a|||\"x\"",
            "root.b.z.a.s|b|z.a|3.0|",
            "root.b.z.s|b|z|1.0|",
            "root.b.z.s|b|z|2.0|");
    assertThat(columns("latest.csv" + link, "series", "value"))
        .containsExactly("root.a.s|", "root.b.z.a.s|3.0", "root.b.z.s|2.0");
  }

  @Test
  void theRangeExcludesItsEndWhichIsNowByDefault() throws Exception {
    run(
        """
        INSERT INTO root.a.d(time, s) VALUES (2026-03-01T22:59:59.999, 1), (2026-03-01T23:00:00, 2),
          (2026-03-02T09:20:30, 3), (2026-03-02T10:20:30, 4)""");
    String readings = "readings.csv?series=root.a.d.s&from=";

    assertThat(columns(readings + "today&zone=Europe/Berlin", "value"))
        .containsExactly("2.0", "3.0");
    assertThat(columns(readings + "-1h", "value")).containsExactly("3.0");
    assertThat(columns(readings + "now-1d&to=-1h", "value")).containsExactly("1.0", "2.0");
    assertThat(columns(readings + "2026-03-02T00:00:00+01:00&to=2027-01-01", "value"))
        .containsExactly("2.0", "3.0", "4.0");
    assertThat(columns(readings + "2026-03-02+09:20&zone=+01:00", "time"))
        .containsExactly("2026-03-02 10:20:30.000");
    assertThat(lines(readings + "now")).containsExactly(HEADER);
    assertThat(columns("latest.csv?series=root.**", "value")).containsExactly("4.0");
    assertThat(columns("latest.csv?series=root.**&to=today", "value")).containsExactly("2.0");
    assertThat(lines("latest.csv?series=root.**&from=2026-03-03")).containsExactly(HEADER);
  }

  @ParameterizedTest
  @CsvSource({
    "ms, 1792890000123, 00.123",
    "us, 1792890000123456, 00.123456",
    "ns, 1792890000000000001, 00.000000001"
  })
  void timesHaveAllDigitsOfThePrecision(String precision, long time, String seconds)
      throws Exception {
    cluster.timestampPrecision = precision;
    run("INSERT INTO root.a.d(time, s) VALUES (%d, 1), (%d, 2)".formatted(time - 1, time));
    String from = "?series=root.**&to=2027-01-01&from=2026-10-25T01:00:" + seconds;

    assertThat(columns("readings.csv" + from, "time", "value"))
        .containsExactly("2026-10-25 01:00:" + seconds + "|2.0");
    assertThat(
            columns(
                "windows.csv"
                    + from
                    + "&every=100d&functions=count,time_weighted_avg&max_gap=1s&method=step",
                "time",
                "count",
                "time_weighted_avg"))
        .containsExactly("2026-10-25 01:00:" + seconds + "|1|2.0");
  }

  @Test
  void namesLoseTheirBackquotesAndStayText() throws Exception {
    run(
        "CREATE TIMESERIES root.`17`.`a,b`.`c``d`.`=1+1`(`@x y`) WITH DATATYPE=TEXT ATTRIBUTES(unit='-°C')",
        "INSERT INTO root.`17`.`a,b`.`c``d`(time, `=1+1`) VALUES (1, '=2+2')");
    String names = "\"root.`17`.`a,b`.`c``d`.`=1+1`\",\"17\",\"a,b.c`d\",";
    String plainNames = names.replace("\"17\"", "17") + "=1+1";

    assertThat(rows("latest.csv?series=root.`17`.**"))
        .containsExactly("1970-01-01 00:00:00.001,0," + plainNames + ",,\"=2+2\"");
    assertThat(rows("readings.csv?series=root.**&spreadsheet=true" + SINCE))
        .containsExactly("1970-01-01 00:00:00.001,0," + names + "\"'=1+1\",,\"'=2+2\"");
    run("INSERT INTO root.`17`.`a,b`.`c``d`(time, `=1+1`) VALUES (2, '\0=3')");
    assertThat(rows("latest.csv?series=root.**&spreadsheet=true").get(0)).endsWith(",\"'\0=3\"");
    assertThat(lines("series.csv?series=root.**&spreadsheet=true"))
        .containsExactly(
            "series,site,device,measurement,type,unit,alias",
            names + "\"'=1+1\",TEXT,\"'-°C\",\"'@x y\"");
  }

  @Test
  void aWildcardWithinANodeAlsoMatchesNamesInBackquotes() throws Exception {
    for (String device : List.of("pump1", "`pump 2`", "`pump.3`", "a_pump", "`a pump`")) {
      run(
          "CREATE TIMESERIES root.a.%s.`TI.PV`(heat) WITH DATATYPE=INT32".formatted(device),
          "CREATE TIMESERIES root.a.%s.`PV.TI` WITH DATATYPE=INT32".formatted(device));
    }

    assertThat(columns("series.csv?series=root.a.pump*.*PV", "device", "measurement"))
        .containsExactly("pump 2|TI.PV", "pump.3|TI.PV", "pump1|TI.PV");
    assertThat(columns("series.csv?series=root.**.a*p.heat", "device"))
        .containsExactly("a pump", "a_pump");
  }

  @Test
  void aNameThatSqlCannotExpressIsRead() throws Exception {
    post(
        "/rest/v2/insertRecords",
        """
        {"devices": ["root.a.d"], "timestamps": [1], "measurements_list": [["`x`) INTO (`y`"]],
         "data_types_list": [["INT32"]], "values_list": [[5]]}""");

    assertThat(columns("windows.csv?series=root.**&every=100000d" + SINCE, "series", "avg"))
        .containsExactly("root.a.d.`x`) INTO (`y`|5.0");
  }

  @Test
  void decimalCommasComeWithSemicolons() throws Exception {
    run("INSERT INTO root.a.d(time, n, t) VALUES (1, -1.5, '1.5')");

    assertThat(lines("latest.csv?series=root.**&decimal=comma"))
        .containsExactly(
            HEADER.replace(',', ';'),
            "1970-01-01 00:00:00,001;0;root.a.d.n;a;d;n;-1,5;",
            "1970-01-01 00:00:00,001;0;root.a.d.t;a;d;t;;\"1.5\"");
  }

  @Test
  void aWildcardSelectsTheRecordsOfGapsOnlyWithTheirSign() throws Exception {
    run(
        "CREATE TIMESERIES root.a.d.s(speed) WITH DATATYPE=INT32 TAGS(unit=x) ATTRIBUTES(rate=y)",
        "INSERT INTO root.a.d(time, s, s@quality, @online, flow@20C) VALUES (1, 1, 192, true, 1)");

    assertThat(columns("series.csv?series=root.**", "measurement", "unit"))
        .containsExactly("flow@20C|", "s|x");
    assertThat(columns("latest.csv?series=root.*.d.*@quality&series=root.a.d.speed", "series"))
        .containsExactly("root.a.d.s", "root.a.d.s@quality");
  }

  @Test
  void heldReadingsBeginAtTheStartAndMarkUnknownTime() throws Exception {
    run(
        "INSERT INTO root.a.d(time, s) VALUES (2026-03-01, 1), (2026-03-02T08:00:00, 2)",
        "INSERT INTO root.a(time, @online) VALUES (2026-03-02T02:00:00, false), (2026-03-02T03:00:00, true)");

    assertThat(columns("readings.csv?series=root.**&from=today&hold=true", "time", "value", "text"))
        .containsExactly(
            "2026-03-02 00:00:00.000|1.0|",
            "2026-03-02 02:00:00.000||",
            "2026-03-02 03:00:00.000|1.0|",
            "2026-03-02 08:00:00.000|2.0|");
  }

  @Test
  void automaticHoldingKeepsThePointsThatHaveOvertakenABacklog() throws Exception {
    run(
        "INSERT INTO root.plc.d(time, s) VALUES (1, 1), (30, 2), (40, 99)",
        "INSERT INTO root.plc(time, @sequence) VALUES (20, 1)");

    assertThat(columns("readings.csv?series=root.plc.d.s&from=1970-01-01&hold=auto", "value"))
        .containsExactly("", "1.0", "", "2.0", "99.0");
  }
}
