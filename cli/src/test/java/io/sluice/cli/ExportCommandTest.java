package io.sluice.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.server.FakeServer;
import io.sluice.cli.server.FakeTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("queries")
@Tag("essential")
class ExportCommandTest {
  private static final FakeTable EVERYTHING =
      new FakeTable(
          true,
          List.of(
              "root.a.d1.b",
              "root.a.d1.i",
              "root.a.d1.l",
              "root.a.d1.f",
              "root.a.d2.d",
              "root.a.d2.t",
              "root.a.d2.s",
              "root.a.`d 3`.`x.y`",
              "root.a.d2.ts",
              "root.a.d2.day"),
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
              TSDataType.DATE),
          List.of(
              new FakeTable.Row(
                  -1,
                  true,
                  1,
                  Long.MIN_VALUE,
                  1.1f,
                  0.1,
                  text("a,\"b\"\r\nc"),
                  text(""),
                  new Binary(new byte[] {0, -1}),
                  1_648_987_697_127L,
                  20_240_229),
              new FakeTable.Row(
                  1_648_987_697_127L,
                  null,
                  null,
                  null,
                  Float.NaN,
                  Double.NEGATIVE_INFINITY,
                  text(""),
                  text(" null "),
                  new Binary(new byte[0]),
                  null,
                  null),
              new FakeTable.Row(
                  Long.MAX_VALUE,
                  false,
                  -5,
                  7L,
                  Float.MIN_VALUE,
                  Double.MAX_VALUE,
                  null,
                  text("温度😀"),
                  null,
                  Long.MIN_VALUE,
                  19_700_101)));

  private static final FakeTable ONE =
      new FakeTable(
          true, List.of("root.a.b.s"), List.of(TSDataType.INT32), List.of(new FakeTable.Row(0, 5)));

  private static final String ONE_AS_TEXT = "Time,root.a.b.s(INT32)\n1970-01-01T00:00:00.000Z,5\n";

  @TempDir private Path folder;
  private FakeServer from;
  private FakeServer to;
  private Path file;
  private final CapturedConsole console = new CapturedConsole();

  private static Binary text(String text) {
    return FakeServer.binary(text);
  }

  @BeforeEach
  void start() throws Exception {
    from = new FakeServer();
    to = new FakeServer();
    file = folder.resolve("out.csv");
  }

  @AfterEach
  void stop() throws Exception {
    from.close();
    to.close();
  }

  private int export(String... arguments) {
    String[] all = new String[arguments.length + 5];
    all[0] = "export";
    all[1] = "-p";
    all[2] = String.valueOf(from.port());
    all[3] = "--to";
    all[4] = file.toString();
    System.arraycopy(arguments, 0, all, 5, arguments.length);
    return console.run(all);
  }

  @ParameterizedTest
  @CsvSource({
    "time,Z,ms",
    "time,Asia/Shanghai,us",
    "device,-03:30,ns",
    "device,Europe/Berlin,ms",
  })
  void anImportGivesBackEveryValueAndType(String layout, String zone, String precision) {
    from.precision(precision);
    to.precision(precision);
    from.answer("q", EVERYTHING);

    assertThat(export("q;", "--layout", layout, "--time-zone", zone)).isZero();
    assertThat(console.run("import", file.toString(), "-p", String.valueOf(to.port())))
        .as(console.err())
        .isZero();
    assertThat(console.err()).isEmpty();

    for (int column = 0; column < EVERYTHING.names().size(); column++) {
      String series = EVERYTHING.names().get(column);
      assertThat(to.types()).containsEntry(series, EVERYTHING.types().get(column));
      for (FakeTable.Row row : EVERYTHING.rows()) {
        assertThat(to.points().get(series).get(row.time()))
            .as("%s at %d", series, row.time())
            .isEqualTo(row.values()[column]);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a\\,b", "C:\\new", "\\", "\"\\\"", "=1+1", "-5", "+", "@x", "'=1", "\ufffd", "a\r\nb"
      })
  void anyTextComesBackAlsoAlone(String text) {
    from.answer(
        "q",
        new FakeTable(
            true,
            List.of("root.a.b.t"),
            List.of(TSDataType.TEXT),
            List.of(new FakeTable.Row(0, text(text)))));

    for (boolean guarded : new boolean[] {false, true}) {
      assertThat(guarded ? export("q", "--spreadsheet") : export("q")).isZero();
      assertThat(console.run("import", file.toString(), "-p", String.valueOf(to.port())))
          .as(console.err())
          .isZero();
      assertThat(to.points()).isEqualTo(Map.of("root.a.b.t", Map.of(0L, text(text))));
    }
  }

  @Test
  void aSpreadsheetTakesNoTextForAFormula() throws Exception {
    from.answer(
        "q",
        new FakeTable(
            true,
            List.of("root.a.b.t", "root.a.b.n"),
            List.of(TSDataType.TEXT, TSDataType.INT32),
            List.of(new FakeTable.Row(0, text("=1+1"), -5))));

    assertThat(export("q", "--spreadsheet", "--time-zone", "Z")).isZero();

    assertThat(file)
        .hasContent(
            "\ufeffTime,root.a.b.t(TEXT'),root.a.b.n(INT32)\n1970-01-01T00:00:00.000Z,'=1+1,-5\n");
  }

  @Test
  void aNegativeLastValueStaysANumber() throws Exception {
    from.answer(
        "q",
        new FakeTable(
            true,
            List.of("Timeseries", "Value", "DataType"),
            List.of(TSDataType.TEXT, TSDataType.TEXT, TSDataType.TEXT),
            List.of(
                new FakeTable.Row(0, text("n"), text("-18.25"), text("DOUBLE")),
                new FakeTable.Row(0, text("t"), text("-1"), text("TEXT")))));

    assertThat(export("q", "--spreadsheet")).isZero();

    assertThat(file).content().contains(",n,-18.25,DOUBLE", ",t,'-1,TEXT");
  }

  @Test
  void aNoteGoesToStandardError() throws Exception {
    from.answer("q", EVERYTHING);
    from.note("Use HOLD.");

    assertThat(export("q")).isZero();

    assertThat(console.err()).contains("Note: Use HOLD.");
    assertThat(file).content().doesNotContain("HOLD");
  }

  @Test
  void namesTypesAndZoneStandInTheFile() throws Exception {
    from.answer(
        "q",
        new FakeTable(
            true,
            List.of("root.a.b.s", "root.a.b.t"),
            List.of(TSDataType.INT32, TSDataType.TEXT),
            List.of(new FakeTable.Row(1_648_987_697_127L, 5, text("x,y")))));

    assertThat(export("q", "--time-zone", "+08:00")).isZero();

    assertThat(file)
        .hasContent(
            """
            Time,root.a.b.s(INT32),root.a.b.t(TEXT)
            2022-04-03T20:08:17.127+08:00,5,"x,y"
            """);
    assertThat(console.out()).isEqualTo("Exported 1 lines to " + file + ".\n");
  }

  @Test
  void byDeviceEachDeviceHasItsLine() throws Exception {
    from.answer(
        "q",
        new FakeTable(
            true,
            List.of("root.a.d1.s", "root.a.d2.s"),
            List.of(TSDataType.INT32, TSDataType.INT32),
            List.of(new FakeTable.Row(0, 1, 2), new FakeTable.Row(1, null, 3))));

    assertThat(export("q", "--layout", "device", "--time-zone", "Z")).isZero();

    assertThat(file)
        .hasContent(
            """
            Time,Device,s(INT32)
            1970-01-01T00:00:00.000Z,root.a.d1,1
            1970-01-01T00:00:00.000Z,root.a.d2,2
            1970-01-01T00:00:00.001Z,root.a.d2,3
            """);
  }

  @Test
  void aFailedExportLeavesTheOldFile() throws Exception {
    Files.writeString(file, "old");
    from.refuse("q", 700, "line 1:0 what?");
    from.answer("counts", FakeTable.ofTexts(List.of("count(s)"), List.of()));

    assertThat(export("q")).isEqualTo(1);
    assertThat(export("counts", "--layout", "device")).isEqualTo(1);
    assertThat(export("flush")).isEqualTo(1);

    assertThat(file).hasContent("old");
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
    assertThat(console.err())
        .isEqualTo(
            """
            Msg: 700: line 1:0 what?
            Msg: the rows have no time: use --layout time
            Msg: the statement was executed, but it returns no rows to export
            """);
  }

  @Test
  void withoutAFileTheRowsGoToStandardOutputAndTheReportElsewhere() {
    from.answer("q", ONE);

    for (String[] to : new String[][] {{}, {"--to", "-"}, {"--to", "/dev/stdout"}}) {
      console.data(new ByteArrayOutputStream());
      assertThat(console.run(exportOf("q", to))).isZero();
      assertThat(console.data()).isEqualTo(ONE_AS_TEXT);
    }
    assertThat(console.out()).isEmpty();
    assertThat(console.err()).startsWith("Exported 1 lines to standard output.\n");
  }

  @Test
  void aClosedPipeIsNamed() {
    from.answer("q", ONE);
    console.data(
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException("Broken pipe");
          }
        });

    assertThat(console.run(exportOf("q"))).isEqualTo(1);

    assertThat(console.err()).isEqualTo("Msg: cannot write standard output: Broken pipe\n");
  }

  @Test
  void aLinkStaysAndItsFileIsReplaced() throws Exception {
    from.answer("q", ONE);
    Path there = Files.writeString(folder.resolve("there.csv"), "old");
    Files.createSymbolicLink(file, Path.of("there.csv"));

    assertThat(export("q")).isZero();

    assertThat(file).isSymbolicLink();
    assertThat(there).hasContent(ONE_AS_TEXT);

    Files.delete(there);
    assertThat(export("q")).isZero();
    assertThat(there).isRegularFile().hasContent(ONE_AS_TEXT);
  }

  @Test
  void aPipeIsWrittenIntoAndStays() throws Exception {
    from.answer("q", ONE);
    assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor()).isZero();
    CompletableFuture<String> read =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return new String(Files.newInputStream(file).readAllBytes(), UTF_8);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });

    assertThat(export("q")).isZero();

    assertThat(read.get(1, TimeUnit.MINUTES)).isEqualTo(ONE_AS_TEXT);
    assertThat(Files.readAttributes(file, BasicFileAttributes.class).isOther()).isTrue();
  }

  @Test
  void aMissingFolderIsNamedInWords() {
    from.answer("q", ONE);

    assertThat(console.run(exportOf("q", "--to", file.resolve("x.csv").toString()))).isEqualTo(1);

    assertThat(console.err()).endsWith("x.csv: there is no such file or directory\n");
  }

  @Test
  void aFolderIsNoTarget() throws Exception {
    from.answer("q", ONE);
    Files.createDirectory(file);

    assertThat(export("q")).isEqualTo(1);

    assertThat(console.err()).isEqualTo("Msg: cannot write " + file + ": is a folder\n");
  }

  private String[] exportOf(String query, String... more) {
    List<String> all = new ArrayList<>();
    all.addAll(List.of("export", query, "--time-zone", "Z", "-p", "" + from.port()));
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  @Test
  void wrongUse() {
    assertThat(export("a; b")).isEqualTo(2);
    assertThat(export("q", "--layout", "sideways")).isEqualTo(2);
  }
}
