package io.sluice.datanode.statement.load;

import static io.sluice.datanode.statement.load.LoadFixture.filesIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.write.chunk.ChunkWriterImpl;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which files of an IoTDB installation LOAD takes, in which order, and what it leaves. */
class IotdbDirectoryTest {
  private static final String DEVICE = "root.site.a.pump";
  private static final String SEQUENCE = "sequence/root.site.a/1/0/";
  private static final String LATE = "unsequence/root.site.a/1/0/";

  @TempDir Path home;
  @TempDir Path otherDisk;
  private Path data;
  private final LoadFixture node = new LoadFixture();

  @BeforeEach
  void install() throws IOException {
    data = home.resolve("data/datanode/data");
    text(home.resolve("data/datanode/system/system.properties"), "");
    point(data.resolve(SEQUENCE + "100-1-0-0.tsfile"), DEVICE, 1, 10);
  }

  private static Path text(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private static Path point(Path path, String device, long time, int value) throws IOException {
    Files.createDirectories(path.getParent());
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      file.startChunkGroup(IDeviceID.Factory.DEFAULT_FACTORY.create(device));
      ChunkWriterImpl chunk = new ChunkWriterImpl(new MeasurementSchema("s", TSDataType.INT32));
      chunk.write(time, value);
      chunk.writeToFileWriter(file);
      file.endChunkGroup();
      file.endFile();
    }
    return path;
  }

  private String load(Path path, String options) throws StatusException {
    return ((StatementResult.Done) node.execute("LOAD '" + path + "' " + options)).note();
  }

  private void assertNothingIsLoaded(String... message) throws IOException {
    List<Path> files = filesIn(home);
    assertThatThrownBy(() -> load(home, "ONSUCCESS=delete")).hasMessageContainingAll(message);
    assertThat(node.cluster.databases).isEmpty();
    assertThat(filesIn(home)).isEqualTo(files);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "data", "data/datanode", "data/datanode/data"})
  void keepsTheFilesAndTheDatabasesOfAnInstallation(String below) throws Exception {
    List<Path> files = filesIn(home);

    String summary = load(home.resolve(below), "");

    assertThat(node.points()).containsExactly(DEVICE + ".s|1|10");
    assertThat(node.cluster.databases).containsOnlyKeys("root.site.a");
    assertThat(filesIn(home)).isEqualTo(files);
    assertThat(summary).contains("Loaded 1 points from 1 file.");
    assertThat(PrintedTable.of((StatementResult.Rows) node.execute("SHOW TASKS")))
        .contains("FINISHED", summary);
  }

  @ParameterizedTest
  @ValueSource(strings = {"data/.iotdb-lock", "data/load/any", "system/schema/system.properties"})
  void recognizesTheDataDirectoriesOfOtherVersions(String sign) throws Exception {
    Path file = point(otherDisk.resolve("data/" + SEQUENCE + "1-1-0-0.tsfile"), DEVICE, 1, 1);
    text(otherDisk.resolve(sign), "");

    load(otherDisk.resolve("data"), "");

    assertThat(file).exists();
    assertThat(node.cluster.databases).containsOnlyKeys("root.site.a");
  }

  @Test
  void keepsASingleFileOfAnInstallation() throws Exception {
    Path file = data.resolve(SEQUENCE + "100-1-0-0.tsfile");

    load(file, "");

    assertThat(node.points()).hasSize(1);
    assertThat(file).exists();
  }

  @Test
  void deletesOnRequestButOnlyWhatItHasLoaded() throws Exception {
    Path snapshot =
        point(data.resolve("snapshot/root.site.a-1/7/" + LATE + "90-9-0-0.tsfile"), DEVICE, 1, -1);
    Path pinned = point(data.resolve("pipe/tsfile/91-9-0-0.tsfile"), DEVICE, 2, -1);
    Path pending = point(home.resolve("ext/load/pending/new.tsfile"), DEVICE, 3, -1);
    Path audit =
        point(data.resolve("sequence/root.__audit/2/0/5-1-0-0.tsfile"), "root.__audit.log", 1, -1);

    String summary = load(home, "ONSUCCESS=delete");

    assertThat(node.points()).containsExactly(DEVICE + ".s|1|10");
    assertThat(filesIn(home).stream().filter(file -> file.toString().endsWith(".tsfile")))
        .containsExactlyInAnyOrder(snapshot, pinned, pending, audit);
    assertThat(summary)
        .contains("Skipped 1 file of IoTDB's system databases, such as " + audit)
        .contains("Skipped 3 files in IoTDB's snapshots");
  }

  @Test
  void ordersTheFilesOfSeveralDataDirectoriesTogether() throws Exception {
    text(
        home.resolve("conf/iotdb-system.properties"),
        "dn_data_dirs=data/datanode/data," + otherDisk);
    point(data.resolve(LATE + "300-10-0-0.tsfile"), DEVICE, 1, 30);
    point(otherDisk.resolve(LATE + "400-9-0-0.tsfile"), DEVICE, 1, 20);
    point(otherDisk.resolve(SEQUENCE + "500-11-0-0.tsfile"), DEVICE, 2, 40);

    assertNothingIsLoaded("IoTDB also keeps data in " + otherDisk);
    assertThatThrownBy(() -> load(data, ""))
        .hasMessageContaining("also keeps data in " + otherDisk);
    load(home, ", '" + otherDisk + "'");

    assertThat(node.points()).containsExactly(DEVICE + ".s|1|30", DEVICE + ".s|2|40");
  }

  @Test
  void doesNotOverlookDataBehindASymbolicLink() throws Exception {
    point(otherDisk.resolve(LATE + "400-9-0-0.tsfile"), DEVICE, 1, 20);
    Files.createSymbolicLink(data.resolve("unsequence"), otherDisk.resolve("unsequence"));

    assertNothingIsLoaded("IoTDB also keeps data in " + otherDisk);
  }

  @Test
  void reportsThatTheWriteAheadLogHasPointsIfAFileIsUnsealed() throws Exception {
    Path open = text(data.resolve(SEQUENCE + "200-2-0-0.tsfile"), "TsFile\4");

    assertNothingIsLoaded(open + " is not sealed", "WAL", "FLUSH");
  }

  @Test
  void skipsTablesOnlyOnRequest() throws Exception {
    Path table = point(data.resolve("sequence/shop/3/0/7-1-0-0.tsfile"), "orders.north", 1, 1);
    // A deletion from table t where (any device) and (tag 1 is x) and (the device is t.x).
    Files.write(
        Path.of(table + ".mods2"),
        HexFormat.of()
            .parseHex(
                "00"
                    + "00".repeat(16)
                    + "0274"
                    + "0306"
                    + "00"
                    + "02027802"
                    + "010202740278"
                    + "00"));

    assertNothingIsLoaded(table + " has the table orders", "'skip-tables'='true'");
    String summary = load(home, "WITH ('skip-tables'='true', 'on-success'='delete')");

    assertThat(summary).contains("Skipped 1 file with tables");
    assertThat(node.points()).containsExactly(DEVICE + ".s|1|10");
    assertThat(table).exists();
  }

  private void compactionOfTwoFiles() throws IOException {
    text(
        data.resolve(SEQUENCE + "100-1-0-1.cross.cross-compaction.log"),
        """
        source sequence root.site.a 1 0 100-1-0-0.tsfile
        source unsequence root.site.a 1 0 200-2-0-0.tsfile
        target sequence root.site.a 1 0 100-1-0-1.cross
        """);
  }

  /** The target does not have a deletion yet that its sources have. */
  @Test
  void takesTheSourcesOfAnInterruptedCompactionIfAllExist() throws Exception {
    compactionOfTwoFiles();
    Path late = point(data.resolve(LATE + "200-2-0-0.tsfile"), DEVICE, 2, 20);
    text(Path.of(late + ".mods"), "DELETION," + DEVICE + ".s,9999,2,2\n");
    text(Path.of(late + ".mods.settle"), "DELET");
    point(data.resolve(SEQUENCE + "100-1-0-1.tsfile"), DEVICE, 2, 20);

    assertThat(load(home, "")).contains("Skipped 1 file left by an interrupted compaction");

    assertThat(node.points()).containsExactly(DEVICE + ".s|1|10");
  }

  @Test
  void takesTheTargetOfAnInterruptedCompactionIfASourceIsGone() throws Exception {
    compactionOfTwoFiles();
    assertNothingIsLoaded("IoTDB has not finished the compaction");

    point(data.resolve(SEQUENCE + "100-1-0-1.tsfile"), DEVICE, 2, 20);
    load(home, "");

    assertThat(node.points()).containsExactly(DEVICE + ".s|2|20");
  }

  @Test
  void failsIfIotdbChangesItsFilesMeanwhile() throws Exception {
    node.execute("CREATE DATABASE root.site.a");
    for (var region : node.cluster.databases.get("root.site.a")) {
      region.beforeEach =
          () -> {
            try {
              point(data.resolve(SEQUENCE + "200-2-0-0.tsfile"), DEVICE, 2, 20);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          };
    }

    assertThatThrownBy(() -> load(home, "ONSUCCESS=delete")).hasMessageContaining("Stop IoTDB");

    assertThat(data.resolve(SEQUENCE + "100-1-0-0.tsfile")).exists();
  }

  @Test
  void theFormWithAttributesKeepsFilesAndNamesDatabases() throws Exception {
    Path file = point(otherDisk.resolve("a.tsfile"), "root.x.y.z.d", 1, 1);

    load(file, "WITH ('database-name'='root.x.y', 'tablet-conversion-threshold'='1024',)");
    assertThat(file).exists();
    load(home, "WITH ('database-level'='1', 'verify'='true')");

    assertThat(node.cluster.databases).containsOnlyKeys("root.x.y", "root.site");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pipe-generated", "no-such", "on-success", "database-level"})
  void rejectsAnAttributeByName(String name) {
    assertThatThrownBy(() -> load(home, "WITH ('" + name + "'='true')")).hasMessageContaining(name);
  }

  @Test
  void convertsOnlyToWiderTypes() throws Exception {
    node.execute("CREATE ALIGNED TIMESERIES " + DEVICE + "(s DOUBLE)");
    node.execute("CREATE TIMESERIES root.x.d.s BOOLEAN");
    Path narrower = point(otherDisk.resolve("a.tsfile"), "root.x.d", 1, 1);

    assertThatThrownBy(() -> load(home, "WITH ('convert-on-type-mismatch'='false')"))
        .hasMessageContaining(DEVICE + " is not aligned in");
    assertThatThrownBy(() -> load(narrower, "WITH ('convert-on-type-mismatch'='true')"))
        .hasMessageContainingAll("is BOOLEAN here and INT32", "convert-on-type-mismatch");
    load(home, "WITH ('convert-on-type-mismatch'='true')");

    assertThat(node.points()).containsExactly(DEVICE + ".s|1|10.0");
  }
}
