package io.sluice.storage.tsfile.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FlippedBit;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Writes;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockChecksumsTest {
  private static final int BLOCK_BYTES = 16 << 10;
  private static final int HEAD_BYTES = 7;
  private static final int DEVICES = 10;
  private static final int MEASUREMENTS = 300;
  private static final int POINTS = 100;
  private static final SeriesKey WANTED = new SeriesKey("root.a.d5", "s5");
  private static final Path THREAD_IO = Path.of("/proc/thread-self/io");

  @TempDir Path folder;
  private FileKey key;
  private Path checksums;

  @BeforeEach
  void seal() throws IOException {
    List<SealedFileWriter.DevicePoints> devices = new ArrayList<>();
    long[] times = LongStream.range(0, POINTS).toArray();
    for (int device = 0; device < DEVICES; device++) {
      List<SealedFileWriter.Column> columns = new ArrayList<>();
      for (int i = 0; i < MEASUREMENTS; i++) {
        long[] values = valuesOf(new SeriesKey("root.a.d" + device, "s" + i));
        columns.add(
            new SealedFileWriter.Column(
                Writes.spec("s" + i, TSDataType.INT64),
                new PointBatch(TSDataType.INT64, times, values, POINTS)));
      }
      devices.add(new SealedFileWriter.DevicePoints("root.a.d" + device, false, columns));
    }
    Path file = folder.resolve("a.tsfile");
    var facts = new TsFileSealer(SealOptions.DEFAULT).write(file, devices.iterator());
    key = new FileKey(file, facts.lengthBytes(), facts.crc32c());
    checksums = BlockChecksums.pathOf(file);
    BlockChecksums.create(key);
  }

  private static long[] valuesOf(SeriesKey series) {
    return new Random((series.device() + series.measurement()).hashCode()).longs(POINTS).toArray();
  }

  /** Reads one series with empty caches. */
  private void query() throws StatusException {
    try (SealedFileReader reader = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      PointBatch page = reader.pages(reader.chunks(key, WANTED).get(0)).read(0);
      assertThat(page.longs()).isEqualTo(valuesOf(WANTED));
    }
  }

  private long bytesReadByQuery() throws Exception {
    query();
    long before = bytesReadByThread();
    query();
    return bytesReadByThread() - before;
  }

  private static long bytesReadByThread() throws IOException {
    return Long.parseLong(Files.readAllLines(THREAD_IO).get(0).substring("rchar: ".length()));
  }

  private void scrub() throws IOException {
    try (FileKey.Content content = key.open()) {
      content.check(bytes -> {});
    }
  }

  @Test
  void coldQueryReadsOnlyItsBlocks() throws Exception {
    assumeTrue(Files.isReadable(THREAD_IO));
    assertThat(bytesReadByQuery()).isLessThan(10 * BLOCK_BYTES);
    Files.delete(checksums);
    assertThat(bytesReadByQuery()).isGreaterThan(key.lengthBytes());
    scrub();
    assertThat(bytesReadByQuery()).isLessThan(10 * BLOCK_BYTES);
  }

  /** The index of the device lies in other blocks than the points and the root of the index. */
  @Test
  void flippedBitIsFoundByItsChecksumOrNotRead() throws Exception {
    Set<Long> neededBlocks = new HashSet<>();
    Set<Long> otherBlocks = new HashSet<>();

    for (long at = HEAD_BYTES; at < key.lengthBytes(); at += 5_003) {
      FlippedBit.at(key.path(), at);
      try {
        query();
        otherBlocks.add(at / BLOCK_BYTES);
      } catch (StatusException e) {
        assertThat(e).hasMessageContainingAll(key.path().toString(), "match its checksum");
        neededBlocks.add(at / BLOCK_BYTES);
      }
      FlippedBit.at(key.path(), at);
    }
    assertThat(neededBlocks).hasSizeBetween(4, 9).doesNotContainAnyElementsOf(otherBlocks);
  }

  @Test
  void damageInTheFirstBlockHidesOnlyItsOwnPoints() throws Exception {
    FlippedBit.at(key.path(), 100);
    assertThatCode(this::query).doesNotThrowAnyException();
  }

  @Test
  void flippedBitInTheHeadIsFound() throws Exception {
    for (int at = 0; at < HEAD_BYTES; at++) {
      FlippedBit.at(key.path(), at);
      assertThatThrownBy(this::query).hasMessageContaining(key.path().toString());
      FlippedBit.at(key.path(), at);
    }
  }

  @Test
  void damagedChecksumsAreIgnoredUntilTheScrubReplacesThem() throws Exception {
    byte[] intact = Files.readAllBytes(checksums);
    List<byte[]> damaged = new ArrayList<>();
    for (int at : new int[] {0, 11, 15, 16, intact.length / 2, intact.length - 1}) {
      damaged.add(Arrays.copyOf(intact, at));
      byte[] flipped = intact.clone();
      flipped[at] ^= 1;
      damaged.add(flipped);
    }
    for (byte[] content : damaged) {
      Files.write(checksums, content);
      assertThat(BlockChecksums.read(key)).isEmpty();
      query();
      scrub();
      assertThat(checksums).hasBinaryContent(intact);
    }
  }

  @Test
  void checksumsOfAnotherFileWithTheSameNameDoNotCount() {
    key = new FileKey(key.path(), key.lengthBytes(), key.crc32c() + 1);
    assertThatThrownBy(this::query).hasMessageContaining("its checksum is not that of its bytes");
  }

  @Test
  void fileWithAnotherLengthIsCorrupt() throws IOException {
    Files.write(key.path(), new byte[1], StandardOpenOption.APPEND);
    assertThatThrownBy(this::query).hasMessageContaining("bytes, not " + key.lengthBytes());
  }

  @Test
  void corruptFileGetsNoChecksums() throws IOException {
    Files.delete(checksums);
    FlippedBit.in(key.path());
    assertThatThrownBy(this::scrub).isInstanceOf(CorruptFileException.class);
    assertThat(checksums).doesNotExist();
  }

  @Test
  void fileThatIsRemovedDuringTheScrubLeavesNoChecksums() throws IOException {
    Files.delete(checksums);
    try (FileKey.Content content = key.open()) {
      content.check(bytes -> Files.deleteIfExists(key.path()));
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void forgottenFileIsVerifiedAgain() throws Exception {
    try (SealedFileReader reader = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      ChunkSpan chunk = reader.chunks(key, WANTED).get(0);
      reader.pages(chunk).read(0);
      FlippedBit.at(key.path(), chunk.values().offset() + 400);
      reader.forget(key.path());
      assertThatThrownBy(() -> reader.pages(chunk).read(0)).hasMessageContaining("checksum");
    }
  }

  /** The second length has blocks of 48 KiB, which the buffers of 1 MiB do not end with. */
  @ParameterizedTest
  @CsvSource({"1048576, 16384", "134217729, 49152"})
  void storedFormatIsVersion1(int length, int blockBytes) throws IOException {
    Path file = folder.resolve("zeros.tsfile");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(length);
    }
    FileKey zeros = new FileKey(file, length, DurableFiles.crc32c(file));
    ByteBuffer expected = ByteBuffer.allocate(20_000);
    expected.putInt(1).putLong(length).putInt(zeros.crc32c());
    for (int at = 0; at < length; at += blockBytes) {
      expected.putInt(crc32c(new byte[Math.min(blockBytes, length - at)]));
    }
    expected.putInt(crc32c(Arrays.copyOf(expected.array(), expected.position())));

    BlockChecksums.create(zeros);

    assertThat(folder.resolve("zeros.tsfile.crc"))
        .hasBinaryContent(Arrays.copyOf(expected.array(), expected.position()));
    try (OpenTsFile open = OpenTsFile.open(file)) {
      assertThat(open.verifyReads(zeros)).as("verified as a whole").isFalse();
      assertThat(open.read(length - 100_000, 100_000).array()).containsOnly(0);
    }
  }

  private static int crc32c(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
