package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cli.dump.BadColumnsException;
import io.sluice.cli.dump.ExportLayout;
import io.sluice.cli.dump.ExportTarget;
import io.sluice.cli.dump.ParquetExport;
import io.sluice.cli.dump.ParquetTimes;
import io.sluice.cli.server.Answer;
import io.sluice.cli.server.FakeServer;
import io.sluice.cli.server.FakeTable;
import io.sluice.cli.server.ResultRows;
import io.sluice.cli.server.ServerConnection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code export --format parquet} with DuckDB as the reader. */
@Tag("queries")
class ParquetExportTest {
  @TempDir Path directory;
  private FakeServer server;
  private Path file;
  private final CapturedConsole console = new CapturedConsole();

  @BeforeEach
  void start() throws Exception {
    server = new FakeServer();
    file = directory.resolve("out.parquet");
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  @Test
  void keepsEveryTypeAndNull() throws SQLException {
    List<TSDataType> types =
        List.of(
            TSDataType.BOOLEAN,
            TSDataType.INT32,
            TSDataType.INT64,
            TSDataType.FLOAT,
            TSDataType.DOUBLE,
            TSDataType.TEXT,
            TSDataType.STRING,
            TSDataType.BLOB,
            TSDataType.TIMESTAMP,
            TSDataType.DATE);
    List<String> names = types.stream().map(type -> "root.a.`d 1`." + type).toList();
    List<FakeTable.Row> rows =
        List.of(
            new FakeTable.Row(
                -1,
                true,
                Integer.MIN_VALUE,
                Long.MAX_VALUE,
                1.1f,
                1.0 / 3,
                FakeServer.binary("温度😀"),
                FakeServer.binary(""),
                new Binary(new byte[] {0, -1}),
                1_648_987_697_127L,
                19_691_231),
            new FakeTable.Row(1, new Object[types.size()]));

    assertThat(export(new FakeTable(true, names, types, rows))).as(console.err()).isZero();

    assertThat(console.out()).contains("Exported 2 rows to " + file);
    assertThat(console.err()).isEmpty();
    assertThat(query("SELECT column_name FROM (DESCRIBE FROM f) OFFSET 1")).isEqualTo(names);
    assertThat(query("SELECT column_type FROM (DESCRIBE FROM f)"))
        .containsExactly(
            "TIMESTAMP WITH TIME ZONE",
            "BOOLEAN",
            "INTEGER",
            "BIGINT",
            "FLOAT",
            "DOUBLE",
            "VARCHAR",
            "VARCHAR",
            "BLOB",
            "TIMESTAMP WITH TIME ZONE",
            "DATE");
    assertThat(query("SELECT COLUMNS(*)::VARCHAR FROM f"))
        .containsExactly(
            "1969-12-31 23:59:59.999+00|true|-2147483648|9223372036854775807|1.1|0.3333333333333333|温度😀||\\x00\\xFF|2022-04-03 12:08:17.127+00|1969-12-31",
            "1970-01-01 00:00:00.001+00" + "|null".repeat(types.size()));
  }

  @ParameterizedTest
  @CsvSource({"ms,5000000000", "us,5000000", "ns,5000"})
  void timesHaveThePrecisionOfTheServer(String precision, String nanoseconds) throws SQLException {
    server.precision(precision);
    assertThat(export(table(TSDataType.INT32, List.of("s"), new FakeTable.Row(5_000, 1)))).isZero();
    assertThat(query("SELECT epoch_ns(Time) FROM f")).containsExactly(nanoseconds);
  }

  @ParameterizedTest
  @CsvSource({
    "integer, Time, 5100, ''",
    "us, epoch_ns(Time), 5000, 1 timestamps were rounded",
    "ns, epoch_ns(Time), 5100, Spark rejects"
  })
  void nanosecondsAreExactOrReported(String unit, String column, String expected, String warning)
      throws SQLException {
    server.precision("ns");
    assertThat(
            export(
                table(TSDataType.INT32, List.of("s"), new FakeTable.Row(5_100, 1)),
                "--time-unit",
                unit))
        .isZero();
    assertThat(query("SELECT " + column + " FROM f")).containsExactly(expected);
    assertThat(console.err()).contains(warning);
  }

  @Test
  void filtersFindValuesNextToNan() throws SQLException {
    assertThat(
            export(
                table(
                    TSDataType.DOUBLE,
                    List.of("s"),
                    new FakeTable.Row(1, Double.NaN),
                    new FakeTable.Row(2, 2.0),
                    new FakeTable.Row(3, Double.NEGATIVE_INFINITY))))
        .isZero();
    assertThat(query("SELECT s FROM f")).containsExactly("NaN", "2.0", "-Infinity");
    assertThat(query("SELECT s FROM f WHERE s < 3")).containsExactly("2.0", "-Infinity");
  }

  @Test
  void deviceLayoutHasOneRowForEachDeviceWithValues() throws SQLException {
    FakeTable result =
        table(
            TSDataType.INT32,
            List.of("root.a.d1.x", "root.a.d2.x", "root.a.d2.y"),
            new FakeTable.Row(1, 1, 2, 3),
            new FakeTable.Row(2, null, null, 4));
    assertThat(export(result, "--layout", "device")).isZero();
    assertThat(query("SELECT epoch_ms(Time), Device, x, y FROM f"))
        .containsExactly("1|root.a.d1|1|null", "1|root.a.d2|2|3", "2|root.a.d2|null|4");
  }

  @Test
  void writesResultsWithoutTimeOrRows() throws SQLException {
    assertThat(export(FakeTable.ofTexts(List.of("Database"), List.of(List.of("root.a"))))).isZero();
    assertThat(query("FROM f")).containsExactly("root.a");
    assertThat(export(table(TSDataType.INT32, List.of("s")))).isZero();
    assertThat(query("SELECT count(Time), count(s) FROM f")).containsExactly("0|0");
  }

  @Test
  void invalidTextIsReplacedWithAWarning() throws SQLException {
    assertThat(
            export(
                table(
                    TSDataType.TEXT,
                    List.of("s"),
                    new FakeTable.Row(1, new Binary(new byte[] {'a', -1})))))
        .isZero();
    assertThat(query("SELECT s FROM f")).containsExactly("a\ufffd");
    assertThat(console.err()).contains("not valid UTF-8: 1.");
  }

  @Test
  void duplicateNamesLeaveTheOldFile() throws IOException {
    Files.writeString(file, "old");
    assertThat(export(table(TSDataType.INT32, List.of("s", "s")))).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("two columns named s");
    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).hasSize(1);
  }

  @Test
  void rejectsOptionsOfOtherFormats() {
    assertThat(export(table(TSDataType.INT32, List.of("s")), "--spreadsheet")).isNotZero();
    assertThat(console.err()).contains("--spreadsheet requires --format csv");
    assertThat(console.run("export", "q", "--format", "parquet")).isNotZero();
    assertThat(console.err()).contains("--format parquet requires --to FILE.parquet");
  }

  @Test
  void rowGroupsAreWrittenWhileRowsArrive() throws Exception {
    List<Long> sizes = new ArrayList<>();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    export(
        randomNumbers(2, 30_000),
        1 << 20,
        ExportTarget.stream(bytes),
        rows -> sizes.add((long) bytes.size()));
    Files.write(file, bytes.toByteArray());

    assertThat(sizes).hasSize(30_000);
    assertThat(sizes.get(20_000)).isGreaterThan(bytes.size() / 3);
    assertThat(query("SELECT num_row_groups FROM parquet_file_metadata('" + file + "')"))
        .containsExactly("6");
    assertThat(query("SELECT s0, s1 FROM f"))
        .isEqualTo(
            randomNumbers(2, 30_000).rows().stream()
                .map(row -> row.values()[0] + "|" + row.values()[1])
                .toList());
  }

  @ParameterizedTest
  @CsvSource({"14,1,would have 15 columns", "13,11000,index of the file does not fit"})
  void failsBeforeTheHeapIsExhausted(int columns, int rows, String reason) {
    ExportTarget nowhere = ExportTarget.stream(OutputStream.nullOutputStream());
    assertThatThrownBy(() -> export(randomNumbers(columns, rows), 1 << 20, nowhere, count -> {}))
        .isInstanceOf(BadColumnsException.class)
        .hasMessageContaining(reason);
  }

  private static FakeTable table(TSDataType type, List<String> names, FakeTable.Row... rows) {
    return new FakeTable(true, names, Collections.nCopies(names.size(), type), List.of(rows));
  }

  private static FakeTable randomNumbers(int columns, int rows) {
    Random random = new Random(1);
    return table(
        TSDataType.INT64,
        IntStream.range(0, columns).mapToObj(i -> "s" + i).toList(),
        IntStream.range(0, rows)
            .mapToObj(time -> new FakeTable.Row(time, random.longs(columns).boxed().toArray()))
            .toArray(FakeTable.Row[]::new));
  }

  private int export(FakeTable result, String... options) {
    server.answer("q", result);
    List<String> arguments = new ArrayList<>(List.of("export", "q"));
    Collections.addAll(arguments, "-p", String.valueOf(server.port()), "--to", file.toString());
    Collections.addAll(arguments, options);
    return console.run(arguments.toArray(String[]::new));
  }

  private void export(FakeTable result, long heapBytes, ExportTarget target, LongConsumer progress)
      throws Exception {
    server.answer("q", result);
    try (ServerConnection connection = ServerConnection.open(server.address());
        ResultRows rows = ((Answer.Rows) connection.execute("q", ZoneOffset.UTC)).rows()) {
      new ParquetExport(
              ExportLayout.TIME,
              new ParquetTimes(connection.precision(), Optional.empty()),
              heapBytes)
          .run(rows, target, progress);
    }
  }

  /** The rows of a DuckDB query in which {@code f} is the file, with bars between the values. */
  private List<String> query(String sql) throws SQLException {
    try (Connection duckdb =
            DriverManager.getConnection("jdbc:duckdb:;autoinstall_known_extensions=false");
        Statement statement = duckdb.createStatement()) {
      statement.execute("SET TimeZone = 'UTC'");
      statement.execute("CREATE VIEW f AS FROM '" + file + "'");
      List<String> lines = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery(sql)) {
        while (rows.next()) {
          StringJoiner line = new StringJoiner("|");
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            line.add(rows.getString(i));
          }
          lines.add(line.toString());
        }
      }
      return lines;
    }
  }
}
