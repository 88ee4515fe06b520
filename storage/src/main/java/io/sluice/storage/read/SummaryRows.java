package io.sluice.storage.read;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.read.series.FirstPoints;
import io.sluice.storage.read.series.KeyedPoints;
import io.sluice.storage.read.series.MergedSeries;
import io.sluice.storage.read.series.PaneColumns;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.ScanOrder;
import io.sluice.storage.read.series.ScanSources;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.SummarizedSeries;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Joins the summaries of several series into rows. The series are summarized one after another, so
 * that only the results are in memory.
 */
final class SummaryRows {
  /** With so many series, the indexes of the files are cheaper than the buckets of each series. */
  private static final int MANY_SERIES = 32;

  /** A shorter range is cheaper to read from pages, which are also cached. */
  private static final int BUCKETS_MIN = 8;

  private final SummaryScan request;
  private final ScanSources sources;
  private final int rowsMax;

  /** Start times of the first panes in which any series has a point. */
  private final KeyUnion panes = new KeyUnion();

  SummaryRows(SummaryScan request, ScanSources sources) {
    this.request = request;
    this.sources = sources;
    long limit = request.scan().limitRows();
    this.rowsMax = limit == 0 ? Integer.MAX_VALUE : (int) Math.min(limit, Integer.MAX_VALUE);
  }

  /** As many rows as were asked for; null when there is none. */
  TsBlock read() throws StatusException {
    ScanOrder firstIn = request.firstIn();
    return firstIn == null ? readPanes() : readFirstPoints(firstIn);
  }

  private TsBlock readFirstPoints(ScanOrder order) throws StatusException {
    ScanRequest scan = request.scan();
    FirstPoints points = sources.firstPoints();
    var row = new BlockColumns(ScanOrder.ASCENDING, request.types(), 1);
    row.addRows(new long[] {Long.MIN_VALUE}, 1);
    boolean found = false;
    for (int place = 0; place < scan.columns().size(); place++) {
      KeyedPoints point = points.find(scan.columns().get(place), scan.types().get(place));
      if (point != null) {
        found = true;
        putPoint(place, order.key(point.firstKey()), point, row);
      }
    }
    return found ? row.build() : null;
  }

  private void putPoint(int place, long time, KeyedPoints point, BlockColumns row) {
    int width = request.statistics().size();
    for (int i = 0; i < width; i++) {
      Statistic statistic = request.statistics().get(i);
      if (statistic.ofTimes()) {
        row.set(place * width + i, 0, new long[] {time}, 0, 1);
      } else if (statistic.known(request.scan().types().get(place))) {
        row.set(place * width + i, 0, point.values(), point.from(), 1);
      }
    }
  }

  private TsBlock readPanes() throws StatusException {
    PaneColumns[] columns = new PaneColumns[request.scan().columns().size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = summarize(i);
      if (columns[i].rows() > 0) {
        panes.add(columns[i].starts(), rowsMax);
      }
    }
    if (panes.count() == 0) {
      return null;
    }
    BlockColumns rows = new BlockColumns(ScanOrder.ASCENDING, request.types(), panes.count());
    rows.addRows(panes.keys(), panes.count());
    for (int i = 0; i < columns.length; i++) {
      if (columns[i].rows() > 0) {
        put(i, columns[i], rows);
        columns[i] = null; // the rows hold them now
      }
    }
    return rows.build();
  }

  /** Returns the summaries of one series that may belong to the next rows. */
  private PaneColumns summarize(int place) throws StatusException {
    ScanRequest scan = request.scan();
    TSDataType type = scan.types().get(place);
    long lastStart = panes.count() == rowsMax ? panes.last() : Long.MAX_VALUE;
    var summaries =
        new SummarizedSeries(
            type, request.panes(), request.statistics(), request.steps(), rowsMax, lastStart);
    try (MergedSeries series =
        sources.summarized(
            scan.columns().get(place),
            type,
            request.querySeries(),
            summaries.neededDetail(),
            needsRollup(type))) {
      return summaries.read(series);
    }
  }

  /** Returns whether the rollup of a file is likely to save work, given the times of the file. */
  private Predicate<TimeRange> needsRollup(TSDataType type) {
    Panes windows = request.panes();
    TimeRange times = request.scan().times();
    if ((windows.stepMs() != 0 && windows.stepMs() < sources.bucketTicks())
        || Long.compareUnsigned(times.last() - times.first(), BUCKETS_MIN * sources.bucketTicks())
            < 0) {
      return file -> false;
    }
    boolean prefersIndex =
        (!sources.hasManyFiles() || request.scan().columns().size() >= MANY_SERIES)
            && request.statistics().stream()
                .allMatch(one -> one.isIndexed(type) || !one.known(type));
    return file -> !prefersIndex || file.last() > windows.lastMs(file.first());
  }

  private void put(int place, PaneColumns own, BlockColumns rows) {
    int count = RowMerge.endAt(own.starts(), panes.last());
    int width = request.statistics().size();
    for (int i = 0; i < width; i++) {
      rows.spread(place * width + i, 0, panes.keys(), own.column(i, count));
    }
  }
}
