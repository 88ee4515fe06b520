package io.sluice.storage.tsfile.write;

import io.sluice.common.iotdb.Version3Writer;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.Definitions;
import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.IDeviceID;
import org.apache.tsfile.file.metadata.statistics.Statistics;
import org.apache.tsfile.write.writer.TsFileIOWriter;

/**
 * A TsFile being written under a temporary name beside its target. It gets its name by {@link
 * #commit}, once it is whole; closed before that, nothing of it is left. Not thread-safe.
 */
public final class NewTsFile implements AutoCloseable {
  private static final String TEMPORARY_SUFFIX = ".unfinished";

  /** Many regions may write a file at the same time. */
  private static final long INDEX_HEAP_BYTES_MAX =
      Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 64);

  /** With fewer rows, the compact form of a chunk saves too little for its CPU time. */
  private static final int COMPACT_ROWS_MIN = 128;

  private static final int MASK_BITS = 0xC0;
  private static final int PAGES_BITS = 0x3F;
  private static final int SINGLE_PAGE = 5;

  private final Path target;
  private final Path temporary;
  private final ChecksummedOutput output;
  private final TsFileDialect dialect;
  private final TsFileIOWriter writer;
  private final PageCompressor compressor = new PageCompressor();
  private final Definitions definitions = new Definitions();
  private boolean deviceIsCompact;
  private long firstTime = Long.MAX_VALUE;
  private long lastTime = Long.MIN_VALUE;
  private long points;
  private boolean committed;

  public NewTsFile(Path target) throws IOException {
    this(target, TsFileDialect.SLUICE);
  }

  public NewTsFile(Path target, TsFileDialect dialect) throws IOException {
    this.dialect = dialect;
    this.target = target;
    this.temporary = target.resolveSibling(target.getFileName() + TEMPORARY_SUFFIX);
    Path spillFile = target.resolveSibling(target.getFileName() + ".index" + TEMPORARY_SUFFIX);
    if (Files.exists(target)) {
      throw new FileAlreadyExistsException(target.toString());
    }
    // A killed process may have left it.
    Files.deleteIfExists(temporary);
    output = new ChecksummedOutput(temporary);
    try {
      writer =
          dialect == TsFileDialect.IOTDB_1
              ? new Version3Writer(output)
              : new SpillingWriter(output, spillFile, INDEX_HEAP_BYTES_MAX);
    } catch (IOException | RuntimeException e) {
      output.release();
      Files.deleteIfExists(temporary);
      throw e;
    }
  }

  public TsFileDialect dialect() {
    return dialect;
  }

  /**
   * The library's writer for chunk groups and chunks. Written points must be reported to {@link
   * #count}.
   */
  public TsFileIOWriter writer() {
    return writer;
  }

  /** Returns whether so many rows of a series may be stored otherwise than it is defined. */
  public boolean compacts(long rows) {
    return dialect == TsFileDialect.COMPACT && rows >= COMPACT_ROWS_MIN;
  }

  /** Notes that the chunks of the current device do not show its definition. */
  public void markCompact() {
    deviceIsCompact = true;
  }

  PageCompressor compressor() {
    return compressor;
  }

  /** Ends the chunk group of a device, which must be its only one in a compact file. */
  public void endDevice(IDeviceID id, boolean aligned, List<SeriesSpec> series) throws IOException {
    writer.endChunkGroup();
    if (deviceIsCompact) {
      definitions.add(DeviceIds.pathOf(id), Definitions.Device.of(aligned, series));
    }
    deviceIsCompact = false;
  }

  /**
   * Moves the index entries so far to disk if they take much heap. Call it only between devices,
   * and only if devices are written in the ascending order of their ids.
   */
  public void spillIndex() throws IOException {
    writer.checkMetadataSizeAndMayFlush();
  }

  /**
   * Adds {@code count} points between two times, both inclusive, to the file's {@link
   * SealedFileWriter.Facts}.
   */
  public void count(long first, long last, long count) {
    firstTime = Math.min(firstTime, first);
    lastTime = Math.max(lastTime, last);
    points += count;
  }

  public long points() {
    return points;
  }

  /** The bytes of a chunk after its header. */
  @FunctionalInterface
  public interface Pages {
    /** Fills {@code target} with the bytes that begin at {@code offset}. */
    void read(int offset, ByteBuffer target) throws IOException;
  }

  /** Writes a chunk of another file as it is. */
  public void copyChunk(ChunkHeader header, Statistics<?> statistics, Pages pages)
      throws IOException {
    // The library's own method to copy chunks loses the flags of time and value columns.
    int pageCount = (header.getChunkType() & PAGES_BITS) == SINGLE_PAGE ? 1 : 2;
    writer.startFlushChunk(
        dialect.measurement(header.getMeasurementID()),
        header.getCompressionType(),
        header.getDataType(),
        header.getEncodingType(),
        statistics,
        header.getDataSize(),
        pageCount,
        header.getChunkType() & MASK_BITS);
    output.copy(pages, header.getDataSize());
    writer.endCurrentChunk();
  }

  /** Writes the chunk of an aligned device's column that has no point in the current round. */
  public void writeEmptyColumn(SeriesSpec spec) throws IOException {
    writer.writeEmptyValueChunk(
        dialect.measurement(spec.measurement()),
        spec.compression(),
        spec.type(),
        dialect.encoding(spec.type(), spec.encoding()),
        Statistics.getStatsByType(spec.type()));
  }

  /** Ends the file, makes it durable and gives it its name. */
  public SealedFileWriter.Facts commit() throws IOException {
    return finish(true);
  }

  /** Like {@link #commit}, for a file that is not needed after a crash. */
  public SealedFileWriter.Facts commitWithoutSync() throws IOException {
    return finish(false);
  }

  private SealedFileWriter.Facts finish(boolean durable) throws IOException {
    writer.endFile();
    if (!definitions.isEmpty()) {
      ((SpillingWriter) writer).addProperty(Definitions.PROPERTY, definitions.encode());
    }
    output.finish();
    if (Files.exists(target)) {
      throw new FileAlreadyExistsException(target.toString());
    }
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    try {
      // Linux file systems make the file's name durable too, so the folder needs no fsync.
      if (durable) {
        output.sync();
      }
      output.release();
    } catch (IOException e) {
      Files.deleteIfExists(target);
      throw e;
    }
    committed = true;
    return new SealedFileWriter.Facts(
        output.getPosition(), output.crc32c(), new TimeRange(firstTime, lastTime), points);
  }

  @Override
  public void close() throws IOException {
    compressor.close();
    if (!committed) {
      output.release();
      Files.deleteIfExists(temporary);
    }
    if (writer instanceof SpillingWriter spilling) {
      spilling.deleteSpillFile();
    }
  }
}
