package io.sluice.storage.tsfile.write;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.common.constant.TsFileConstant;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** The rows of a time chunk and of its value chunks, whose pages all hold the same rows. */
public final class Round {
  private static final String TIME_COLUMN = "";

  private final List<long[]> pages;
  private final int rows;

  /** Creates a round from the ascending timestamps of each page. */
  public Round(List<long[]> pages) {
    this.pages = pages;
    this.rows = pages.stream().mapToInt(page -> page.length).sum();
  }

  /** Divides the timestamps that begin at {@code from} into pages. */
  static Round of(long[] times, int from, List<Integer> pageEnds) {
    List<long[]> pages = new ArrayList<>();
    int start = from;
    for (int end : pageEnds) {
      pages.add(Arrays.copyOfRange(times, start, end));
      start = end;
    }
    return new Round(pages);
  }

  /** Writes the time chunk into the open chunk group. */
  void writeTimes(NewTsFile file) throws IOException {
    boolean compact = file.compacts(rows);
    CompressionType codec = compact ? CompressionType.ZSTD : CompressionType.LZ4;
    var chunk = new ChunkBuilder(TIME_COLUMN, TSDataType.VECTOR, TSEncoding.TS_2DIFF, codec);
    for (long[] times : pages) {
      PageBytes bytes = ChunkEncoder.encodeTimes(times, times.length, compact);
      chunk.add(
          bytes.length(),
          compact
              ? file.compressor().zstd(bytes, PageCompressor.Search.RUNS)
              : PageCompressor.compress(bytes, codec),
          new PointBatch(TSDataType.INT64, times, times, times.length));
    }
    chunk.writeTo(file.writer(), TsFileConstant.TIME_COLUMN_MASK);
    if (compact) {
      file.markCompact();
    }
  }

  /**
   * Writes the points between the first and the last row, which must all have a row, as a value
   * chunk. It is empty if there are none.
   */
  public void writeValues(NewTsFile file, SeriesSpec spec, PointBatch points) throws IOException {
    long[] lastPage = pages.get(pages.size() - 1);
    PointBatch all =
        PageSlices.within(points, new TimeRange(pages.get(0)[0], lastPage[lastPage.length - 1]));
    var chunk = new ChunkEncoder(file, spec, all, rows);
    int from = 0;
    for (long[] times : pages) {
      int to = PageSlices.after(all.times(), all.count(), times[times.length - 1]);
      PointBatch page = PageSlices.of(all, from, to);
      chunk.add(presence(times, page), page);
      from = to;
    }
    chunk.write(TsFileConstant.VALUE_COLUMN_MASK);
  }

  /** Begins a value page: the number of its rows, and a bit for each row that has a value. */
  private static PageBytes presence(long[] times, PointBatch page) {
    PageBytes bytes = new PageBytes();
    bytes.bits(times.length, Integer.SIZE);
    if (page.count() == times.length) {
      for (int row = 0; row < times.length; row += Long.SIZE) {
        int width = Math.min(Long.SIZE, times.length - row);
        bytes.bits(-1L >>> (Long.SIZE - width), width);
      }
    } else if (page.count() > 0) {
      int point = 0;
      for (long time : times) {
        int present = point < page.count() && page.times()[point] == time ? 1 : 0;
        bytes.bits(present, 1);
        point += present;
      }
    }
    return bytes;
  }
}
