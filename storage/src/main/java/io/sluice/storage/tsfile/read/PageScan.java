package io.sluice.storage.tsfile.read;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * Reads the pages of one series for an aggregate. The first ones use the cache, up to the share of
 * this series. Caching more would only replace other pages, at a higher cost than that of decoding,
 * so the others overwrite each other. Not thread-safe.
 */
public final class PageScan {
  private final SealedFileReader reader;
  private long cacheablePoints;

  /** The chunk of the last page that was not cached, or null. */
  private UncachedChunk current;

  PageScan(SealedFileReader reader, long cacheablePoints) {
    this.reader = reader;
    this.cacheablePoints = cacheablePoints;
  }

  /** Returns points that are valid until another page of the same chunk is read. */
  public PointBatch read(ChunkPages pages, int page) throws StatusException {
    cacheablePoints -= pages.points(page);
    if (cacheablePoints >= 0 || !isQuickToDecode(pages.layout().header())) {
      return pages.read(page);
    }
    if (current == null || current.pages != pages) {
      current = new UncachedChunk(pages);
    }
    return reader.reading(pages.file(), () -> current.decode(pages.number(page)));
  }

  private static boolean isQuickToDecode(ChunkHeader chunk) {
    TSEncoding encoding = chunk.getEncodingType();
    CompressionType compression = chunk.getCompressionType();
    boolean fractions =
        chunk.getDataType() == TSDataType.FLOAT || chunk.getDataType() == TSDataType.DOUBLE;
    return (encoding == TSEncoding.TS_2DIFF
            || encoding == TSEncoding.GORILLA
            || (encoding == TSEncoding.PLAIN && fractions))
        && compression != CompressionType.GZIP
        && compression != CompressionType.LZMA2;
  }

  private final class UncachedChunk {
    private final ChunkPages pages;
    private final PageArrays arrays = new PageArrays();
    private final FileBytes valueBytes;

    // Both are null unless the device is aligned.
    private final ChunkLayout rows;
    private final FileBytes rowBytes;

    UncachedChunk(ChunkPages pages) throws StatusException {
      this.pages = pages;
      this.valueBytes = reader.readAhead(pages.file(), pages.layout());
      this.rows = pages.rowLayout();
      this.rowBytes = rows == null ? null : reader.readAhead(pages.file(), rows);
    }

    PointBatch decode(int number) throws IOException {
      ChunkHeader header = pages.layout().header();
      ChunkLayout.Page page = pages.layout().pages().get(number);
      if (rows == null) {
        return PageDecoder.points(valueBytes, header, page, arrays);
      }
      long[] times = PageDecoder.times(rowBytes, rows.header(), rows.pages().get(number), arrays);
      return PageDecoder.points(valueBytes, header, page, times, arrays);
    }
  }
}
