package io.sluice.datanode.statement.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.exception.write.WriteProcessException;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.write.TsFileWriter;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LOAD of files that the library wrote, not this server. */
class FileLoadsTest {
  private static final List<IMeasurementSchema> SERIES =
      List.of(
          new MeasurementSchema("n", TSDataType.INT32, TSEncoding.RLE),
          new MeasurementSchema("t", TSDataType.TEXT, TSEncoding.PLAIN));

  @TempDir Path folder;
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  private void execute(String sql) throws StatusException {
    executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  private void load(Path path, String options) throws StatusException {
    execute("load '" + path + "' sglevel=2 onsuccess=delete " + options);
  }

  private String ask(String sql) throws StatusException {
    return PrintedTable.of(
            (StatementResult.Rows)
                executor.execute(sql, new StatementContext("root", ZoneOffset.UTC)))
        .replace(" ", "")
        .replaceAll("1970-01-01T00:00:00(\\.00([0-9]))?Z", "$2")
        .strip()
        .replace("\n", ";");
  }

  /** Points at 1 to 9 whose numbers are {@code first} and the ones after it. */
  private static void write(Path file, String device, boolean aligned, int first)
      throws IOException, WriteProcessException {
    try (TsFileWriter writer = new TsFileWriter(file.toFile())) {
      Tablet tablet = new Tablet(device, SERIES);
      for (int row = 0; row < 9; row++) {
        tablet.addTimestamp(row, row + 1);
        tablet.addValue("n", row, first + row);
        tablet.addValue("t", row, "t" + row);
      }
      if (aligned) {
        writer.registerAlignedTimeseries(device, SERIES);
      } else {
        for (IMeasurementSchema one : SERIES) {
          writer.registerTimeseries(device, one);
        }
      }
      writer.writeTree(tablet);
    }
  }

  @BeforeEach
  void files() throws Exception {
    Files.createDirectories(folder.resolve("below"));
    write(folder.resolve("below/20-1-0-0.tsfile"), "root.p.x.a", false, 200);
    write(folder.resolve("100-2-0-0.tsfile"), "root.p.x.a", false, 300);
    write(folder.resolve("other.tsfile"), "root.p.y.b", true, 400);
  }

  @Test
  void aFolderIsLoadedInTheOrderOfItsNamesAndGone() throws Exception {
    load(folder, "");
    assertThat(ask("select n from root.p.x.a where time < 3"))
        .isEqualTo("|Time|root.p.x.a.n|;|1|300|;|2|301|");
    assertThat(ask("select count(*) from root.p.y.b"))
        .isEqualTo("|count(root.p.y.b.t)|count(root.p.y.b.n)|;|9|9|");
    assertThat(ask("show devices")).contains("|root.p.x.a|false|", "|root.p.y.b|true|");
    assertThat(cluster.databases).containsOnlyKeys("root.p.x", "root.p.y");
    assertThat(Files.walk(folder).filter(Files::isRegularFile)).isEmpty();
  }

  @Test
  void filesAreKeptByDefault() throws Exception {
    execute("load '" + folder + "'");
    assertThat(ask("select count(n) from root.p.y.b")).endsWith("|9|");
    assertThat(folder.resolve("other.tsfile")).exists();
  }

  /** They would be looked for below the folder that the node was started in, and then deleted. */
  @Test
  void onlyAbsolutePathsAreTaken() {
    Path relative = Path.of("").toAbsolutePath().relativize(folder.toAbsolutePath());
    for (String path : List.of("", ".", relative.toString())) {
      assertThatThrownBy(() -> load(Path.of(path), "")).hasMessageContaining("absolute path");
    }
    assertThat(folder.resolve("other.tsfile")).exists();
  }

  /**
   * Otherwise the backup file would be deleted, while its points are invisible and soon removed.
   */
  @Test
  void aFileWithExpiredPointsStays() throws Exception {
    execute("create database root.p.x");
    execute("set ttl to root.p.x 3600000");
    assertThatThrownBy(() -> load(folder, "")).hasMessageContaining("older than the TTL");
    assertThat(folder.resolve("100-2-0-0.tsfile")).exists();
    assertThat(folder.resolve("other.tsfile")).doesNotExist();
  }

  /** Written by IoTDB 1.2's library, in two rounds of five rows for each device. */
  @Test
  void filesOfIotdb1AreRead() throws Exception {
    Path file = folder.resolve("old.tsfile");
    try (InputStream stored = FileLoadsTest.class.getResourceAsStream("/iotdb-1.2.tsfile")) {
      Files.copy(stored, file);
    }
    load(file, "");
    for (String device : List.of("root.v.a", "root.v.b")) {
      assertThat(ask("select n, t, x from " + device + " where time > 4 and time < 7"))
          .endsWith(";|5|104|t4|2.0|;|6|105|t0|0.0|");
      assertThat(ask("select count(n), count(t), count(x) from " + device)).endsWith(";|10|10|10|");
    }
    assertThat(ask("show devices")).contains("|root.v.a|false|", "|root.v.b|true|");
  }

  /** A deletion is of the chunks that were there when it was made. */
  @Test
  void whatWasDeletedStaysDeleted() throws Exception {
    Path file = folder.resolve("other.tsfile");
    Files.writeString(
        Path.of(file + ".mods"),
        """
        \ufeffDELETION,root.p.y.b.n,100000,2,8
        DELETION,root.p.*.b.t,100000,1,4
        aborted
        DELETION,root.p.y.b.t,3,1,9
        DELETION,root.p.y.b.t,100000,7
        """);
    load(file, "onsuccess=none");
    assertThat(ask("select n from root.p.y.b")).isEqualTo("|Time|root.p.y.b.n|;|1|400|;|9|408|");
    assertThat(ask("select t from root.p.y.b")).isEqualTo("|Time|root.p.y.b.t|;|8|t7|;|9|t8|");
    assertThat(file).exists();
    Files.writeString(Path.of(file + ".mods"), "DELETION,root.p.y.b.n");
    assertThatThrownBy(() -> load(file, "")).hasMessageContaining("cannot be read: the line");
  }

  @Test
  void nothingIsLoadedWhenOneFileIsNoneOrDoesNotFit() throws Exception {
    execute("create timeseries root.p.y.b.n TEXT");
    assertThatThrownBy(() -> load(folder, ""))
        .hasMessageContaining("root.p.y.b.n is TEXT here and INT32 in " + folder)
        .hasMessageContaining("nothing is loaded");
    Path bad = folder.resolve("a.tsfile");
    Files.write(bad, new byte[200]);
    assertThatThrownBy(() -> load(folder, "verify=false"))
        .hasMessageStartingWith(bad + " cannot be read as a TsFile, nothing is loaded");
    assertThat(ask("select count(*) from root.**")).doesNotContain("9");
    assertThat(Files.list(folder)).hasSize(4);
    assertThatThrownBy(() -> load(folder.resolve("nowhere"), ""))
        .hasMessageStartingWith("Can not find " + folder.resolve("nowhere"));
  }

  @Test
  void whatABrokenFileHadBeforeTheBreakIsNamed() throws Exception {
    Path file = folder.resolve("100-2-0-0.tsfile");
    byte[] bytes = Files.readAllBytes(file);
    // Within the values of the second series: the index and the first one are whole.
    int texts = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("t0");
    Arrays.fill(bytes, texts - 2, texts, (byte) 0xff);
    Files.write(file, bytes);
    assertThatThrownBy(() -> load(folder, ""))
        .hasMessageContaining("18 points were written before the error and are kept");
    assertThat(file).exists();
  }

  /** Its own files are neither read by that way nor deleted. */
  @Test
  void foldersOfTheNodeAreRefused() {
    FileLoads loads =
        new FileLoads(cluster, null, List.of(folder.resolve("below")), folder.resolve("scratch"));
    for (Path path : List.of(folder, folder.resolve("below/20-1-0-0.tsfile"))) {
      assertThatThrownBy(() -> loads.load(LoadFixture.statement(path), null, done -> {}))
          .hasMessageContaining("a directory of this node itself");
    }
  }
}
