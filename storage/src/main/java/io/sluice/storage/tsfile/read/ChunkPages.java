package io.sluice.storage.tsfile.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** The pages of one chunk that hold points, by ascending time. Not thread-safe. */
public final class ChunkPages {
  private final SealedFileReader reader;
  private final ChunkSpan chunk;
  private final ChunkLayout layout;
  private final int[] filled;
  private ChunkLayout rowLayout;
  private FileBytes valueBytes;
  private FileBytes rowBytes;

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

  /**
   * Decodes a page, or takes it from the cache.
   *
   * @throws StatusException when the file cannot be read or is corrupt
   */
  public PointBatch read(int page) throws StatusException {
    return reader.page(chunk, layout, rowLayout(), filled[page]);
  }

  /**
   * Reads a page whose points are valid only until {@code arrays} is used again. The usual
   * encodings of numbers bypass the cache, because a long scan would replace its whole content, at
   * a higher cost than that of decoding.
   */
  public PointBatch readInto(PageArrays arrays, int page) throws StatusException {
    TSEncoding encoding = layout.header().getEncodingType();
    if (encoding != TSEncoding.TS_2DIFF && encoding != TSEncoding.GORILLA) {
      return read(page);
    }
    if (valueBytes == null) {
      rowBytes = rowLayout() == null ? null : reader.readAhead(chunk.file(), rowLayout);
      valueBytes = reader.readAhead(chunk.file(), layout);
    }
    return reader.reading(chunk.file(), () -> decode(filled[page], arrays));
  }

  private PointBatch decode(int number, PageArrays arrays) throws IOException {
    ChunkLayout.Page page = layout.pages().get(number);
    if (rowLayout == null) {
      return PageDecoder.points(valueBytes, layout.header(), page, arrays);
    }
    long[] times =
        PageDecoder.times(rowBytes, rowLayout.header(), rowLayout.pages().get(number), arrays);
    return PageDecoder.points(valueBytes, layout.header(), page, times, arrays);
  }

  private ChunkLayout rowLayout() throws StatusException {
    if (chunk.rows() != null && rowLayout == null) {
      rowLayout = reader.rowLayout(chunk, layout);
    }
    return rowLayout;
  }
}
