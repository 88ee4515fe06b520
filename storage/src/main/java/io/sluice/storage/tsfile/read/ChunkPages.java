package io.sluice.storage.tsfile.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;

/** The pages of one chunk that hold points, by ascending time. Not thread-safe. */
public final class ChunkPages {
  private final SealedFileReader reader;
  private final ChunkSpan chunk;
  private final ChunkLayout layout;
  private final int[] filled;
  private ChunkLayout rowLayout;

  ChunkPages(SealedFileReader reader, ChunkSpan chunk, ChunkLayout layout) {
    this.reader = reader;
    this.chunk = chunk;
    this.layout = layout;
    int[] numbers = new int[layout.pages().size()];
    int count = 0;
    for (int i = 0; i < numbers.length; i++) {
      if (layout.pages().get(i).points() > 0) {
        numbers[count++] = i;
      }
    }
    this.filled = java.util.Arrays.copyOf(numbers, count);
  }

  public int count() {
    return filled.length;
  }

  /** Smallest and largest time stamp of a page. */
  public TimeRange times(int page) {
    ChunkLayout.Page found = layout.pages().get(filled[page]);
    return new TimeRange(found.firstTime(), found.lastTime());
  }

  /** The statistics of a page's points. */
  public ToldPoints told(int page) {
    ChunkLayout.Page found = layout.pages().get(filled[page]);
    // If the chunk has only one page, the chunk has its statistics.
    return new ToldPoints(
        chunk.type(),
        times(page),
        found.points(),
        found.statistics() == null ? chunk.statistics() : found.statistics());
  }

  /** How many points a page has. */
  public int points(int page) {
    return layout.pages().get(filled[page]).points();
  }

  /** Returns the heap for the points of a page. */
  public long decodedBytes(int page) {
    ChunkLayout.Page found = layout.pages().get(filled[page]);
    long arrayBytes = (long) found.points() * PointBatch.POINT_BYTES;
    return chunk.type().isBinary()
        ? arrayBytes + (long) found.points() * PointBatch.BINARY_BYTES + found.plainBytes()
        : arrayBytes;
  }

  /** Returns the further heap that is needed while a page is decoded. */
  public long decodingBytes(int page) {
    ChunkLayout.Page found = layout.pages().get(filled[page]);
    return (long) found.points() * PointBatch.POINT_BYTES
        + found.storedBytes()
        + found.plainBytes();
  }

  /**
   * Decodes a page, or takes it from the cache.
   *
   * @throws StatusException when the file cannot be read or is corrupt
   */
  public PointBatch read(int page) throws StatusException {
    return reader.page(chunk, layout, rowLayout(), filled[page]);
  }

  FileKey file() {
    return chunk.file();
  }

  ChunkLayout layout() {
    return layout;
  }

  /** Returns the position of a page in the layout, which includes the empty pages. */
  int number(int page) {
    return filled[page];
  }

  /** Returns the layout of the time chunk, or null unless the device is aligned. */
  ChunkLayout rowLayout() throws StatusException {
    if (chunk.rows() != null && rowLayout == null) {
      rowLayout = reader.rowLayout(chunk, layout);
    }
    return rowLayout;
  }
}
