package io.sluice.storage.tsfile.write;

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

/**
 * Writes the columns of an aligned device as rounds: a time chunk, then a value chunk per column
 * whose pages hold the same rows. Every round has every column, an empty chunk where a column has
 * no point: readers pair the chunks by their number.
 */
public final class AlignedChunks {
  private static final TSEncoding TIME_ENCODING = TSEncoding.TS_2DIFF;
  private static final CompressionType TIME_COMPRESSION = CompressionType.LZ4;
  private static final String TIME_COLUMN = "";

  /** A round is decoded as a whole when it must be cut: the wider the device, the fewer rows. */
  private static final int ROUND_POINTS_MAX = 1 << 20;

  private final SealOptions options;

  public AlignedChunks(SealOptions options) {
    this.options = options;
  }

  /** Writes all points into the chunk group that is open; some columns may have none. */
  public void write(NewTsFile file, List<SealedFileWriter.Column> columns) throws IOException {
    AlignedRows rows = AlignedRows.of(columns);
    int[] sizes = widest(rows, columns);
    List<ValueEncoder> encoders =
        columns.stream()
            .map(column -> SafeEncoding.encoder(column.spec(), column.points(), file.dialect()))
            .toList();
    int from = 0;
    while (from < rows.count()) {
      List<Integer> pageEnds = pagesOfRound(sizes, from, rows.count(), columns.size());
      writeTimes(file, rows, from, pageEnds);
      for (int i = 0; i < columns.size(); i++) {
        writeColumn(file, rows, columns.get(i), encoders.get(i), from, pageEnds);
      }
      from = pageEnds.get(pageEnds.size() - 1);
    }
    for (SealedFileWriter.Column column : columns) {
      PointBatch points = column.points();
      if (points.count() > 0) {
        file.count(points.times()[0], points.times()[points.count() - 1], points.count());
      }
    }
  }

  /**
   * Writes one column of a round whose time chunk is in the open chunk group already.
   *
   * @param pages the timestamps of each page of that time chunk
   * @param column has at least one point, and only at those timestamps
   */
  public static void writeColumn(NewTsFile file, List<long[]> pages, SealedFileWriter.Column column)
      throws IOException {
    List<Integer> pageEnds = new ArrayList<>();
    int end = 0;
    for (long[] page : pages) {
      end += page.length;
      pageEnds.add(end);
    }
    AlignedRows rows = AlignedRows.of(pages.stream().flatMapToLong(Arrays::stream).toArray());
    PointBatch points = column.points();
    ValueEncoder encoder = SafeEncoding.encoder(column.spec(), points, file.dialect());
    writeColumn(file, rows, column, encoder, 0, pageEnds);
    file.count(points.times()[0], points.times()[points.count() - 1], points.count());
  }

  private List<Integer> pagesOfRound(int[] sizes, int from, int end, int columns) {
    List<Integer> pageEnds = new ArrayList<>();
    int rowsMax =
        Math.max(
            options.pagePointsMax(),
            Math.min(options.chunkPointsMax(), ROUND_POINTS_MAX / columns));
    int at = from;
    long bytes = 0;
    while (at < end
        && at - from + options.pagePointsMax() <= rowsMax
        && bytes <= options.chunkBytesMax()) {
      int pageEnd = PageSlices.end(sizes, at, end, options);
      for (int i = at; sizes != null && i < pageEnd; i++) {
        bytes += sizes[i];
      }
      at = pageEnd;
      pageEnds.add(at);
    }
    return pageEnds;
  }

  /** Per row the bytes of the largest text or blob, null when no column has any. */
  private static int[] widest(AlignedRows rows, List<SealedFileWriter.Column> columns) {
    int[] widest = null;
    for (SealedFileWriter.Column column : columns) {
      int[] sizes = PageSlices.sizes(column.points());
      if (sizes == null) {
        continue;
      }
      widest = widest == null ? new int[rows.count()] : widest;
      for (int i = 0, row = 0; i < sizes.length; i++) {
        row = rowOf(rows, column.points().times()[i], row);
        widest[row] = Math.max(widest[row], sizes[i]);
      }
    }
    return widest;
  }

  private static int rowOf(AlignedRows rows, long time, int from) {
    int row = from;
    while (rows.times()[row] != time) {
      row++;
    }
    return row;
  }

  private static void writeTimes(NewTsFile file, AlignedRows rows, int from, List<Integer> pageEnds)
      throws IOException {
    var chunk = new ChunkBuilder(TIME_COLUMN, TSDataType.VECTOR, TIME_ENCODING, TIME_COMPRESSION);
    int at = from;
    for (int pageEnd : pageEnds) {
      long[] times = Arrays.copyOfRange(rows.times(), at, pageEnd);
      PageBytes bytes = new PageBytes();
      TwoDiffEncoder.encode(times, times.length, Long.SIZE, bytes);
      chunk.add(bytes, new PointBatch(TSDataType.INT64, times, times, times.length));
      at = pageEnd;
    }
    chunk.writeTo(file.writer(), TsFileConstant.TIME_COLUMN_MASK);
  }

  private static void writeColumn(
      NewTsFile file,
      AlignedRows rows,
      SealedFileWriter.Column column,
      ValueEncoder encoder,
      int from,
      List<Integer> pageEnds)
      throws IOException {
    SeriesSpec spec = column.spec();
    PointBatch points = column.points();
    String measurement = file.dialect().measurement(spec.measurement());
    var chunk = new ChunkBuilder(measurement, spec.type(), encoder.encoding(), spec.compression());
    int row = from;
    int point = firstAtOrAfter(points, rows.times()[from]);
    for (int pageEnd : pageEnds) {
      int end =
          pageEnd == rows.count() ? points.count() : firstAtOrAfter(points, rows.times()[pageEnd]);
      if (end == point) {
        chunk.addEmpty();
      } else {
        PointBatch page = PageSlices.of(points, point, end);
        PageBytes bytes = presence(rows, row, pageEnd, page);
        encoder.encode(page, bytes);
        chunk.add(bytes, page);
      }
      row = pageEnd;
      point = end;
    }
    chunk.writeTo(file.writer(), TsFileConstant.VALUE_COLUMN_MASK);
  }

  private static int firstAtOrAfter(PointBatch points, long time) {
    int found = Arrays.binarySearch(points.times(), 0, points.count(), time);
    return found >= 0 ? found : -found - 1;
  }

  /** Begins a value page: the number of its rows, and a bit for each row that has a value. */
  private static PageBytes presence(AlignedRows rows, int from, int to, PointBatch page) {
    PageBytes bytes = new PageBytes();
    bytes.bits(to - from, Integer.SIZE);
    if (page.count() == to - from) {
      for (int row = from; row < to; row += Long.SIZE) {
        int width = Math.min(Long.SIZE, to - row);
        bytes.bits(-1L >>> (Long.SIZE - width), width);
      }
    } else {
      for (int row = from, point = 0; row < to; row++) {
        int present = point < page.count() && page.times()[point] == rows.times()[row] ? 1 : 0;
        bytes.bits(present, 1);
        point += present;
      }
    }
    bytes.align();
    return bytes;
  }
}
