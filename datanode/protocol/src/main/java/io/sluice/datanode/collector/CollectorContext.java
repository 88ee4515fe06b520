package io.sluice.datanode.collector;

import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.collector.core.EdgeClock;
import io.sluice.datanode.collector.core.Ticks;
import io.sluice.datanode.collector.port.SeriesStore;
import io.sluice.datanode.collector.port.StateStore;
import java.util.concurrent.Executor;

/**
 * What one collector uses for all its connections.
 *
 * @param background runs searches and sets units, one task at a time
 */
record CollectorContext(
    StateStore state,
    SeriesStore series,
    CollectorStatus status,
    OversizedValues oversized,
    EdgeClock edgeClock,
    Executor background,
    int variablesMax,
    TimePrecision precision,
    MonotonicClock clock,
    WallClock wallClock) {
  EdgeClock.Comparison compare(long serverTime) {
    return new EdgeClock.Comparison(
        serverTime,
        wallClock.nowMs() * Ticks.MS,
        clock.nowMs() * Ticks.MS,
        edgeTime() != Ticks.NONE);
  }

  /** Returns the time, or NONE if the clock is not set. */
  long edgeTime() {
    long nowMs = wallClock.nowMs();
    return nowMs < ImplausibleTimes.CLOCK_SET_MS ? Ticks.NONE : nowMs * Ticks.MS;
  }
}
