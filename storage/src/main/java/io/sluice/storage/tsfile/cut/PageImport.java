package io.sluice.storage.tsfile.cut;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.ChunkPoints;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.read.PageDecoder;
import io.sluice.storage.tsfile.write.NewTsFile;
import io.sluice.storage.tsfile.write.PlainChunks;
import io.sluice.storage.tsfile.write.Round;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.common.constant.TsFileConstant;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.MetaMarker;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.statistics.Statistics;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Writes consecutive pages of another program's TsFile as a chunk of the open chunk group.
 *
 * <p>Such a file has no checksum, so every page is decoded once: a corrupt page must not enter a
 * region. The pages are then copied as they are. They are encoded again only if points are deleted,
 * if a page is very large, or if its statistics do not match its values. The last happens when an
 * encoding has rounded the values, and queries would take wrong aggregates from the statistics.
 */
final class PageImport {
  /** Queries and compactions decode whole pages. IoTDB's default limit is 64 KB. */
  private static final int PAGE_BYTES_MAX = 1 << 20;

  private static final int PAGE_POINTS_MAX = 1 << 16;

  private final OpenTsFile in;
  private final NewTsFile out;

  PageImport(OpenTsFile in, NewTsFile out) {
    this.in = in;
    this.out = out;
  }

  /** Copies the time column of an aligned device, and returns the timestamps of each page. */
  List<long[]> times(ChunkLayout pages) throws IOException {
    List<long[]> rows = ChunkPoints.rows(in, pages);
    Statistics<? extends Serializable> statistics = Statistics.getStatsByType(TSDataType.VECTOR);
    for (long[] page : rows) {
      statistics.update(page, page.length);
    }
    statistics.setEmpty(false);
    copy(pages, "", TSDataType.VECTOR, TsFileConstant.TIME_COLUMN_MASK, statistics);
    return rows;
  }

  /**
   * Writes the points that are not deleted.
   *
   * @param rows the result of {@link #times}; null unless the device is aligned
   */
  ImportedFile.Points values(
      SeriesSpec spec, ChunkLayout pages, List<long[]> rows, DeletedRanges deleted)
      throws IOException {
    Statistics<?> statistics = canCopy(spec, pages, deleted) ? verify(pages, rows) : null;
    if (statistics != null) {
      byte mask = rows == null ? 0 : TsFileConstant.VALUE_COLUMN_MASK;
      copy(pages, spec.measurement(), spec.type(), mask, statistics);
      out.count(statistics.getStartTime(), statistics.getEndTime(), statistics.getCount());
      return new ImportedFile.Points(statistics.getCount(), statistics.getStartTime());
    }
    PointBatch points = ChunkPoints.read(in, pages, rows, deleted);
    if (points.count() == 0) {
      if (rows != null) {
        out.writeEmptyColumn(spec);
      }
      return ImportedFile.Points.NONE;
    }
    if (rows == null) {
      new PlainChunks(SealOptions.DEFAULT).write(out, spec, points);
    } else {
      new Round(rows).writeValues(out, spec, points);
    }
    return new ImportedFile.Points(points.count(), points.times()[0]);
  }

  private static boolean canCopy(SeriesSpec spec, ChunkLayout chunk, DeletedRanges deleted) {
    boolean any = false;
    for (ChunkLayout.Page page : chunk.pages()) {
      if (page.points() > 0) {
        any = true;
        if (page.plainBytes() > PAGE_BYTES_MAX
            || page.points() > PAGE_POINTS_MAX
            || deleted.touch(new TimeRange(page.firstTime(), page.lastTime()))) {
          return false;
        }
      }
    }
    return any && chunk.header().getEncodingType() == spec.encoding();
  }

  /** Returns the statistics of all pages, or null if those in a page's header are wrong. */
  private Statistics<?> verify(ChunkLayout chunk, List<long[]> rows) throws IOException {
    ChunkHeader header = chunk.header();
    Statistics<? extends Serializable> all = Statistics.getStatsByType(header.getDataType());
    for (int i = 0; i < chunk.pages().size(); i++) {
      ChunkLayout.Page page = chunk.pages().get(i);
      if (page.points() == 0) {
        continue;
      }
      Statistics<? extends Serializable> actual =
          statisticsOf(
              rows == null
                  ? PageDecoder.points(in, header, page)
                  : PageDecoder.points(in, header, page, rows.get(i)));
      if (page.statistics() != null
          && !Arrays.equals(valueBytes(page.statistics()), valueBytes(actual))) {
        return null;
      }
      all.mergeStatistics(actual);
    }
    return all;
  }

  private static Statistics<? extends Serializable> statisticsOf(PointBatch points) {
    Statistics<? extends Serializable> statistics = Statistics.getStatsByType(points.type());
    long[] times = points.times();
    int count = points.count();
    if (points.values() instanceof double[] doubles) {
      statistics.update(times, doubles, count);
    } else if (points.values() instanceof float[] floats) {
      statistics.update(times, floats, count);
    } else if (points.values() instanceof int[] ints) {
      statistics.update(times, ints, count);
    } else if (points.values() instanceof long[] longs) {
      statistics.update(times, longs, count);
    } else if (points.values() instanceof boolean[] booleans) {
      statistics.update(times, booleans, count);
    } else {
      // The library's statistics of BLOBs accept no batches.
      Binary[] binaries = points.binaries();
      for (int i = 0; i < count; i++) {
        statistics.update(times[i], binaries[i]);
      }
    }
    return statistics;
  }

  /** Returns the serialized statistics without the count and the time range, which come first. */
  private static byte[] valueBytes(Statistics<?> statistics) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int length = statistics.serialize(bytes);
    return Arrays.copyOfRange(bytes.toByteArray(), length - statistics.getStatsSize(), length);
  }

  private void copy(
      ChunkLayout chunk, String measurement, TSDataType type, byte mask, Statistics<?> statistics)
      throws IOException {
    ChunkLayout.Page last = chunk.pages().get(chunk.pages().size() - 1);
    boolean single = chunk.pages().size() == 1;
    // The only page of a chunk has no statistics in its header, so it gets a new header.
    ByteArrayOutputStream pageHeader = new ByteArrayOutputStream();
    if (single) {
      ReadWriteForEncodingUtils.writeUnsignedVarInt(last.plainBytes(), pageHeader);
      ReadWriteForEncodingUtils.writeUnsignedVarInt(last.storedBytes(), pageHeader);
    }
    long from = single ? last.offset() : chunk.bodyOffset();
    int length = (int) (last.offset() + last.storedBytes() - from);
    ByteBuffer body = ByteBuffer.allocate(pageHeader.size() + length);
    in.read(from, body.put(pageHeader.toByteArray()).slice());

    byte marker = single ? MetaMarker.ONLY_ONE_PAGE_CHUNK_HEADER : MetaMarker.CHUNK_HEADER;
    ChunkHeader header =
        new ChunkHeader(
            (byte) (marker | mask),
            measurement,
            body.capacity(),
            type,
            chunk.header().getCompressionType(),
            chunk.header().getEncodingType());
    out.copyChunk(
        header,
        statistics,
        (offset, target) -> target.put(body.array(), offset, target.remaining()));
  }
}
