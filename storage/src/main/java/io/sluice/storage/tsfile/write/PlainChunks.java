package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.io.IOException;

/** Writes a series of a device that is not aligned, as one or more chunks. */
public final class PlainChunks {
  private final SealOptions options;

  public PlainChunks(SealOptions options) {
    this.options = options;
  }

  /** Writes all of {@code points}, at least one, into the chunk group that is open. */
  public void write(NewTsFile file, SeriesSpec spec, PointBatch points) throws IOException {
    int[] sizes = PageSlices.sizes(points);
    ValueEncoder encoder = SafeEncoding.encoder(spec, points, file.dialect());
    String measurement = file.dialect().measurement(spec.measurement());
    for (int from = 0; from < points.count(); ) {
      var chunk =
          new ChunkBuilder(measurement, spec.type(), encoder.encoding(), spec.compression());
      int lastPageFrom = from + options.chunkPointsMax() - options.pagePointsMax();
      while (from < points.count()
          && from <= lastPageFrom
          && chunk.contentBytes() <= options.chunkBytesMax()) {
        int to = PageSlices.end(sizes, from, points.count(), options);
        PointBatch page = PageSlices.of(points, from, to);
        chunk.add(encode(page, encoder), page);
        from = to;
      }
      chunk.writeTo(file.writer(), 0);
    }
    file.count(points.times()[0], points.times()[points.count() - 1], points.count());
  }

  private static PageBytes encode(PointBatch page, ValueEncoder encoder) throws IOException {
    PageBytes times = new PageBytes();
    TwoDiffEncoder.encode(page.times(), page.count(), Long.SIZE, times);
    PageBytes bytes = new PageBytes();
    bytes.appendWithLength(times);
    encoder.encode(page, bytes);
    return bytes;
  }
}
