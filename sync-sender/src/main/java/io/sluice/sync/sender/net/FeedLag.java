package io.sluice.sync.sender.net;

import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.WriteTimes;
import io.sluice.sync.sender.port.Backlog;
import io.sluice.sync.sender.port.SourceRegion;

/** Measures the age of what one feed has yet to deliver. Thread-safe. */
record FeedLag(
    PipeSpec pipe,
    SourceRegion region,
    WriteTimes times,
    MonotonicClock clock,
    WallClock wallClock) {

  /** Notes new writes, and forgets those that a receiver at this position has. */
  void observe(long position) {
    times.observe(region.lastDataIndex(), clock.nowMs());
    times.delivered(region.completeTo(pipe.number(), position));
  }

  /** Returns the time on the clock at which the first data after a log index was written. */
  long writtenAfter(long index, Backlog backlog) {
    long nowMs = clock.nowMs();
    return times.writtenAfter(index, nowMs, () -> nowMs - estimatedAgeMs(index, backlog));
  }

  /**
   * The log has no times, so the age of what precedes a restart comes from timestamps and files.
   */
  private long estimatedAgeMs(long index, Backlog backlog) {
    long epochMs = wallClock.nowMs();
    return epochMs
        - region.firstTimestampAfter(index).stream()
            .filter(timestampMs -> timestampMs >= pipe.createdAtMs())
            .reduce(backlog.oldestAtMs() == 0 ? epochMs : backlog.oldestAtMs(), Math::min);
  }
}
