package io.sluice.datanode.session;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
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

  QueryResources(
      Sessions.Services services, Supplier<String> text, long timeoutMs, MonotonicClock clock) {
    this.limit = services.limit();
    this.running = services.running().begin(text, clock, clock.nowMs());
    this.memory = services.memory().share();
    this.timeoutMs = timeoutMs;
    this.clock = clock;
  }

  /** Runs work within the time that is left, and within the memory for queries. */
  <T> T timed(QueryLimit.Work<T> work) throws StatusException {
    long beganMs = clock.nowMs();
    long leftMs = timeoutMs <= 0 ? Long.MAX_VALUE : Math.max(0, timeoutMs - usedMs);
    T result = limit.within(running, leftMs, clock, () -> memory.run(work::run));
    usedMs += clock.nowMs() - beganMs;
    return result;
  }

  /** See {@link QueryMemory.Share#forReply}. */
  Reservation forReply() {
    return memory.forReply();
  }

  @Override
  public void close() {
    memory.close();
    running.end();
  }
}
