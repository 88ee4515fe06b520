package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.read.ChunkPages;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/**
 * Divides a series' points into stretches by ascending time, reading as little as possible. A chunk
 * is a stretch of its own when all its points are wanted and have the type of the series, no
 * deletion touches it and no other source overlaps it, so that its statistics are valid.
 * Overlapping sources form one stretch, which has to be merged. Not thread-safe.
 */
public final class Stretches {
  private final ScanSources sources;
  private final SealedFileReader reader;
  private final SeriesKey series;
  private final TSDataType type;
  private final TimeRange wanted;
  private final List<Stretch> stretches;
  private int next;

  /**
   * A stretch with neither a chunk nor points has to be merged.
   *
   * @param chunk all of whose points count, null for none
   * @param points those in memory, null for none
   */
  record Stretch(TimeRange times, ChunkSpan chunk, KeyedPoints points) {}

  /**
   * @param firstIn the order in which only the first point is needed; null for all points
   */
  public Stretches(
      ScanSources sources,
      SealedFileReader reader,
      SeriesKey series,
      TSDataType type,
      TimeRange wanted,
      ScanOrder firstIn)
      throws StatusException {
    this.sources = sources;
    this.reader = reader;
    this.series = series;
    this.type = type;
    this.wanted = wanted;
    this.stretches = firstIn == null ? all() : first(firstIn);
    stretches.sort(Comparator.comparingLong(stretch -> stretch.times().first()));
  }

  private List<Stretch> first(ScanOrder order) throws StatusException {
    List<Stretch> one = new ArrayList<>();
    KeyedPoints point = sources.merged(series, type, wanted, order, 1).first();
    if (point != null) {
      long timeMs = order.key(point.firstKey());
      KeyedPoints ascending =
          new KeyedPoints(new long[] {timeMs}, PointBatch.newValues(type, 1), 0, 1);
      System.arraycopy(point.values(), point.from(), ascending.values(), 0, 1);
      one.add(new Stretch(new TimeRange(timeMs, timeMs), null, ascending));
    }
    return one;
  }

  private List<Stretch> all() throws StatusException {
    List<Stretch> all = new ArrayList<>();
    List<ScanSources.Part> parts = sources.parts(series.device());
    List<DeletedRanges> hidden = sources.hidden(parts, series, wanted);
    Predicate<ChunkSpan> current = sources.current(series, type);
    for (int i = 0; i < parts.size(); i++) {
      ScanSources.Part part = parts.get(i);
      DeletedRanges out = hidden.get(i);
      if (part.memory() != null) {
        PointBatch points = part.memory().points(series);
        PointBatch left = points == null || points.count() == 0 ? null : out.leaveOut(points);
        if (left != null && left.count() > 0) {
          PointTypes.check(series, type, left.type(), () -> "memory");
          all.add(
              new Stretch(
                  left.range(),
                  null,
                  ScanOrder.ASCENDING.keyed(ExactConversion.widen(left, type))));
        }
      } else if (!out.cover(part.file().times())) {
        for (ChunkSpan chunk :
            FileSource.visibleChunks(reader, part.fileKey(), series, out, current)) {
          TimeRange own = chunk.values().times();
          all.add(new Stretch(own, out.touch(own) || chunk.type() != type ? null : chunk, null));
        }
      }
    }
    return all;
  }

  /** Null at the end. */
  Stretch next() {
    if (next == stretches.size()) {
      return null;
    }
    Stretch first = stretches.get(next++);
    TimeRange span = first.times();
    while (next < stretches.size() && stretches.get(next).times().overlaps(span)) {
      span = span.span(stretches.get(next++).times());
    }
    return span == first.times() ? first : new Stretch(span, null, null);
  }

  /** The points of a stretch, merged. */
  MergedSeries read(Stretch stretch) {
    TimeRange times = stretch.times().intersect(wanted);
    return sources.merged(series, type, times, ScanOrder.ASCENDING);
  }

  /** The pages of a stretch that is one chunk, all of whose points count. */
  ChunkPages pages(Stretch stretch) throws StatusException {
    return reader.pages(stretch.chunk());
  }
}
