package io.sluice.storage.read;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.read.series.MergedSeries;
import io.sluice.storage.read.series.ScanOrder;
import io.sluice.storage.read.series.ScanSources;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Reads rows of few series, and holds a decoded page of each so that nothing is read twice. If
 * these pages are too large for the query, {@link WideRows} continues. Not thread-safe.
 */
final class NarrowRows implements NextRows {
  /** The pages may use one in this many bytes of a query's limit. */
  private static final int MEMORY_PART = 3;

  private final ScanSources sources;
  private final ReadOptions options;
  private final Reservation memory;
  private final List<MergedSeries> series = new ArrayList<>();
  private final List<ScanColumn> columns = new ArrayList<>();
  private final RowMerge merge;

  /** The request for the remaining rows. */
  private ScanRequest left;

  private boolean tooLarge;

  /** Null while the pages fit. */
  private WideRows wide;

  /** Creates the rows. {@code memory} must include that of the sources. */
  NarrowRows(ScanSources sources, ScanRequest request, ReadOptions options, Reservation memory) {
    this.sources = sources;
    this.options = options;
    this.memory = memory;
    this.left = request;
    for (int i = 0; i < request.columns().size(); i++) {
      series.add(
          sources.merged(request.columns().get(i), request.types().get(i), Integer.MAX_VALUE));
      columns.add(new ScanColumn(series.get(i), i));
    }
    ScanOrder order = ScanOrder.of(request.descending());
    this.merge = new RowMerge(order, request.types(), columns, options, this::readPages, memory);
  }

  private boolean readPages() throws StatusException {
    for (int i = 0; i < columns.size() && !tooLarge; i++) {
      tooLarge = columns.get(i).load() && columns.size() > 1 && memory.exceedsFraction(MEMORY_PART);
    }
    return !tooLarge;
  }

  @Override
  public TsBlock next(long rowsMax) throws StatusException {
    if (!tooLarge) {
      TsBlock block = merge.next(rowsMax);
      if (block != null || !tooLarge) {
        left = left.behind(block);
        return block;
      }
    }
    if (wide == null) {
      series.forEach(MergedSeries::close);
      series.clear();
      columns.clear();
      wide = new WideRows(sources, left, options, memory);
    }
    return wide.next(rowsMax);
  }
}
