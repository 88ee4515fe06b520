package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.compress.ICompressor;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.file.metadata.statistics.Statistics;
import org.apache.tsfile.utils.PublicBAOS;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Compresses encoded pages and writes them as one chunk. Used once. */
final class ChunkBuilder {
  private static final int LZMA2_DICTIONARY_BYTES = 64 << 10;

  private final String measurement;
  private final TSDataType type;
  private final TSEncoding encoding;
  private final CompressionType compression;
  private final Statistics<?> statistics;
  private final List<Page> pages = new ArrayList<>();
  private int contentBytes;

  /** The statistics are null for a page without values. */
  private static final class Page {
    int uncompressedBytes;
    byte[] content;
    Statistics<?> statistics;
  }

  ChunkBuilder(
      String measurement, TSDataType type, TSEncoding encoding, CompressionType compression) {
    this.measurement = measurement;
    this.type = type;
    this.encoding = encoding;
    this.compression = compression;
    this.statistics = Statistics.getStatsByType(type);
  }

  /** Adds the page that holds these points, of which there is at least one. */
  void add(PageBytes encoded, PointBatch points) throws IOException {
    Page page = new Page();
    page.uncompressedBytes = encoded.length();
    page.content =
        compression == CompressionType.UNCOMPRESSED
            ? Arrays.copyOf(encoded.array(), encoded.length())
            : compress(encoded);
    page.statistics = statisticsOf(points);
    statistics.mergeStatistics(page.statistics);
    contentBytes += page.content.length;
    pages.add(page);
  }

  private byte[] compress(PageBytes encoded) throws IOException {
    if (compression == CompressionType.LZMA2) {
      return lzma2(encoded);
    }
    ICompressor compressor = ICompressor.getCompressor(compression);
    if (compression == CompressionType.GZIP) {
      return compressor.compress(encoded.array(), 0, encoded.length());
    }
    byte[] room = new byte[compressor.getMaxBytesForCompression(encoded.length())];
    return Arrays.copyOf(room, compressor.compress(encoded.array(), 0, encoded.length(), room));
  }

  /** The library's compressor needs 93 MB of heap for any page, because of its dictionary. */
  private static byte[] lzma2(PageBytes encoded) throws IOException {
    var options = new LZMA2Options();
    options.setDictSize(LZMA2_DICTIONARY_BYTES);
    var packed = new ByteArrayOutputStream();
    try (var out = new XZOutputStream(packed, options)) {
      out.write(encoded.array(), 0, encoded.length());
    }
    return packed.toByteArray();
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

  /** Writes the chunk. The mask tells plain, time and value chunks apart. */
  void writeTo(TsFileIOWriter file, int mask) throws IOException {
    List<Page> written = statistics.getCount() == 0 ? List.of() : pages;
    PublicBAOS body = new PublicBAOS(contentBytes + 128 * written.size());
    for (Page page : written) {
      ReadWriteForEncodingUtils.writeUnsignedVarInt(page.uncompressedBytes, body);
      if (page.statistics != null) {
        ReadWriteForEncodingUtils.writeUnsignedVarInt(page.content.length, body);
        // A single page has the statistics of its chunk.
        if (written.size() > 1) {
          page.statistics.serialize(body);
        }
        body.write(page.content);
      }
    }
    file.startFlushChunk(
        measurement, compression, type, encoding, statistics, body.size(), written.size(), mask);
    file.writeBytesToStream(body);
    file.endCurrentChunk();
  }
}
