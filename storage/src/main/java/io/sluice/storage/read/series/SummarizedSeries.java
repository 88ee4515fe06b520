package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.storage.tsfile.read.ChunkPages;
import io.sluice.storage.tsfile.read.ToldPoints;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Summaries of one series by pane, in order. For a chunk or a page within one pane, its statistics
 * are used instead of its points. Not thread-safe.
 */
public final class SummarizedSeries {
  private final Stretches stretches;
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
   * The source of further points of the same stretch: merged sources, or the pages of one chunk.
   */
  private MergedSeries reading;

  private ChunkPages pages;
  private int nextPage;

  /**
   * @param statistics that are asked for
   */
  public SummarizedSeries(
      Stretches stretches, TSDataType type, Panes panes, List<Statistic> statistics)
      throws StatusException {
    this.stretches = stretches;
    this.type = type;
    this.panes = panes;
    this.withValues = !statistics.stream().allMatch(Statistic::ofTimes);
    this.withSum = statistics.contains(Statistic.SUM);
    this.withExtremes =
        statistics.contains(Statistic.LEAST) || statistics.contains(Statistic.GREATEST);
    advance();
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
    told = null;
    points = null;
    while (!hasNext()) {
      if (reading != null) {
        points = reading.next();
        reading = points == null ? null : reading;
      } else if (pages != null) {
        takePage();
      } else {
        Stretches.Stretch next = stretches.next();
        if (next == null) {
          return;
        }
        take(next);
      }
    }
  }

  private void take(Stretches.Stretch next) throws StatusException {
    if (next.points() != null) {
      points = next.points();
    } else if (next.chunk() == null) {
      reading = stretches.read(next);
    } else if (known(next.chunk().told())) {
      told = next.chunk().told();
    } else {
      pages = stretches.pages(next);
      nextPage = 0;
    }
  }

  private void takePage() throws StatusException {
    if (nextPage == pages.count()) {
      pages = null;
      return;
    }
    ToldPoints page = pages.told(nextPage);
    if (known(page)) {
      told = page;
    } else {
      points = ScanOrder.ASCENDING.keyed(pages.read(nextPage));
    }
    nextPage++;
  }

  private boolean known(ToldPoints next) {
    return next.times().last() <= panes.lastMs(next.times().first())
        && (!withValues || Summary.complete(type, next))
        && (!withSum || Summary.exactSum(type, next));
  }
}
