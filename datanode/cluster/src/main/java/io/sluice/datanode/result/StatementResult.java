package io.sluice.datanode.result;

import io.sluice.storage.read.RowBlocks;
import java.time.ZoneId;
import java.util.List;

/** The result of a successful statement. */
public sealed interface StatementResult {
  /**
   * Executed; there are no rows to show.
   *
   * @param note text of the success status; mostly empty
   */
  record Done(String note) implements StatementResult {
    public Done() {
      this("");
    }
  }

  /** The session is to use this zone from now on. */
  record ZoneSet(ZoneId zone) implements StatementResult {}

  /**
   * Rows, which are read as the client fetches them. The receiver must close the blocks.
   *
   * @param withTime whether the blocks' time column is shown
   */
  record Rows(List<ResultColumn> columns, boolean withTime, RowBlocks blocks)
      implements StatementResult {}
}
