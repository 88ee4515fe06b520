package io.sluice.datanode.statement;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ContinuousQueryStatement;
import java.util.List;

/** The continuous queries of the cluster, as statements need them. */
public interface ContinuousQueries {
  /** Executes a statement with the view of its user. */
  StatementResult execute(
      ContinuousQueryStatement statement, StatementContext context, UserView view)
      throws StatusException;

  /**
   * Returns a warning if a deletion can remove results that a receiver would keep, or an empty
   * text.
   */
  String noteOnDeletion(List<PathPattern> series, TimeRange times);
}
