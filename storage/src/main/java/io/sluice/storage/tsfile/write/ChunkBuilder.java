package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.file.metadata.statistics.Statistics;
import org.apache.tsfile.utils.PublicBAOS;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;
import org.apache.tsfile.write.writer.TsFileIOWriter;

/** Collects compressed pages and writes them as one chunk. Used once. */
final class ChunkBuilder {

  private final String measurement;
  private final TSDataType type;
  private final TSEncoding encoding;
  private final CompressionType compression;

  private final List<Page> pages = new ArrayList<>();
  private int contentBytes;

  /** The points are null for a page without values. */
  private static final class Page {
    int uncompressedBytes;
    byte[] content;
    PointBatch points;
  }

  ChunkBuilder(
      String measurement, TSDataType type, TSEncoding encoding, CompressionType compression) {
    this.measurement = measurement;
    this.type = type;
    this.encoding = encoding;
    this.compression = compression;
  }

  /** Adds the page that holds these points, of which there is at least one. */
  void add(int uncompressedBytes, byte[] content, PointBatch points) {
    Page page = new Page();
    page.uncompressedBytes = uncompressedBytes;
    page.content = content;
    page.points = points;
    contentBytes += page.content.length;
    pages.add(page);
  }

  private Statistics<?> statisticsOf(PointBatch points) {
    Statistics<?> page = Statistics.getStatsByType(type);
    long[] times = points.times();
    int count = points.count();
    switch (type) {
      case VECTOR -> page.update(times, count);
      case BOOLEAN -> page.update(times, points.booleans(), count);
      case INT32, DATE -> page.update(times, points.ints(), count);
      case INT64, TIMESTAMP -> page.update(times, points.longs(), count);
      case FLOAT -> page.update(times, points.floats(), count);
      case DOUBLE -> page.update(times, points.doubles(), count);
      default -> {
        // The library's statistics of blobs take no batches.
        for (int i = 0; i < count; i++) {
          page.update(times[i], points.binaries()[i]);
        }
      }
    }
    return page;
  }

  /** Adds a page of an aligned column that has no value in any of its rows. */
  void addEmpty() {
    pages.add(new Page());
  }

  /** Returns the size of the compressed pages without their headers. */
  int contentBytes() {
    return contentBytes;
  }

  /** Returns the size of one compressed page without its header. */
  int contentBytes(int page) {
    return pages.get(page).points == null ? 0 : pages.get(page).content.length;
  }

  /**
   * Writes the chunk, which must have a point. The mask tells plain, time and value chunks apart.
   */
  void writeTo(TsFileIOWriter file, int mask) throws IOException {
    Statistics<?> statistics = Statistics.getStatsByType(type);
    PublicBAOS body = new PublicBAOS(contentBytes + 128 * pages.size());
    for (Page page : pages) {
      ReadWriteForEncodingUtils.writeUnsignedVarInt(page.uncompressedBytes, body);
      if (page.points != null) {
        Statistics<?> own = statisticsOf(page.points);
        statistics.mergeStatistics(own);
        ReadWriteForEncodingUtils.writeUnsignedVarInt(page.content.length, body);
        // A single page has the statistics of its chunk.
        if (pages.size() > 1) {
          own.serialize(body);
        }
        body.write(page.content);
      }
    }
    file.startFlushChunk(
        measurement, compression, type, encoding, statistics, body.size(), pages.size(), mask);
    file.writeBytesToStream(body);
    file.endCurrentChunk();
  }
}
