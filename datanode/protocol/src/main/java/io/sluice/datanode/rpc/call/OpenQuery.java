package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.BlockBytes;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.running.RunningQuery;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * A query's rows on their way to the client, cut into fetches: at most as many rows as asked for,
 * and far fewer bytes than a reply may have. Not thread-safe.
 */
final class OpenQuery {
  /** A fetch ends with the block that passes this. */
  static final int FETCH_BYTES = 4 << 20;

  /** A block larger than this is halved until it fits. */
  static final int BLOCK_BYTES_MAX = 24 << 20;

  private static final int VALUE_BYTES = 9;

  private final long id;
  private final long statementId;
  private final StatementResult.Rows rows;
  private final long timeoutMs;
  private final RunningQuery running;
  private long workedMs;
  private TsBlock ahead;
  private boolean ended;
  private long usedMs;
  private boolean paused;

  /**
   * @param timeoutMs how long calls may work on it together; 0 and below for any time
   * @param running as others see it; ends with it
   */
  OpenQuery(
      long id,
      long statementId,
      StatementResult.Rows rows,
      long nowMs,
      long timeoutMs,
      RunningQuery running) {
    this.id = id;
    this.statementId = statementId;
    this.rows = rows;
    this.usedMs = nowMs;
    this.timeoutMs = timeoutMs;
    this.running = running;
  }

  long id() {
    return id;
  }

  long statementId() {
    return statementId;
  }

  RunningQuery running() {
    return running;
  }

  StatementResult.Rows rows() {
    return rows;
  }

  /** A call has worked on it for so long. */
  void worked(long ms) {
    workedMs += ms;
  }

  /** What is left of its time, Long.MAX_VALUE without a limit. */
  long leftMs() {
    return timeoutMs <= 0 ? Long.MAX_VALUE : Math.max(0, timeoutMs - workedMs);
  }

  long usedMs() {
    return usedMs;
  }

  void used(long nowMs) {
    usedMs = nowMs;
    paused = false;
  }

  /** The next blocks as clients read them; empty at the end. */
  List<ByteBuffer> fetch(int fetchRows) throws StatusException {
    List<ByteBuffer> blocks = new ArrayList<>();
    long bytes = 0;
    int rowsLeft = fetchRows;
    while (rowsLeft > 0 && bytes < FETCH_BYTES && look()) {
      TsBlock block = ahead;
      int take = Math.min(Math.min(rowsLeft, rowsTogether(block)), block.getPositionCount());
      ByteBuffer written = write(block.getRegion(0, take));
      while (written.remaining() > BLOCK_BYTES_MAX) {
        if (take == 1) {
          throw new StatusException(
              StatusCode.EXECUTE_ERROR,
              "a row of " + written.remaining() + " bytes is larger than a reply can be");
        }
        take = (take + 1) / 2;
        written = write(block.getRegion(0, take));
      }
      ahead = take == block.getPositionCount() ? null : block.subTsBlock(take);
      blocks.add(written);
      bytes += written.remaining();
      rowsLeft -= take;
    }
    return blocks;
  }

  /** Rows of many columns are large before there is a text among them. */
  private static int rowsTogether(TsBlock block) {
    return Math.max(1, FETCH_BYTES / (VALUE_BYTES * (1 + block.getValueColumnCount())));
  }

  /** Whether a further fetch has rows. */
  boolean more() throws StatusException {
    return look();
  }

  private boolean look() throws StatusException {
    while (!ended && (ahead == null || ahead.isEmpty())) {
      ahead = rows.blocks().next();
      ended = ahead == null;
    }
    return !ended;
  }

  /** A region's columns are always of the six old types, so clients of 1.x can read them too. */
  private static ByteBuffer write(TsBlock region) throws StatusException {
    try {
      return BlockBytes.of(region);
    } catch (IOException e) {
      throw new StatusException(StatusCode.EXECUTE_ERROR, "rows could not be written", e);
    }
  }

  /** The type clients of 1.x know whose values have the same bytes. */
  static TSDataType older(TSDataType type) {
    return switch (type) {
      case TIMESTAMP -> TSDataType.INT64;
      case DATE -> TSDataType.INT32;
      case STRING, BLOB -> TSDataType.TEXT;
      default -> type;
    };
  }

  /** The client has not come back yet: what can be had again is let go. */
  void pause() {
    if (!paused) {
      paused = true;
      rows.blocks().pause();
    }
  }

  boolean paused() {
    return paused;
  }

  void close() {
    running.end();
    rows.blocks().close();
  }
}
