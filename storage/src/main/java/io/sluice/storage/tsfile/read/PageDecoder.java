package io.sluice.storage.tsfile.read;

import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Decodes pages into primitive arrays, and compares the result with the page's statistics: TsFiles
 * have no checksums, and the decoders accept any bytes. Stateless.
 */
public final class PageDecoder {
  /** Above the largest frame a client may send, which bounds a single value. */
  public static final int PLAIN_BYTES_MAX = 128 << 20;

  private static final int FIRST_BIT = 0x80;

  /** A time and a value, with the copies that decoding makes. */
  private static final int POINT_BYTES = 32;

  private static final int TEXT_POINT_BYTES = 64;

  private static final long PAGE_HEAP_BYTES_MAX = Runtime.getRuntime().maxMemory() / 2;

  private PageDecoder() {}

  /** Returns whether one page may take this much of the heap. */
  static boolean fits(long bytes) {
    return bytes <= PAGE_HEAP_BYTES_MAX;
  }

  /** A page of a series that is not aligned. */
  public static PointBatch points(FileBytes file, ChunkHeader header, ChunkLayout.Page page)
      throws IOException {
    return points(file, header, page, new PageArrays());
  }

  static PointBatch points(
      FileBytes file, ChunkHeader header, ChunkLayout.Page page, PageArrays arrays)
      throws IOException {
    return decode(
        file,
        header,
        page,
        arrays,
        body -> {
          int timeBytes = ReadWriteForEncodingUtils.readUnsignedVarInt(body);
          ByteBuffer times = body.slice(body.position(), timeBytes);
          body.position(body.position() + timeBytes);
          long[] decoded = times(times, TSEncoding.TS_2DIFF, page.points(), arrays);
          Object values = values(body, header, page.points(), arrays);
          PointBatch points = new PointBatch(header.getDataType(), decoded, values, page.points());
          checkTimes(file, page, points);
          return points;
        });
  }

  /** A page of an aligned device's time column. */
  public static long[] times(FileBytes file, ChunkHeader header, ChunkLayout.Page page)
      throws IOException {
    return times(file, header, page, new PageArrays());
  }

  static long[] times(FileBytes file, ChunkHeader header, ChunkLayout.Page page, PageArrays arrays)
      throws IOException {
    return decode(
        file,
        header,
        page,
        arrays,
        body -> {
          long[] times = times(body, header.getEncodingType(), page.points(), arrays);
          checkTimes(file, page, new PointBatch(TSDataType.INT64, times, times, times.length));
          return times;
        });
  }

  /**
   * A page of an aligned device's value column, as the points it has.
   *
   * @param times all rows of the page
   */
  public static PointBatch points(
      FileBytes file, ChunkHeader header, ChunkLayout.Page page, long[] times) throws IOException {
    return points(file, header, page, times, new PageArrays());
  }

  static PointBatch points(
      FileBytes file, ChunkHeader header, ChunkLayout.Page page, long[] times, PageArrays arrays)
      throws IOException {
    if (page.points() == 0) {
      Object none = PointBatch.newValues(header.getDataType(), 0);
      return new PointBatch(header.getDataType(), new long[0], none, 0);
    }
    return decode(
        file,
        header,
        page,
        arrays,
        body -> {
          int rows = body.getInt();
          if (rows != times.length) {
            throw new IllegalStateException(rows + " rows of " + times.length);
          }
          byte[] present = new byte[(rows + 7) / 8];
          body.get(present);
          long[] own = timesOf(times, present, page.points());
          Object values = values(body.slice(), header, page.points(), arrays);
          PointBatch points = new PointBatch(header.getDataType(), own, values, page.points());
          checkTimes(file, page, points);
          return points;
        });
  }

  private interface Decode<T> {
    T from(ByteBuffer body) throws IOException;
  }

  /**
   * Passes on errors of reading, and turns errors of decoding into {@link CorruptFileException}.
   */
  private static <T> T decode(
      FileBytes file,
      ChunkHeader header,
      ChunkLayout.Page page,
      PageArrays arrays,
      Decode<T> decode)
      throws IOException {
    if (page.plainBytes() > PLAIN_BYTES_MAX || page.points() < 1) {
      throw new CorruptFileException(
          file.path(),
          page.points() + " points in " + page.plainBytes() + " bytes at " + page.offset());
    }
    long heapBytes =
        (long) page.points() * (header.getDataType().isBinary() ? TEXT_POINT_BYTES : POINT_BYTES)
            + page.storedBytes()
            + 2L * page.plainBytes();
    if (!fits(heapBytes)) {
      throw new IOException(
          "the page at %d of %s needs %d MB, which is more than half of the heap. Raise SLUICE_HEAP."
              .formatted(page.offset(), file.path(), heapBytes >> 20));
    }
    ByteBuffer stored = file.read(page.offset(), page.storedBytes());
    try {
      return decode.from(plain(header, page, stored, arrays));
    } catch (CorruptFileException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw new CorruptFileException(
          file.path(), "the page at " + page.offset() + " cannot be decoded", e);
    }
  }

  private static long[] timesOf(long[] times, byte[] present, int points) {
    if (points == times.length) {
      int set = 0;
      for (byte eight : present) {
        set += Integer.bitCount(eight & 0xFF);
      }
      if (set == points) {
        return times;
      }
    }
    long[] own = new long[points];
    int next = 0;
    for (int row = 0; row < times.length; row++) {
      if ((present[row / 8] & (FIRST_BIT >>> (row % 8))) != 0) {
        own[next++] = times[row];
      }
    }
    if (next != points) {
      throw new IllegalStateException(next + " rows have a value, not " + points);
    }
    return own;
  }

  private static ByteBuffer plain(
      ChunkHeader header, ChunkLayout.Page page, ByteBuffer stored, PageArrays arrays)
      throws IOException {
    CompressionType compression = header.getCompressionType();
    if (compression == CompressionType.UNCOMPRESSED) {
      return stored;
    }
    byte[] plain = arrays.bytes(page.plainBytes());
    int length = Decompression.into(plain, compression, stored.array());
    if (length != page.plainBytes()) {
      throw new IllegalStateException(length + " bytes of " + page.plainBytes());
    }
    return ByteBuffer.wrap(plain, 0, length);
  }

  private static long[] times(ByteBuffer bytes, TSEncoding encoding, int count, PageArrays arrays) {
    return (long[])
        EncodedValues.decode(bytes, TSDataType.INT64, encoding, arrays.times(count), arrays);
  }

  private static Object values(ByteBuffer bytes, ChunkHeader header, int count, PageArrays arrays) {
    return EncodedValues.decode(
        bytes,
        header.getDataType(),
        header.getEncodingType(),
        arrays.values(header.getDataType(), count),
        arrays);
  }

  private static void checkTimes(FileBytes file, ChunkLayout.Page page, PointBatch points)
      throws CorruptFileException {
    long[] times = points.times();
    int count = points.count();
    if (!ascending(times) || times[0] != page.firstTime() || times[count - 1] != page.lastTime()) {
      throw new CorruptFileException(
          file.path(),
          "the times of the page at " + page.offset() + " are not those of its statistics");
    }
  }

  private static boolean ascending(long[] times) {
    for (int i = 1; i < times.length; i++) {
      if (times[i - 1] >= times[i]) {
        return false;
      }
    }
    return true;
  }
}
