package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * Encodes one chunk of a series, either as its definition requests or in the smallest of a few
 * forms (ADR 105). Used once.
 */
final class ChunkEncoder {
  /** A page with fewer bytes for each point is not worth an attempt with another encoding. */
  private static final int SMALL_POINT_BYTES = 1;

  private static final int ZERO_BITS_MIN = 4;

  private final NewTsFile file;
  private final SeriesSpec spec;
  private final PointBatch points;
  private final boolean compact;
  private final List<Page> pages = new ArrayList<>();

  /** The values of a page follow its head, which has their timestamps or their rows. */
  private record Page(PageBytes head, PointBatch points) {}

  private interface Values {
    void encode(PointBatch page, PageBytes out) throws IOException;
  }

  private interface Compression {
    byte[] apply(PageBytes encoded) throws IOException;
  }

  private record Form(
      TSEncoding encoding, Values values, CompressionType codec, Compression compression) {}

  /** Starts a chunk of these points, which lie in so many rows. */
  ChunkEncoder(NewTsFile file, SeriesSpec spec, PointBatch points, int rows) {
    this.file = file;
    this.spec = spec;
    this.points = points;
    // The other compressors are deliberate choices. These are the defaults of Sluice and IoTDB.
    this.compact =
        file.compacts(rows)
            && (spec.compression() == CompressionType.SNAPPY
                || spec.compression() == CompressionType.LZ4);
  }

  /** Returns whether the chunk is compressed with ZSTD instead of the compressor of its series. */
  boolean isCompact() {
    return compact;
  }

  /** Encodes the timestamps of a page, for ZSTD if it is {@code compact}. */
  static PageBytes encodeTimes(long[] times, int count, boolean compact) {
    var bytes = new PageBytes();
    if (compact) {
      UniformTwoDiff.encode(times, count, Long.SIZE, bytes);
    } else {
      TwoDiffEncoder.encode(times, count, Long.SIZE, bytes);
    }
    return bytes;
  }

  /** Adds the next page. A page of a value column may have no points. */
  void add(PageBytes head, PointBatch page) {
    pages.add(new Page(head, page));
  }

  /** Writes the chunk into the open chunk group. The mask tells plain and value chunks apart. */
  void write(int mask) throws IOException {
    if (points.count() == 0) {
      file.writeEmptyColumn(spec);
      return;
    }
    (compact ? smallest() : asDefined()).writeTo(file.writer(), mask);
    file.count(points.times()[0], points.times()[points.count() - 1], points.count());
  }

  private ChunkBuilder asDefined() throws IOException {
    ValueEncoder encoder = SafeEncoding.encoder(spec, points, file.dialect());
    return build(
        pages,
        new Form(
            encoder.encoding(),
            encoder::encode,
            spec.compression(),
            encoded -> PageCompressor.compress(encoded, spec.compression())));
  }

  private ChunkBuilder smallest() throws IOException {
    file.markCompact();
    TSEncoding encoding = SafeEncoding.of(spec, points);
    if (encoding == TSEncoding.GORILLA && SafeEncoding.isFraction(spec.type())) {
      return smallestOfFractions();
    }
    if (encoding == TSEncoding.TS_2DIFF) {
      return build(pages, differences(ChunkEncoder::encodeIntegers));
    }
    return build(pages, zstd(encoding, PageCompressor.Search.VALUES));
  }

  private static void encodeIntegers(PointBatch page, PageBytes out) {
    long[] integers = new ValueEncoder(TSEncoding.TS_2DIFF, 0).integers(page);
    UniformTwoDiff.encode(integers, page.count(), ValueEncoder.bitsOf(page), out);
  }

  /** Encodes differences, and then tries the other forms that are smaller for a typical page. */
  private ChunkBuilder smallestOfFractions() throws IOException {
    ChunkBuilder smallest = build(pages, differences(FractionPage::encode));
    int typical = typicalPage(smallest);
    Page sample = pages.get(typical);
    if (smallest.contentBytes(typical) < SMALL_POINT_BYTES * sample.points().count()) {
      return smallest;
    }
    for (Form form : alternatives(sample.points())) {
      ChunkBuilder trial = build(List.of(sample), form);
      if (trial.contentBytes() < smallest.contentBytes(typical)) {
        ChunkBuilder whole = pages.size() == 1 ? trial : build(pages, form);
        smallest = whole.contentBytes() < smallest.contentBytes() ? whole : smallest;
      }
    }
    return smallest;
  }

  /** Returns the page that holds the middle byte of a chunk. */
  private static int typicalPage(ChunkBuilder chunk) {
    int page = 0;
    for (int left = chunk.contentBytes() / 2; left >= chunk.contentBytes(page); page++) {
      left -= chunk.contentBytes(page);
    }
    return page;
  }

  /**
   * PLAIN suits the few levels of a scaled integer, and GORILLA suits values that end in zero bits.
   */
  private List<Form> alternatives(PointBatch sample) {
    List<Form> forms = new ArrayList<>();
    long[] patterns = ValueEncoder.patterns(sample);
    if (Repetitions.areCommon(patterns, sample.count())) {
      forms.add(zstd(TSEncoding.PLAIN, PageCompressor.Search.VALUES));
    }
    if (Arrays.stream(patterns)
        .allMatch(bits -> Long.numberOfTrailingZeros(bits) >= ZERO_BITS_MIN)) {
      forms.add(zstd(TSEncoding.GORILLA, PageCompressor.Search.RUNS));
    }
    return forms;
  }

  private Form differences(Values values) {
    return new Form(
        TSEncoding.TS_2DIFF,
        values,
        CompressionType.ZSTD,
        encoded -> file.compressor().zstd(encoded, PageCompressor.Search.RUNS));
  }

  private Form zstd(TSEncoding encoding, PageCompressor.Search search) {
    return new Form(
        encoding,
        new ValueEncoder(encoding, 0)::encode,
        CompressionType.ZSTD,
        encoded -> file.compressor().zstd(encoded, search));
  }

  private ChunkBuilder build(List<Page> wanted, Form form) throws IOException {
    var chunk =
        new ChunkBuilder(
            file.dialect().measurement(spec.measurement()),
            spec.type(),
            form.encoding(),
            form.codec());
    for (Page page : wanted) {
      if (page.points().count() == 0) {
        chunk.addEmpty();
        continue;
      }
      var bytes = new PageBytes();
      bytes.append(page.head().array(), page.head().length());
      form.values().encode(page.points(), bytes);
      chunk.add(bytes.length(), form.compression().apply(bytes), page.points());
    }
    return chunk;
  }
}
