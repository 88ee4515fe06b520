package io.sluice.datanode.session;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * The rows of one query. A cursor closes itself after its last row, after an error, with its
 * session, and when it has been idle for too long. It follows the thread rules of its {@link
 * Session}.
 */
public final class Cursor implements Result, AutoCloseable {
  private final Session session;
  private final OpenCursors owner;
  private final StatementResult.Rows rows;
  private final QueryResources query;
  private final MonotonicClock clock;

  /** Rows that were read from the query and not yet consumed; null if there are none. */
  private TsBlock ahead;

  private long usedAtMs;
  private boolean paused;
  private boolean delivering;
  private boolean closed;

  /** Receives the rows of one {@link #read}. */
  @FunctionalInterface
  public interface RowSink {
    /**
     * Consumes rows from the start of a block, which is never empty.
     *
     * @return the number of rows consumed; zero ends the read
     */
    int accept(TsBlock block) throws StatusException;
  }

  Cursor(
      Session session,
      OpenCursors owner,
      StatementResult.Rows rows,
      QueryResources query,
      MonotonicClock clock) {
    this.session = session;
    this.owner = owner;
    this.rows = rows;
    this.query = query;
    this.clock = clock;
    this.usedAtMs = clock.nowMs();
  }

  /** Returns the result's columns, without the time column. */
  public List<ResultColumn> columns() {
    return rows.columns();
  }

  /** Returns whether the time column of the blocks is part of the result. */
  public boolean withTime() {
    return rows.withTime();
  }

  @Override
  public String note() {
    return rows.note();
  }

  /**
   * Passes rows to the sink until it consumes none or the result ends.
   *
   * @return whether rows remain; if not, the cursor is closed
   * @throws StatusException 714 if the cursor is closed, 715 if the query was killed, 720 after its
   *     timeout, 802 if the session has ended
   */
  public boolean read(RowSink sink) throws StatusException {
    session.requireOpen();
    if (closed) {
      throw new StatusException(
          StatusCode.NO_SUCH_QUERY,
          "The query was closed or was idle for too long. Execute the statement again.");
    }
    boolean more = false;
    try {
      more = query.timed(() -> drainTo(sink));
      return more;
    } finally {
      if (more) {
        markUsed(clock.nowMs());
      } else {
        close();
      }
    }
  }

  private boolean drainTo(RowSink sink) throws StatusException {
    while (true) {
      while (ahead == null || ahead.isEmpty()) {
        ahead = rows.blocks().next();
        if (ahead == null) {
          return false;
        }
      }
      int consumed = sink.accept(ahead);
      if (consumed == 0) {
        return true;
      }
      ahead = consumed == ahead.getPositionCount() ? null : ahead.subTsBlock(consumed);
    }
  }

  /**
   * Returns query memory for a reply, which may outlast the cursor. The protocol must close it when
   * the reply has left the heap.
   */
  public Reservation reserveReply() {
    return query.forReply();
  }

  /**
   * Keeps the cursor from expiring while the rows of the last read travel over a slow link. The
   * protocol must then call {@link #endDelivery} or close the session.
   */
  public void beginDelivery() {
    delivering = true;
  }

  /** Starts the idle time at {@code atMs}, when the client had received the rows. */
  public void endDelivery(long atMs) {
    delivering = false;
    markUsed(atMs);
  }

  private void markUsed(long atMs) {
    usedAtMs = atMs;
    paused = false;
    owner.update();
  }

  long usedAtMs() {
    return usedAtMs;
  }

  boolean delivering() {
    return delivering;
  }

  boolean paused() {
    return paused;
  }

  /** Releases what the next read can acquire again. */
  void pause() {
    if (!paused) {
      paused = true;

      rows.blocks().pause();
    }
  }

  /** Returns whether the cursor is closed. */
  public boolean isClosed() {
    return closed;
  }

  /** Ends the query. Idempotent. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      ahead = null;
      owner.remove(this);
      query.close();
      rows.blocks().close();
    }
  }
}
