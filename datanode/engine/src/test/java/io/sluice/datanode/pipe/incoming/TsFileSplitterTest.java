package io.sluice.datanode.pipe.incoming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FlippedBit;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.EntryParts;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file in staging for two regions. */
class TsFileSplitterTest {
  private static final String DATABASE = "root.a";

  @TempDir Path folder;
  private final FakeCluster cluster = new FakeCluster();
  private TsFileSplitter splitter;
  private Path staged;
  private SealedFileWriter.Facts facts;

  @BeforeEach
  void stage() throws Exception {
    cluster.regionForWriting(DATABASE + ".d0");
    staged = folder.resolve("staged");
    splitter =
        new TsFileSplitter(
            cluster,
            new ChunkCutter(SealOptions.DEFAULT),
            Files.createDirectories(folder.resolve("parts")),
            Runnable::run);
    List<SealedFileWriter.DevicePoints> devices = new ArrayList<>();
    for (int device = 0; device < 10; device++) {
      PointBatch points =
          new PointBatch(TSDataType.INT64, new long[] {1, 2}, new long[] {device, device}, 2);
      devices.add(
          new SealedFileWriter.DevicePoints(
              DATABASE + ".d" + device,
              false,
              List.of(new SealedFileWriter.Column(Writes.spec("s", TSDataType.INT64), points))));
    }
    facts = new TsFileSealer(SealOptions.DEFAULT).write(staged, devices.iterator());
  }

  private List<ChangesetPart> split() throws Exception {
    return splitter.split(staged, facts.lengthBytes(), facts.crc32c(), DATABASE, id -> true);
  }

  @Test
  void eachRegionGetsItsDevices() throws Exception {
    assertThat(split()).hasSize(2);
  }

  /** Seen to fail: a sender could fill the memory with as much as staging takes. */
  @Test
  void aDeletionThatNoLogTakesIsNotReadIntoMemory() throws Exception {
    Path deletion = folder.resolve("deletion");
    try (FileChannel channel =
        FileChannel.open(deletion, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(1), 2L * EntryParts.ENTRY_BYTES_MAX);
    }
    int crc32c = DurableFiles.crc32c(deletion);
    assertThatThrownBy(
            () -> splitter.splitDeletion(deletion, crc32c, DATABASE, Long.MIN_VALUE, id -> true))
        .isInstanceOf(CorruptChangesetException.class)
        .hasMessageContaining("at most " + 2L * EntryParts.ENTRY_BYTES_MAX);
  }

  /** Fails if the file's checksum is not verified again before it is split. */
  @Test
  void aBitThatFlippedWhileItWaitedIsNotCutIntoPartsWithChecksumsOfTheirOwn() throws Exception {
    FlippedBit.at(staged, 60);
    assertThatThrownBy(this::split)
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(CorruptChangesetException.class)
        .hasMessageContaining("sent again");
    assertThat(folder.resolve("parts")).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"root.a.d, *", "root.a.d, **", "root.a.d, s*", "root.a.*, s", "root.a.**.d, s"})
  void rejectsWildcardsInRowsAndFiles(String device, String measurement) throws Exception {
    List<SeriesPoints> rows = stagePoint(device, measurement);

    assertThatThrownBy(() -> splitter.splitRows(rows, DATABASE, id -> true))
        .isInstanceOf(CorruptChangesetException.class)
        .hasMessageContaining("wildcard");
    assertThatThrownBy(this::split)
        .isInstanceOf(CorruptChangesetException.class)
        .hasMessageContaining("wildcard");
  }

  @Test
  void acceptsAnAsteriskInBackquotes() throws Exception {
    List<SeriesPoints> rows = stagePoint("root.a.`x.*`", "`*`");

    assertThat(splitter.splitRows(rows, DATABASE, id -> true)).hasSize(1);
    assertThat(split()).hasSize(1);
  }

  /** Stages a file with one point, and returns the same point as rows. */
  private List<SeriesPoints> stagePoint(String device, String measurement) throws IOException {
    var spec = Writes.spec(measurement, TSDataType.INT64);
    long[] one = {1};
    var column = new SealedFileWriter.Column(spec, new PointBatch(spec.type(), one, one, 1));
    var points = new SealedFileWriter.DevicePoints(device, false, List.of(column));
    staged = folder.resolve("point");
    facts = new TsFileSealer(SealOptions.DEFAULT).write(staged, List.of(points).iterator());
    var series =
        new StoredSeries(
            device, measurement, false, spec.type(), spec.encoding(), spec.compression());
    return List.of(new SeriesPoints(series, one, one, 1));
  }

  /** The checksum matches, so only the check of the index stands between the file and the heap. */
  @Test
  void noLengthInTheIndexExhaustsTheHeap() throws Exception {
    byte[] valid = Files.readAllBytes(staged);
    byte[] huge = {-2, -1, -1, -1, 0x0F};
    int rejected = 0;
    for (int at = valid.length / 3; at < valid.length - huge.length; at++) {
      byte[] crafted = valid.clone();
      System.arraycopy(huge, 0, crafted, at, huge.length);
      Files.write(staged, crafted);
      try {
        splitter.split(staged, crafted.length, DurableFiles.crc32c(staged), DATABASE, id -> false);
      } catch (CorruptChangesetException e) {
        rejected++;
      }
    }

    assertThat(rejected).isGreaterThan(100);
  }
}
