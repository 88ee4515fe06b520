package io.sluice.storage.tsfile.write;

import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Decides where a page or a chunk of texts or blobs ends. Statistics repeat the first and last text
 * of each without compression, so both grow beyond their usual size if the texts are long.
 *
 * <p>Pages grow until their statistics are a small part of the texts. The statistics of chunks form
 * the index, which readers and writers keep on the heap, so chunks grow to several pages.
 *
 * @param pageValues so many long values of equal size share a page
 * @param chunkValues so many long values of equal size share a chunk
 * @param chunkBytesMax a chunk does not grow further once it has this size
 */
public record TextLimit(int pageValues, int chunkValues, int chunkBytesMax) {
  /** The limit for all chunks of a device that are in memory together. */
  private static final int BYTES_MAX = 16 << 20;

  /** A chunk of the largest size has at least this many pages. */
  private static final int PAGES_MIN = 4;

  private static final int PAGE_TEXTS = 12;
  private static final int CHUNK_TEXTS = 8 * PAGE_TEXTS;

  /** The statistics of blobs have no values. */
  private static final TextLimit BLOBS = new TextLimit(1, 1, 0);

  /** Returns the limit for a series that is written on its own. */
  public static TextLimit of(TSDataType type) {
    return ofAligned(List.of(type));
  }

  /** Returns the limit for each series of an aligned device with these types. */
  public static TextLimit ofAligned(List<TSDataType> types) {
    List<TSDataType> binaries = types.stream().filter(TSDataType::isBinary).toList();
    return binaries.stream().allMatch(type -> type == TSDataType.BLOB)
        ? BLOBS
        : new TextLimit(PAGE_TEXTS, CHUNK_TEXTS, BYTES_MAX / binaries.size());
  }

  /** Returns whether a page that has {@code bytes} ends between two values of these sizes. */
  boolean endsPage(int lastBytes, int nextBytes, long bytes, int usualBytes) {
    long grown = bytes + nextBytes;
    return grown > usualBytes
        && (grown > pageBytesMax() || bytes >= ((long) lastBytes + nextBytes) * pageValues / 2);
  }

  /** Returns whether a chunk that has {@code bytes} ends after a value of this size. */
  public boolean endsChunk(int lastBytes, long bytes, int usualBytes) {
    return bytes >= usualBytes
        && (bytes >= chunkBytesMax || bytes >= (long) lastBytes * chunkValues);
  }

  /** Estimates the number of pages for values of equal size, which may be a fraction. */
  double pages(int values, double bytes, int usualBytes) {
    double pageBytes = Math.min(bytes / values * pageValues, pageBytesMax());
    return Math.min(values, bytes / Math.max(usualBytes, pageBytes));
  }

  private int pageBytesMax() {
    return chunkBytesMax / PAGES_MIN;
  }
}
