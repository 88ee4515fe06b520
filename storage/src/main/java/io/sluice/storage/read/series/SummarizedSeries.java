package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.read.ToldPoints;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Summaries of one series by pane, in order. For a chunk or a page within one pane, its statistics
 * are used instead of its points. Not thread-safe.
 */
public final class SummarizedSeries {
  /** Null if only one point is needed. */
  private final MergedSeries merged;

  private final TSDataType type;
  private final Panes panes;
  private final boolean withValues;
  private final boolean withExtremes;
  private final boolean withSum;

  /**
   * What comes next: the statistics of points that need not be read, or else {@link #points}; both
   * null at the end.
   */
  private ToldPoints told;

  private KeyedPoints points;

  /**
   * @param firstIn the order in which only the first point is needed; null for all points
   * @param statistics that are asked for
   */
  public SummarizedSeries(
      ScanSources sources,
      SeriesKey series,
      TSDataType type,
      TimeRange times,
      ScanOrder firstIn,
      Panes panes,
      List<Statistic> statistics)
      throws StatusException {
    this.type = type;
    this.panes = panes;
    this.withValues = !statistics.stream().allMatch(Statistic::ofTimes);
    this.withSum = statistics.contains(Statistic.SUM);
    this.withExtremes =
        statistics.contains(Statistic.LEAST) || statistics.contains(Statistic.GREATEST);
    if (firstIn == null) {
      merged = sources.indexed(series, type, times);
      advance();
    } else {
      merged = null;
      KeyedPoints first = sources.merged(series, type, times, firstIn, 1).first();
      points = first == null ? null : ascending(first, firstIn);
    }
  }

  private KeyedPoints ascending(KeyedPoints point, ScanOrder order) {
    Object values = PointBatch.newValues(type, 1);
    System.arraycopy(point.values(), point.from(), values, 0, 1);
    return new KeyedPoints(new long[] {order.key(point.firstKey())}, values, 0, 1);
  }

  /** Whether there is another pane with points. */
  public boolean hasNext() {
    return told != null || points != null;
  }

  /** The first moment of the next pane; only when there is one. */
  public long nextMs() {
    return panes.firstMs(firstMs());
  }

  private long firstMs() {
    return told != null ? told.times().first() : points.firstKey();
  }

  /** All points of the next pane. */
  public Summary next() throws StatusException {
    Summary summary = new Summary(type, withValues, withExtremes);
    long lastMs = panes.lastMs(firstMs());
    while (hasNext() && firstMs() <= lastMs) {
      if (told != null) {
        summary.add(told);
        advance();
      } else if (points.lastKey() <= lastMs) {
        summary.add(points);
        advance();
      } else {
        int end = points.position(lastMs + 1);
        summary.add(points.upTo(end));
        points = points.startingAt(end);
      }
    }
    return summary;
  }

  private void advance() throws StatusException {
    told = merged == null ? null : merged.nextStatistics(this::known);
    points = merged == null || told != null ? null : merged.nextRun();
  }

  private boolean known(ToldPoints next) {
    return next.times().last() <= panes.lastMs(next.times().first())
        && (!withValues || Summary.complete(type, next))
        && (!withSum || Summary.exactSum(type, next));
  }
}
