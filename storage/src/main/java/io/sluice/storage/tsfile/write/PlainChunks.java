package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.io.IOException;
import java.util.List;

/** Writes a series of a device that is not aligned, as one or more chunks. */
public final class PlainChunks {
  private final SealOptions options;

  public PlainChunks(SealOptions options) {
    this.options = options;
  }

  /** Writes all of {@code points}, at least one, into the chunk group that is open. */
  public void write(NewTsFile file, SeriesSpec spec, PointBatch points) throws IOException {
    int[] sizes = PageSlices.sizes(points);
    int from = 0;
    while (from < points.count()) {
      List<Integer> pageEnds =
          PageSlices.ofChunk(
              sizes,
              TextLimit.of(points.type()),
              from,
              points.count(),
              options.chunkPointsMax(),
              options);
      PointBatch all = PageSlices.of(points, from, pageEnds.get(pageEnds.size() - 1));
      var chunk = new ChunkEncoder(file, spec, all, all.count());
      for (int to : pageEnds) {
        PointBatch page = PageSlices.of(points, from, to);
        PageBytes head = new PageBytes();
        head.appendWithLength(
            ChunkEncoder.encodeTimes(page.times(), page.count(), chunk.isCompact()));
        chunk.add(head, page);
        from = to;
      }
      chunk.write(0);
    }
  }
}
