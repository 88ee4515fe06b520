package io.sluice.storage.read;

import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.ScanOrder;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.EnumSet;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/**
 * Series of one region, summarized: a row for each pane in which any of them has a point, at the
 * first moment of the pane, with the statistics of the first series, then of the second.
 *
 * @param scan which series and times, ascending; its limit is of rows
 * @param statistics of each series; null for one that has no such, see {@link Statistic#known}
 * @param querySeries the number of series in all requests of the query
 */
public record SummaryScan(
    ScanRequest scan, Panes panes, List<Statistic> statistics, StepRule steps, int querySeries) {
  /** Creates the only request of a query. */
  public SummaryScan(ScanRequest scan, Panes panes, List<Statistic> statistics) {
    this(scan, panes, statistics, StepRule.PLAIN, scan.columns().size());
  }

  public SummaryScan with(ScanRequest other) {
    return new SummaryScan(other, panes, statistics, steps, querySeries);
  }

  /** Returns the most heap that the answer takes. */
  public long answerBytes() {
    double span = (double) scan.times().last() - (double) scan.times().first();
    double rows = panes.stepMs() == 0 ? 1 : Math.max(0, span) / (double) panes.stepMs() + 2;
    long rowsMax = scan.limitRows() == 0 ? Integer.MAX_VALUE : scan.limitRows();
    return BlockSizes.of(
        Math.min((long) rows, rowsMax), (long) scan.columns().size() * statistics.size());
  }

  /** Types of the columns. */
  public List<TSDataType> types() {
    return Statistic.types(scan.types(), statistics);
  }

  /**
   * The order in which the first point alone gives the statistics; null when all points are needed.
   */
  ScanOrder firstIn() {
    if (panes.stepMs() != 0) {
      return null;
    } else if (EnumSet.of(Statistic.LAST_MS, Statistic.LAST).containsAll(statistics)) {
      return ScanOrder.DESCENDING;
    }
    return EnumSet.of(Statistic.FIRST_MS, Statistic.FIRST).containsAll(statistics)
        ? ScanOrder.ASCENDING
        : null;
  }

  /** The request for the panes behind a row; null when that was the last pane. */
  public SummaryScan after(long rowMs) {
    long lastMs = panes.lastMs(rowMs);
    return lastMs >= scan.times().last() ? null : with(scan.from(lastMs + 1));
  }
}
