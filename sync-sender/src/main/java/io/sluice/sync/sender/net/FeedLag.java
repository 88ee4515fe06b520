package io.sluice.sync.sender.net;

import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.WriteTimes;
import io.sluice.sync.sender.port.Backlog;
import io.sluice.sync.sender.port.SourceRegion;

/** Measures the age of what one feed has yet to deliver. Thread-safe. */
final class FeedLag {
  private final PipeSpec pipe;
  private final SourceRegion region;
  private final WriteTimes times;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private long observedPosition;

  /**
   * The receiver lacks nothing up to this index. It falls only with the position. The region's own
   * figure can fall sooner: while the division of a gap is unconfirmed, and below feature level 6
   * when a deferral follows the last slices of a gap.
   */
  private volatile long deliveredTo;

  FeedLag(
      PipeSpec pipe,
      SourceRegion region,
      WriteTimes times,
      MonotonicClock clock,
      WallClock wallClock) {
    this.pipe = pipe;
    this.region = region;
    this.times = times;
    this.clock = clock;
    this.wallClock = wallClock;
  }

  /** Notes new writes, and forgets those that a receiver at this position has. */
  synchronized void observe(long position) {
    long completeTo = region.completeTo(pipe.number(), position);
    deliveredTo = position < observedPosition ? completeTo : Math.max(deliveredTo, completeTo);
    observedPosition = position;
    times.observe(region.lastDataIndex(), clock.nowMs());
    times.delivered(deliveredTo);
  }

  /** Returns when, on the clock, the first undelivered data after a log index was written. */
  long writtenAfter(long index, Backlog backlog) {
    long nowMs = clock.nowMs();
    long from = Math.max(index, deliveredTo);
    // A report can precede the feed's first tick.
    times.observe(region.lastDataIndex(), nowMs);
    return times.writtenAfter(from, nowMs, () -> nowMs - estimatedAgeMs(from, backlog));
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
