package io.sluice.datanode.query;

import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.result.StatementResult;
import java.util.List;

/**
 * The rows of a SELECT, with their devices and series.
 *
 * @param devices whose rows come one after another; empty unless they are aligned by device
 */
public record SelectedRows(StatementResult.Rows rows, List<String> devices, SelectedSeries series) {
  /** Whether the query may read the series of this path. */
  public boolean reads(String path) {
    return series.at(path) != null;
  }
}
