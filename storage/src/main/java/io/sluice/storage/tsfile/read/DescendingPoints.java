package io.sluice.storage.tsfile.read;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.BoundarySearch;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.tsfile.file.metadata.IChunkMetadata;

/**
 * Reads the points of a file backwards, and decodes only the chunks that it reaches. It keeps the
 * index of the latest device. Not thread-safe.
 */
public final class DescendingPoints implements BoundarySearch.Points<IOException> {
  private final OpenTsFile file;
  private final Function<SeriesKey, List<TimeRange>> omitted;
  private final Map<String, List<IChunkMetadata>> chunks = new HashMap<>();
  private String device;
  private DeviceIndex index;

  /** Creates a reader that skips some times of each series. */
  public DescendingPoints(OpenTsFile file, Function<SeriesKey, List<TimeRange>> omitted) {
    this.file = file;
    this.omitted = omitted;
  }

  @Override
  public void descend(SeriesKey series, TimeRange times, Predicate<Point> consumer)
      throws IOException {
    List<IChunkMetadata> all = chunksOf(series);
    DeletedRanges hidden = DeletedRanges.of(omitted.apply(series)).butOnly(times);
    for (int number = all.size() - 1; number >= 0; number--) {
      IChunkMetadata chunk = all.get(number);
      if (hidden.cover(ChunkFacts.of(chunk).times())) {
        continue;
      }
      PointBatch points = read(chunk, hidden);
      for (int i = points.count() - 1; i >= 0; i--) {
        if (!consumer.test(new Point(points.times()[i], Array.get(points.values(), i)))) {
          return;
        }
      }
    }
  }

  private List<IChunkMetadata> chunksOf(SeriesKey series) throws IOException {
    if (!series.device().equals(device)) {
      index = DeviceIndex.read(file, DeviceIds.of(series.device()));
      device = series.device();
      chunks.clear();
      index.series().forEach(one -> chunks.put(one.measurement(), one.chunks()));
    }
    return chunks.getOrDefault(series.measurement(), List.of());
  }

  private PointBatch read(IChunkMetadata chunk, DeletedRanges hidden) throws IOException {
    List<long[]> rows =
        index.sharesTimes()
            ? ChunkPoints.rows(file, layoutOf(index.times().get(index.roundOf(file, chunk))))
            : null;
    return ChunkPoints.read(file, layoutOf(chunk), rows, hidden);
  }

  private ChunkLayout layoutOf(IChunkMetadata chunk) throws IOException {
    return ChunkLayout.read(file, ChunkFacts.of(chunk));
  }
}
