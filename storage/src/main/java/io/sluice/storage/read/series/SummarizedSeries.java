package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.storage.rollup.Bucket;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Summaries of one series by pane, in order. For a bucket, a chunk or a page within one pane, its
 * statistics are used instead of its points. Not thread-safe.
 */
public final class SummarizedSeries {

  private final TSDataType type;
  private final Panes panes;

  private final Summary.Needs needs;
  private final PaneColumns columns;
  private final int panesMax;
  private final long lastStart;

  /** The open pane, which is null before the first point, and its bounds. */
  private Summary pane;

  private long paneFirst;
  private long paneLast;

  /** Prepares to summarize at most so many panes, none of which starts after {@code lastStart}. */
  public SummarizedSeries(
      TSDataType type,
      Panes panes,
      List<Statistic> statistics,
      StepRule rule,
      int panesMax,
      long lastStart) {
    this.type = type;
    this.panes = panes;
    this.needs = Summary.Needs.of(type, statistics, rule);
    this.columns = new PaneColumns(type, statistics);
    this.panesMax = panesMax;
    this.lastStart = lastStart;
  }

  /** Returns the detail that a bucket needs to be used instead of its points. */
  public Bucket.Detail neededDetail() {
    return needs.detail();
  }

  /** Summarizes the result of {@link ScanSources#summarized}. To be called once. */
  public PaneColumns read(MergedSeries series) throws StatusException {
    boolean more = true;
    while (more) {
      Bucket bucket = series.nextStatistics(this::known);
      KeyedPoints run = bucket == null ? series.nextRun() : null;
      more = bucket == null ? run != null && add(run) : add(bucket);
    }
    closePane();
    return columns;
  }

  private boolean add(Bucket bucket) {
    if (!enterPaneOf(bucket.times().first())) {
      return false;
    }
    pane.add(bucket);
    return true;
  }

  private boolean add(KeyedPoints run) {
    KeyedPoints rest = run;
    while (!rest.empty() && enterPaneOf(rest.firstKey())) {
      int end = rest.lastKey() <= paneLast ? rest.to() : rest.position(paneLast + 1);
      pane.add(rest.upTo(end));
      rest = rest.startingAt(end);
    }
    return rest.empty();
  }

  /** Returns false if the pane of this time is beyond the limits. */
  private boolean enterPaneOf(long time) {
    if (pane != null && time <= paneLast) {
      return true;
    }
    closePane();
    paneFirst = panes.firstMs(time);
    if (columns.rows() == panesMax || paneFirst > lastStart) {
      return false;
    }
    paneLast = panes.lastMs(time);
    pane = new Summary(type, needs);
    return true;
  }

  private void closePane() {
    if (pane != null) {
      columns.add(paneFirst, pane);
      pane = null;
    }
  }

  private boolean known(Bucket next) {
    long first = next.times().first();
    return next.times().last()
            <= (pane != null && first <= paneLast ? paneLast : panes.lastMs(first))
        && needs.areMetBy(next);
  }
}
