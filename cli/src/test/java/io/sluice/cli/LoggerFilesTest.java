package io.sluice.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports files in the styles of data loggers. Each has 21.5 at 08:00 UTC and 22.5 at 08:01. */
class LoggerFilesTest extends ImportFixture {
  private static final long EIGHT = Instant.parse("2025-03-24T08:00:00Z").toEpochMilli();
  private static final Map<Long, Object> READINGS = Map.of(EIGHT, 21.5, EIGHT + 60_000, 22.5);
  private static final String ROWS = "2025-03-24 08:00,21.5\n2025-03-24 08:01,22.5\n";

  private static String sample(String name) throws IOException {
    try (InputStream in = LoggerFilesTest.class.getResourceAsStream("/loggers/" + name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static String[] into(String... options) {
    return Stream.concat(Stream.of("--into", "root.a.b"), Stream.of(options))
        .toArray(String[]::new);
  }

  private void assertImports(String csv, String... options) throws Exception {
    assertThat(run(csv, into(options))).as(console.err()).isZero();
    assertThat(server.points()).as(console.out()).isEqualTo(Map.of("root.a.b.level", READINGS));
  }

  private void assertRefuses(String csv, String advice) throws Exception {
    assertThat(run(csv, into())).as(console.out()).isEqualTo(1);
    assertThat(console.err()).contains(advice);
    assertThat(server.points()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          campbell.csv     | level                     | 3 | Skipped lines 3 to 4 below the header
          hobo.csv         | `Temp, °F (LGR S/N: 77)`  | 3 | time zone 'GMT-05:00'
          testo.csv        | `Kanal 1[°C]`             | 3 | The header is line 6
          lascar.csv       | `Celsius(°C)`             | 4 | Most lines end after column Humidity
          labview.lvm      | Voltage                   | 1 | counted from 2025-03-24T08:00:00.000Z
          graphtec.csv     | CH1                       | 5 | Missing readings, such as NAN or ---: 2
          picolog.csv      | `Channel 1 Ave. (C)`      | 2 | Imported 4 values
          davis.txt        | `Temp Out`                | 4 | The header is line 2
          weather.csv      | Temperature               | 2 | time zone 'Europe/Berlin'
          spreadsheet.csv  | Niveau                    | 2 | a spreadsheet's days
          """)
  void readsTheExportsOfLoggers(String file, String series, int seriesCount, String report)
      throws Exception {
    assertThat(run(sample(file), into())).as(console.err()).isZero();

    assertThat(server.points()).containsEntry("root.a.b." + series, READINGS).hasSize(seriesCount);
    assertThat(console.out()).contains(report);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "site, upper weir\nfirmware, 3.1\nunit, cm\ntime,level\n",
        "site,weir\nwhen,level\n",
        "when,level\n,cm\n",
        "time,level\nSensor,radar\nSerial no.,1234\n",
        "site,weir\nwhen,level\nUTC,[cm]\n",
        "Start,2025-03-24 08:00\nEnd,2025-03-24 08:01\nLogged at,level\n",
        "2025-03-24,Weir station\n4711,3\ntime,level\n",
        "Time,UTC\nwhen,level\n",
        "# a, b, c\n\n#\nTIMESTAMP,level\nTS,furlongs\n",
        "TOA5,Weir,CR300,a,b,c,d,Minute\nTIMESTAMP,level\nTS,cm\n,Avg\n",
      })
  void findsTheHeaderAmongNotesAndUnits(String head) throws Exception {
    assertImports(head + ROWS);
    assertThat(console.out()).contains("Skipped line");
  }

  @Test
  void namesCanLookLikeUnitsOrTimes() throws Exception {
    assertThat(run("TIMESTAMP,RH\nTS,%\n,Avg\n" + ROWS, into())).isZero();
    assertThat(run("when,t\n1742803200,21.5\n1742803260,22.5\n", into())).isZero();
    assertThat(server.points()).isEqualTo(Map.of("root.a.b.RH", READINGS, "root.a.b.t", READINGS));
  }

  @Test
  void rowNumbersAreNoTimes() throws Exception {
    assertRefuses("Index,level\n1,21.5\n2,22.5\n", "--time-column");
  }

  @Test
  void notesCanOutnumberTheRows() throws Exception {
    assertImports("setting,1,2\n".repeat(10) + "gain,5\n".repeat(70) + "time,level\n" + ROWS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#,time,level\n1,2025-03-24 08:00,21.5\n2,2025-03-24 08:01,22.5",
        ",time,level\n0,2025-03-24 08:00,21.5\n1,2025-03-24 08:01,22.5",
        "#,logged,level\n1,1742803200,21.5\n2,1742803260,22.5",
        "#,MESS_DATUM,level\n1,202503240800,21.5\n2,202503240801,22.5\n2 rows exported",
        "Date,Time,level\n45740,08:00,21.5\n45740,08:01,22.5",
        "Date;Time;level\n45740;0,333333;21,5\n45740;0,334028;22,5",
        "Date,Time,level\n20250324,080000,21.5\n20250324,080100,22.5",
        "Time (UTC+1),level\n2025-03-24 09:00,21.5\n2025-03-24 09:01,22.5",
        "Zeit [MESZ],level\n2025-03-24 10:00,21.5\n2025-03-24 10:01,22.5",
        "time,level\nUTC+05:30,cm\n2025-03-24 13:30,21.5\n2025-03-24 13:31,22.5",
        "# Time zone: -0800\ntime,level\n2025-03-24 00:00,21.5\n2025-03-24 00:01,22.5",
        "Time (CST),level\n2025-03-24T08:00Z,21.5\n2025-03-24T08:01Z,22.5",
      })
  void findsTheTimesAndTheirZone(String csv) throws Exception {
    assertImports(csv);
  }

  @Test
  void anAmbiguousZoneMustBeChosen() throws Exception {
    String csv = "Time (CST),level\n" + ROWS;
    assertRefuses(csv, "'CST', which is ambiguous");
    assertImports(csv, "--zone", "Z");
  }

  @Test
  void theSuggestedPatternSettlesTheOrderOfDayAndMonth() throws Exception {
    String rows = ",v\n03/04/25 08:00:00 AM,1\n";
    long april = Instant.parse("2025-04-03T08:00:00Z").toEpochMilli();
    assertRefuses("time" + rows, "--time-format dd/MM/yyyy");

    assertThat(run("time" + rows, into("--time-format", "dd/MM/yyyy"))).isZero();
    assertThat(run("Date (dd/mm/yy)" + rows, into())).isZero();
    assertThat(server.points()).isEqualTo(Map.of("root.a.b.v", Map.of(april, 1L)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Time (s),level\n0,21.5\n60,22.5",
        "Elapsed,level\n(min),(V)\n0.0,21.5\n1.0,22.5",
        ",level\n00:00:00,21.5\n00:01:00,22.5"
      })
  void elapsedTimesNeedTheirStart(String csv) throws Exception {
    assertRefuses(csv, "--start");
    assertImports(csv, "--start", "2025-03-24 08:00");
  }

  @Test
  void millisecondsCanHaveTheirOwnColumn() throws Exception {
    assertThat(run("time,ms,v\n2025-03-24 08:00:00,0,1\n2025-03-24 08:00:00,50,2\n", into()))
        .isZero();
    assertThat(server.points()).isEqualTo(Map.of("root.a.b.v", Map.of(EIGHT, 1L, EIGHT + 50, 2L)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"NAN\"", "nan", "-INF", "---", "#N/A", "NULL", "+++++++"})
  void aColumnWithoutReadingsCreatesNoSeries(String placeholder) throws Exception {
    assertImports("time,level,unplugged\n" + ROWS.replace("\n", "," + placeholder + "\n"));
    assertThat(console.out()).contains("Missing readings").contains("2 in column unplugged");
  }

  @Test
  void skipsTrailersCommentsAndRepeatedHeaders() throws Exception {
    String head = "time,level\n,cm\n";
    String rows = ROWS.replaceFirst("\n", "\n# restart\n" + head);

    assertImports(head + rows + "Average,22.0\nChecked by,Kim\nEnd of file\n");
    assertThat(console.out())
        .contains("repeated header lines: 3, the first in line 4.")
        .contains("Skipped lines 8 to 10 below the data, starting with 'Average'.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2025-03-2", "never,23.5", ",23.5", "#####,23.5", "Total,44\n1,oops"})
  void aDamagedLastLineIsAnError(String line) throws Exception {
    assertThat(run("time,level\n" + ROWS + line, into())).isEqualTo(1);
    assertThat(console.err()).startsWith("data.csv:4: ");
  }

  @Test
  void aSecondTableIsNotReadWithTheColumnsOfTheFirst() throws Exception {
    assertRefuses(
        "time,level\n" + ROWS + "time,flow\n2025-03-24 08:02,7\n", "line 4 is the header");
  }

  @Test
  void aHeaderInWindowsEncodingIsRead() throws Exception {
    byte[] csv = sample("testo.csv").getBytes(Charset.forName("windows-1252"));

    assertThat(run(csv, into())).as(console.err()).isZero();
    assertThat(server.points()).containsEntry("root.a.b.`Kanal 1[°C]`", READINGS);
    assertThat(console.out()).contains("read as windows-1252");
  }

  @Test
  void theHeaderLineCanBeGiven() throws Exception {
    assertImports("note\n".repeat(500) + "at,level\ntime,depth\n" + ROWS, "--header-line", "501");

    assertThat(run("at,level\n\n" + ROWS, into("--header-line", "2"))).isEqualTo(1);
    assertThat(console.err()).contains("--header-line 2: that line is empty");
  }

  @Test
  void readsStandardInput() {
    String port = String.valueOf(server.port());
    console.in("time,level\n" + ROWS);

    assertThat(console.run("import", "-", "--into", "root.a.b", "-p", port)).isZero();
    assertThat(server.points()).isEqualTo(Map.of("root.a.b.level", READINGS));
  }

  @Test
  void aDryRunShowsTheRowsAndWritesNothing() throws Exception {
    assertThat(run("time,level\n" + ROWS + "never,1\n", into("--dry-run"))).isEqualTo(1);

    assertThat(server.points()).isEmpty();
    assertThat(console.err()).startsWith("data.csv:4: not a time");
    assertThat(console.out().lines())
        .containsAll(
            List.of(
                "|Line|                    Time|root.a.b.level(DOUBLE)|",
                "|   3|2025-03-24T08:01:00.000Z|                  22.5|"))
        .anyMatch(line -> line.startsWith("Dry run, nothing was written. Found 2 values"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sep=,\n,INV 1\n,A100\n,level\n,Analog\nDD.MM.YYYY hh:mm,[cm]\n24.03.2025 08:00,21.5\n24.03.2025 08:01,22.5",
        "Date,Time,1\n,,level\n,,COM1\n,,DT100\n,,REAL\n,,S32\n,,cm\n2025/03/24,08:00,21.5\n2025/03/24,08:01,22.5"
      })
  void findsTheNamesInAStackOfHeaderLines(String csv) throws Exception {
    assertImports(csv);
    assertThat(console.out()).contains("The header is line");
  }

  @Test
  void aLineWithTextsIsNotAHeaderIfItHasADate() throws Exception {
    assertThat(run("2025-03-24T08:00:00Z,main,21.5\n2025-03-24T08:01:00Z,main,22.5\n", into()))
        .isZero();

    assertThat(server.points()).containsEntry("root.a.b.value2", READINGS);
    assertThat(console.out())
        .contains("Found no header", "New series: DOUBLE for value2; TEXT for value1.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Date,Time,Millitm,level\n03/24/2025,08:00:00,55,21.5",
        ";Date,Time,level,Millitm\n03/24/2025,8:00:00 AM,21.5,055",
        "time,msec,level\n2025-03-24T09:00:00+01:00,55,21.5",
        "Year,Month,Day,Hour,Minute,Second,Millisecond,level\n2025,3,24,8,0,0,55,21.5"
      })
  void millisecondsCanHaveAColumnOfTheirOwn(String csv) throws Exception {
    assertThat(run(csv, into())).as(console.err()).isZero();

    assertThat(server.points()).isEqualTo(Map.of("root.a.b.level", Map.of(EIGHT + 55, 21.5)));
    assertThat(console.out()).contains("The time is read from");
  }

  @Test
  void aLineOfTypesIsNotTheHeader() throws Exception {
    assertThat(
            run(
                "DATETIME[YYYY/MM/DD hh:mm],FLOAT[DEC.2],BIT[1;0]\nTIME,level,M0\n2025/03/24 08:00,21.5,1\n2025/03/24 08:01,22.5,0",
                into()))
        .isZero();
    assertThat(server.points()).containsEntry("root.a.b.level", READINGS);
  }

  @Test
  void aFirstLineWithADamagedTimeIsReportedAndNotTakenForTheHeader() throws Exception {
    assertThat(
            run(
                "2025-03-24 07:5,P1,START\n2025-03-24 08:00,P1,RUN\n2025-03-24 08:01,P2,STOP",
                into()))
        .isEqualTo(1);
    assertThat(server.points()).containsOnlyKeys("root.a.b.value1", "root.a.b.value2");
  }

  @Test
  void curvesWithTimesOfTheirOwnAreNotGivenOneTime() throws Exception {
    assertRefuses(
        "Level Time,Level ValueY,Flow Time,Flow ValueY\n2025-03-24 08:00,21.5,2025-03-24 09:00,3",
        "--time-column");
  }

  @Test
  void anArchiveNamesItsSeriesInVarName() throws Exception {
    assertImports(
        "VarName,TimeString,VarValue\nlevel,2025-03-24 08:00,21.5\nlevel,2025-03-24 08:01,22.5");
  }
}
