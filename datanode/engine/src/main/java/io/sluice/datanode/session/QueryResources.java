package io.sluice.datanode.session;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.running.QueryLimit;
import io.sluice.datanode.statement.running.RunningQuery;
import io.sluice.storage.read.QueryMemory;
import java.util.function.Supplier;

/**
 * The resources of one statement: its entry in SHOW QUERIES, its memory reservation, and the time
 * that it may still use. Time spent waiting for the client does not count. Not thread-safe.
 */
final class QueryResources implements AutoCloseable {
  private final QueryLimit limit;
  private final RunningQuery running;
  private final QueryMemory.Share memory;
  private final long timeoutMs;
  private final MonotonicClock clock;
  private long usedMs;

  /** Whether the reservation that was made for the plan is still held. */
  private boolean reserved;

  /** Executes a statement up to the point where its rows can be read. */
  @FunctionalInterface
  interface Planner {
    StatementResult plan(QueryMemory.Share memory) throws StatusException;
  }

  QueryResources(
      Sessions.Services services, Supplier<String> text, long timeoutMs, MonotonicClock clock) {
    this.limit = services.limit();
    this.running = services.running().begin(text, clock, clock.nowMs());
    this.memory = services.memory().share();
    this.timeoutMs = timeoutMs;
    this.clock = clock;
  }

  /** Runs the planner and keeps its reservation, so that the first read does not queue again. */
  StatementResult plan(Planner planner) throws StatusException {
    reserved = true;
    return timed(() -> planner.plan(memory));
  }

  /** Reads rows with a reservation for this many columns, and releases it afterwards. */
  <T> T read(int columns, QueryLimit.Work<T> reading) throws StatusException {
    try {
      if (!reserved) {
        memory.needColumns(columns);
      }
      return timed(reading);
    } finally {
      releaseMemory();
    }
  }

  /** Runs work within the time that is left, and within the memory for lists of series. */
  <T> T timed(QueryLimit.Work<T> work) throws StatusException {
    long beganMs = clock.nowMs();
    long leftMs = timeoutMs <= 0 ? Long.MAX_VALUE : Math.max(0, timeoutMs - usedMs);
    T result = limit.within(running, leftMs, clock, work);
    usedMs += clock.nowMs() - beganMs;
    return result;
  }

  void releaseMemory() {
    reserved = false;
    memory.close();
  }

  @Override
  public void close() {
    releaseMemory();
    running.end();
  }
}
