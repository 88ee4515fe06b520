package io.sluice.datanode.statement.pipe;

import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.pipe.fetch.ReceiverHistory;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.sql.statement.TaskStatement;
import org.apache.tsfile.enums.TSDataType;

/** Executes FETCH PIPE. Thread-safe. */
public final class PipeFetch {
  private final PipeRegions pipes;
  private final ReceiverHistory history;

  public PipeFetch(PipeRegions pipes, ReceiverHistory history) {
    this.pipes = pipes;
    this.history = history;
  }

  /** Returns one row with the totals. */
  public StatementResult.Rows execute(TaskStatement.FetchPipe statement, TaskProgress progress)
      throws StatusException {
    PipeInfo pipe = pipes.pipe(statement.name()).getPipe();
    ReceiverHistory.Fetched fetched =
        history.fetch(pipe.getNumber(), PipeScopeConverter.of(pipe), statement.times(), progress);
    return new ResultTable()
        .columns(TSDataType.INT64, "Series", "Points", "SkippedPoints", "Bytes")
        .row(fetched.series(), fetched.points(), fetched.skippedPoints(), fetched.bytes())
        .result();
  }
}
