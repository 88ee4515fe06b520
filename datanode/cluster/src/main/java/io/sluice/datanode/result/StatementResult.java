package io.sluice.datanode.result;

import io.sluice.storage.read.RowBlocks;
import java.time.ZoneId;
import java.util.List;

/** The result of a successful statement. */
public sealed interface StatementResult {
  /** Returns this result with a further remark for the user, which may be empty. */
  default StatementResult withNote(String more) {
    if (more.isEmpty()) {
      return this;
    }
    if (this instanceof Rows rows) {
      return new Rows(rows.columns, rows.withTime, rows.blocks, (rows.note + " " + more).strip());
    }
    return this instanceof Done done ? new Done((done.note + " " + more).strip()) : this;
  }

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
  record Rows(List<ResultColumn> columns, boolean withTime, RowBlocks blocks, String note)
      implements StatementResult {
    public Rows(List<ResultColumn> columns, boolean withTime, RowBlocks blocks) {
      this(columns, withTime, blocks, "");
    }
  }
}
