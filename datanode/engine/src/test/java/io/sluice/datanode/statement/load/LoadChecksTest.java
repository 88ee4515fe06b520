package io.sluice.datanode.statement.load;

import static io.sluice.datanode.statement.load.LoadFixture.filesIn;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.write.chunk.AlignedChunkWriterImpl;
import org.apache.tsfile.write.chunk.ChunkWriterImpl;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how LOAD handles conflicting types, large chunks and unusual indexes. */
class LoadChecksTest {
  @TempDir Path directory;
  private final LoadFixture node = new LoadFixture();

  private static ChunkWriterImpl chunk(String measurement, TSDataType type, TSEncoding encoding) {
    return new ChunkWriterImpl(
        new MeasurementSchema(measurement, type, encoding, CompressionType.LZ4));
  }

  private static ChunkWriterImpl number(String measurement, long time, int value) {
    ChunkWriterImpl chunk = chunk(measurement, TSDataType.INT32, TSEncoding.PLAIN);
    chunk.write(time, value);
    return chunk;
  }

  private static ChunkWriterImpl texts(
      String measurement, TSEncoding encoding, int count, String text) {
    ChunkWriterImpl chunk = chunk(measurement, TSDataType.TEXT, encoding);
    Binary value = new Binary(text, UTF_8);
    for (int time = 0; time < count; time++) {
      chunk.write(time, value);
    }
    return chunk;
  }

  private static void addGroup(TsFileIOWriter file, ChunkWriterImpl... chunks) throws IOException {
    file.startChunkGroup(IDeviceID.Factory.DEFAULT_FACTORY.create("root.db.d"));
    for (ChunkWriterImpl chunk : chunks) {
      chunk.writeToFileWriter(file);
    }
    file.endChunkGroup();
  }

  private Path write(String name, ChunkWriterImpl... chunks) throws IOException {
    Path path = directory.resolve(name + ".tsfile");
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      addGroup(file, chunks);
      file.endFile();
    }
    return path;
  }

  @Test
  void loadsNothingIfFilesDisagreeOnAType() throws Exception {
    Path first = write("a", number("s", 1, 7));
    Path second = write("b", texts("s", TSEncoding.PLAIN, 1, "x"));

    assertThatThrownBy(() -> node.load(directory, ""))
        .hasMessageStartingWith("root.db.d.s is INT32 in " + first + " and TEXT in " + second);

    assertThat(node.cluster.databases).isEmpty();
    assertThat(filesIn(directory)).containsExactly(first, second);
  }

  @Test
  void aNewSeriesGetsTheWidestTypeOfItsFiles() throws Exception {
    ChunkWriterImpl changed = chunk("s", TSDataType.DOUBLE, TSEncoding.GORILLA);
    changed.write(2, 3.5);
    write("a", number("s", 1, 7), number("t", 1, 7));
    write("b", changed);

    node.load(directory, "");

    assertThat(node.points())
        .containsExactly("root.db.d.s|1|7.0", "root.db.d.s|2|3.5", "root.db.d.t|1|7");
  }

  @Test
  void loadsNothingIfATemplateHasAnotherType() throws Exception {
    node.execute("CREATE DATABASE root.db");
    node.execute("CREATE SCHEMA TEMPLATE t (s BOOLEAN)");
    node.execute("SET SCHEMA TEMPLATE t TO root.db");
    write("a", number("a", 1, 7), number("s", 1, 7));

    assertThatThrownBy(() -> node.load(directory, ""))
        .hasMessageStartingWith("root.db.d.s is BOOLEAN here and INT32 in");

    assertThat(node.points()).isEmpty();
  }

  @Test
  void withoutVerifyLoadsEverySeriesThatFitsAndKeepsTheOtherFiles() throws Exception {
    node.execute("CREATE TIMESERIES root.db.d.b BOOLEAN");
    Path partly = write("1", number("a", 1, 1), number("b", 1, 2), number("c", 1, 3));
    write("2", number("d", 1, 4));

    assertThatThrownBy(() -> node.load(directory, "VERIFY=false onsuccess=delete"))
        .isInstanceOfSatisfying(
            StatusException.class, e -> assertThat(e.code()).isEqualTo(StatusCode.METADATA_ERROR))
        .hasMessageContainingAll(
            "3 points are written", "1 points do not fit", partly + " stays", "root.db.d.b");

    assertThat(node.points())
        .containsExactly("root.db.d.a|1|1", "root.db.d.c|1|3", "root.db.d.d|1|4");
    assertThat(filesIn(directory)).containsExactly(partly);
  }

  /** IoTDB can flush late writes into one file several times. */
  @Test
  void theLaterOfTwoOverlappingChunksWins() throws Exception {
    Path path = directory.resolve("late.tsfile");
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      addGroup(file, number("s", 5, 1));
      addGroup(file, number("s", 2, 2));
      addGroup(file, number("s", 5, 3));
      file.endFile();
    }

    node.load(path, "");

    assertThat(node.points()).containsExactly("root.db.d.s|2|2", "root.db.d.s|5|3");
  }

  @Test
  void keepsAFileWhoseIndexOmitsAChunk() throws Exception {
    Path path = directory.resolve("short-index.tsfile");
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      addGroup(file, number("listed", 1, 1));
      addGroup(file, number("omitted", 1, 2));
      file.getChunkGroupMetadataList().remove(1);
      file.endFile();
    }

    assertThatThrownBy(() -> node.load(path, ""))
        .hasMessageContainingAll("nothing is loaded", "measurement 'omitted'");

    assertThat(path).exists();
  }

  /** Whichever byte of the index is wrong, LOAD returns an error or finds all the chunks. */
  @Test
  void aCorruptIndexNeverHidesAChunk() throws Exception {
    Path path = write("a", number("n", 1, 1), texts("t", TSEncoding.PLAIN, 2, "x"));
    byte[] intact = Files.readAllBytes(path);
    int rejected = 0;
    for (int offset = 0; offset < intact.length; offset++) {
      byte[] bytes = intact.clone();
      bytes[offset] ^= (byte) 0x7F;
      Files.write(path, bytes);
      List<PageRun> runs = new ArrayList<>();
      try {
        ForeignFile.read(
            path, new Modifications(List.of()), 1 << 20, device -> device.forEachRun(runs::add));
        assertThat(runs).as("byte %s", offset).hasSize(2);
      } catch (IOException | StatusException e) {
        rejected++;
      }
    }
    assertThat(rejected).isGreaterThan(intact.length / 3);
  }

  @Test
  void withOlderNodesALargeChunkIsWrittenAsSmallTablets() throws Exception {
    node.cluster.features = new ClusterFeatures(FeatureLevels.OF_0_2_0, List.of());
    String text = "x".repeat(2_000);
    Path path =
        write(
            "a",
            texts("plain", TSEncoding.PLAIN, 10_000, text),
            texts("words", TSEncoding.DICTIONARY, 5_000, text));

    load(path, 8 << 20);

    List<LogEntry.InsertTablet> tablets = node.cluster.entries(LogEntry.InsertTablet.class);
    assertThat(tablets.stream().mapToInt(LogEntry.InsertTablet::rows).sum()).isEqualTo(15_000);
    assertThat(tablets).allMatch(tablet -> tablet.values().remaining() < 3 << 20);
  }

  @Test
  void aLargeChunkIsAttachedInSmallParts() throws Exception {
    Path path = write("a", texts("plain", TSEncoding.PLAIN, 10_000, "x".repeat(2_000)));

    load(path, 8 << 20);

    assertThat(node.cluster.entries(LogEntry.LoadFile.class)).hasSize(1);
    assertThat(node.cluster.entries(LogEntry.InsertTablet.class)).isEmpty();
    assertThat(node.points()).hasSize(10_000);
    assertThat(directory.resolve("scratch")).isEmptyDirectory();
  }

  @Test
  void theColumnsOfAVeryWideAlignedDeviceGoToSeparateFiles() throws Exception {
    int columns = 450;
    List<IMeasurementSchema> schemas = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < columns; i++) {
      schemas.add(new MeasurementSchema("s" + i, TSDataType.INT32, TSEncoding.PLAIN));
      expected.add("root.db.d.s" + i + "|" + i * 25 + "|" + i);
    }
    AlignedChunkWriterImpl chunk = new AlignedChunkWriterImpl(schemas);
    // The first page has 10,000 rows.
    for (int time = 0; time < columns * 25; time++) {
      for (int i = 0; i < columns; i++) {
        chunk.write(time, i, time != i * 25);
      }
      chunk.write(time);
    }
    Path path = directory.resolve("wide.tsfile");
    try (TsFileIOWriter file = new TsFileIOWriter(path.toFile())) {
      file.startChunkGroup(IDeviceID.Factory.DEFAULT_FACTORY.create("root.db.d"));
      chunk.writeToFileWriter(file);
      file.endChunkGroup();
      file.endFile();
    }

    node.load(path, "");

    assertThat(node.points()).isEqualTo(expected.stream().sorted().toList());
    assertThat(node.cluster.entries(LogEntry.LoadFile.class)).hasSize(2);
  }

  @Test
  void attachesAgainIfAnotherNodeOrANewLeaderCameBetween() throws Exception {
    node.execute("CREATE DATABASE root.db");
    var region = (FakeRegionAccess) node.cluster.regionOf("root.db.d");

    region.answerNext(new ApplyResult.AppliedPositionMismatch(null));
    node.load(write("a", number("s", 1, 1)), "");
    region.answerNext(new ApplyResult.Unavailable(StatusCode.INTERNAL_ERROR, "stage it again"));
    node.load(write("b", number("s", 2, 2)), "");
    region.answerNext(new ApplyResult.Refused(StatusCode.READ_ONLY, "the disk is full"));
    Path refused = write("c", number("s", 3, 3));
    assertThatThrownBy(() -> node.load(refused, "")).hasMessageContaining("the disk is full");

    assertThat(node.points()).containsExactly("root.db.d.s|1|1", "root.db.d.s|2|2");
    assertThat(refused).exists();
  }

  @Test
  void aPageThatDoesNotFitInMemoryIsRejectedBeforeAnyWrite() throws Exception {
    Path path =
        write("a", number("a", 1, 1), texts("t", TSEncoding.PLAIN, 10, "x".repeat(100_000)));

    assertThatThrownBy(() -> load(path, 1 << 20))
        .hasMessageContainingAll("one page of root.db.d.t needs", "SLUICE_HEAP");

    assertThat(node.points()).isEmpty();
    assertThat(path).exists();
  }

  private void load(Path path, int memoryBytes) throws StatusException {
    node.execute("CREATE DATABASE root.db");
    new FileLoads(
            node.cluster,
            null,
            List.of(),
            directory.resolve("scratch"),
            new LoadMemory(memoryBytes))
        .load(LoadFixture.statement(path), node.cluster.writer(), done -> {});
  }
}
