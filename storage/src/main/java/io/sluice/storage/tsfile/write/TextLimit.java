package io.sluice.storage.tsfile.write;

import org.apache.tsfile.enums.TSDataType;

/**
 * Decides where a page or a chunk of texts or blobs ends. Statistics repeat its first and last text
 * without compression, so it grows beyond its usual size until these are a small part of it.
 *
 * @param valuesMin so many long values of equal size share a page
 */
public record TextLimit(int valuesMin) {
  static final TextLimit TEXTS = new TextLimit(12);

  /** The statistics of blobs have no values. */
  static final TextLimit BLOBS = new TextLimit(1);

  /** Only a single value makes a page larger than this. */
  private static final int BYTES_MAX = 4 << 20;

  public static TextLimit of(TSDataType type) {
    return type == TSDataType.TEXT || type == TSDataType.STRING ? TEXTS : BLOBS;
  }

  /**
   * Returns whether a page or chunk that has {@code bytes} ends between two values of these sizes.
   */
  public boolean endsBetween(int lastBytes, int nextBytes, long bytes, int usualBytes) {
    long grown = bytes + nextBytes;
    return grown > usualBytes
        && (grown > BYTES_MAX || bytes >= ((long) lastBytes + nextBytes) * valuesMin / 2);
  }
}
