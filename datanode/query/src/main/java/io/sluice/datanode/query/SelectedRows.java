package io.sluice.datanode.query;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.Lineage;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import java.util.List;
import java.util.function.Function;

/**
 * The rows of a SELECT, with their devices and series.
 *
 * @param devices whose rows come one after another; empty unless they are aligned by device
 */
public record SelectedRows(
    StatementResult.Rows rows, List<String> devices, SelectedSeries series, Plans plans) {
  /** Finds the lineage of columns. */
  @FunctionalInterface
  public interface Plans {
    /** Returns the lineages of one device, which is null unless the rows are aligned by device. */
    Function<ResultColumn, Lineage> of(String device) throws StatusException;
  }

  /** Whether the query may read the series of this path. */
  public boolean reads(String path) {
    return series.at(path) != null;
  }
}
