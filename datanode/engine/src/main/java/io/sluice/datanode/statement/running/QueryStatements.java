package io.sluice.datanode.statement.running;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.QueryStatement;
import org.apache.tsfile.enums.TSDataType;

/** Executes SHOW QUERIES and KILL QUERY. Thread-safe. */
public final class QueryStatements {
  private static final float MS_PER_SECOND = 1_000;

  private final RunningQueries queries;

  public QueryStatements(RunningQueries queries) {
    this.queries = queries;
  }

  public StatementResult execute(QueryStatement statement) throws StatusException {
    if (statement instanceof QueryStatement.Kill kill) {
      queries.kill(kill.id());
      return new StatementResult.Done();
    }
    if (statement instanceof QueryStatement.KillAll) {
      queries.killAll();
      return new StatementResult.Done("Killed the queries of DataNode " + queries.nodeId());
    }
    QueryStatement.Show show = (QueryStatement.Show) statement;
    ResultTable table =
        new ResultTable()
            .withTime()
            .text("QueryId")
            .columns(TSDataType.INT32, "DataNodeId")
            .columns(TSDataType.FLOAT, "ElapsedTime")
            .text("Statement");
    for (RunningQuery query : queries.list()) {
      RunningQuery.Listing one = query.listing();
      table.rowAt(
          one.startedAtMs(),
          one.id(),
          queries.nodeId(),
          query.elapsedMs() / MS_PER_SECOND,
          one.statement());
    }
    return table.slice(show.limit(), show.offset()).result();
  }
}
