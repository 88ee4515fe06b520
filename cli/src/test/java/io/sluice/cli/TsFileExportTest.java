package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.server.FakeServer;
import io.sluice.cli.server.FakeTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.read.TsFileReader;
import org.apache.tsfile.read.TsFileSequenceReader;
import org.apache.tsfile.read.common.Field;
import org.apache.tsfile.read.common.RowRecord;
import org.apache.tsfile.read.expression.QueryExpression;
import org.apache.tsfile.read.query.dataset.QueryDataSet;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code export --format tsfile} with the TsFile library as the reader. */
@Tag("queries")
@Tag("essential")
class TsFileExportTest {
  private static final Map<TSDataType, Object> VALUES =
      Map.of(
          TSDataType.BOOLEAN,
          true,
          TSDataType.INT32,
          Integer.MIN_VALUE,
          TSDataType.INT64,
          Long.MAX_VALUE,
          TSDataType.FLOAT,
          1.234_567_8f,
          TSDataType.DOUBLE,
          1.0 / 3,
          TSDataType.TEXT,
          FakeServer.binary("a,b"),
          TSDataType.STRING,
          FakeServer.binary(""),
          TSDataType.BLOB,
          new Binary(new byte[] {0, -1}),
          TSDataType.TIMESTAMP,
          1_648_987_697_127L,
          TSDataType.DATE,
          20_240_229);

  @TempDir Path directory;
  private FakeServer server;
  private Path file;
  private final CapturedConsole console = new CapturedConsole();

  @BeforeEach
  void start() throws Exception {
    server = new FakeServer();
    file = directory.resolve("out.tsfile");
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private int export(FakeTable result, String... options) {
    server.answer("q", result);
    List<String> arguments = new ArrayList<>(List.of("export", "q", "--format", "tsfile"));
    Collections.addAll(arguments, "-p", String.valueOf(server.port()), "--to", file.toString());
    Collections.addAll(arguments, options);
    return console.run(arguments.toArray(String[]::new));
  }

  private static FakeTable numbers(List<String> names, long... times) {
    List<FakeTable.Row> rows = new ArrayList<>();
    for (long time : times) {
      rows.add(new FakeTable.Row(time, Collections.nCopies(names.size(), 1).toArray()));
    }
    return new FakeTable(true, names, Collections.nCopies(names.size(), TSDataType.INT32), rows);
  }

  @ParameterizedTest
  @CsvSource({"3,false", "3,true", "4,false", "4,true"})
  void writesEveryTypeWithIotdbsNames(byte version, boolean aligned) throws IOException {
    List<TSDataType> types = VALUES.keySet().stream().sorted().toList();
    List<String> names = types.stream().map(type -> "root.db.pump-1.of-" + type).toList();
    Object[] values = types.stream().map(VALUES::get).toArray();
    Object[] onlyFirst = new Object[values.length];
    onlyFirst[0] = values[0];
    server.answer(
        "SHOW TIMESERIES root.db.`pump-1`.*",
        FakeTable.ofTexts(
            List.of("Timeseries", "DataType"), List.of(List.of(names.get(0), "BOOLEAN"))));
    server.answer(
        "SHOW DEVICES root.db.`pump-1`",
        FakeTable.ofTexts(List.of("IsAligned"), List.of(List.of(String.valueOf(aligned)))));
    List<FakeTable.Row> rows =
        List.of(
            new FakeTable.Row(-1, values),
            new FakeTable.Row(2, onlyFirst),
            new FakeTable.Row(3, values));

    int status = export(new FakeTable(true, names, types, rows), "--tsfile-version", "" + version);

    assertThat(status).as(console.err()).isZero();
    assertThat(console.out()).contains("Exported 21 points");
    assertThat(Files.readAllBytes(file)["TsFile".length()]).isEqualTo(version);
    try (TsFileSequenceReader index = new TsFileSequenceReader(file.toString());
        TsFileReader reader = new TsFileReader(index)) {
      var device = index.getAllDevicesIteratorWithIsAligned().next();
      assertThat(device.left).hasToString("root.db.`pump-1`");
      assertThat(device.right).isEqualTo(aligned);
      for (TSDataType type : types) {
        Map<Long, Object> points = read(reader, device.left, type);
        assertThat(points.values()).as(type.name()).containsOnly(VALUES.get(type));
        assertThat(points.keySet())
            .containsExactlyElementsOf(
                type == types.get(0) ? List.of(-1L, 2L, 3L) : List.of(-1L, 3L));
      }
    }
  }

  private static Map<Long, Object> read(TsFileReader reader, IDeviceID device, TSDataType type)
      throws IOException {
    var series = new org.apache.tsfile.read.common.Path(device, "`of-" + type + "`", false);
    QueryDataSet rows = reader.query(QueryExpression.create(List.of(series), null));
    Map<Long, Object> points = new TreeMap<>();
    while (rows.hasNext()) {
      RowRecord row = rows.next();
      Field field = row.getFields().get(0);
      if (field != null && field.getDataType() != null) {
        points.put(
            row.getTimestamp(),
            switch (type) {
              case TEXT, STRING, BLOB -> field.getBinaryV();
              case DATE -> field.getIntV();
              case TIMESTAMP -> field.getLongV();
              default -> field.getObjectValue(type);
            });
      }
    }
    return points;
  }

  @Test
  void rejectsResultsThatAreNotSeriesInTimeOrder() {
    assertThat(export(numbers(List.of("root.a.b.s"), 2, 1))).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("ascending time order");

    assertThat(export(numbers(List.of("sin(root.a.b.s)"), 1))).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("The column sin(root.a.b.s) is not a series");

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void warnsIfTheTwoVersionsSortTheDevicesDifferently() {
    assertThat(export(numbers(List.of("root.a.b.s", "root.a.c.s"), 1))).isZero();
    assertThat(console.err()).isEmpty();

    assertThat(export(numbers(List.of("root.a.b.deeper.s", "root.a.c.s"), 1))).isZero();
    assertThat(console.err()).contains("--tsfile-version 4");
  }
}
