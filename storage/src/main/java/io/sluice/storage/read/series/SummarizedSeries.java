package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.storage.tsfile.read.ToldPoints;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Summaries of one series by pane, in order. For a chunk or a page within one pane, its statistics
 * are used instead of its points. Not thread-safe.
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
      TSDataType type, Panes panes, List<Statistic> statistics, int panesMax, long lastStart) {
    this.type = type;
    this.panes = panes;
    this.needs = Summary.Needs.of(statistics);
    this.columns = new PaneColumns(type, statistics);
    this.panesMax = panesMax;
    this.lastStart = lastStart;
  }

  /** Summarizes the result of {@link ScanSources#indexed}. To be called once. */
  public PaneColumns read(MergedSeries series) throws StatusException {
    boolean more = true;
    while (more) {
      ToldPoints told = series.nextStatistics(this::known);
      KeyedPoints run = told == null ? series.nextRun() : null;
      more = told == null ? run != null && add(run) : add(told);
    }
    closePane();
    return columns;
  }

  private boolean add(ToldPoints told) {
    if (!enterPaneOf(told.times().first())) {
      return false;
    }
    pane.add(told);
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

  private boolean known(ToldPoints next) {
    return next.times().last() <= panes.lastMs(next.times().first())
        && (!needs.values() || Summary.complete(type, next))
        && (!needs.sum() || Summary.exactSum(type, next));
  }
}
