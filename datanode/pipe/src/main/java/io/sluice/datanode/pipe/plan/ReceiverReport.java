package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.Holdings;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiredPoints;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/**
 * The latest answer of a receiver about one region (ADR 123). A refusal counts as {@linkplain
 * Holdings#nothingOf nothing}.
 *
 * @param believed the position of the pipe before the question
 * @param atMs the sender's system clock at the answer
 */
public record ReceiverReport(Holdings holdings, long believed, long atMs) {
  /**
   * A point counts as expired between one and two such steps early. The cutoff then moves rarely,
   * and is safe from the delay of an order.
   */
  private static final long STEP_MS = TimeUnit.HOURS.toMillis(1);

  /**
   * Returns up to which log index the receiver lacks nothing. An idle or stopped pipe keeps the
   * position of a receiver that was restored. A pipe that has advanced since the question has had a
   * session, and knows better than the report.
   *
   * @param completeTo lowers the receiver's position to the start of a deferred backlog
   */
  long limit(long position, LongUnaryOperator completeTo) {
    return position > believed && holdings.position() > 0
        ? position
        : Math.min(position, completeTo.applyAsLong(holdings.position()));
  }

  /** Returns whether the receiver has less than a pipe at this position assumes. */
  public boolean contradicts(long position) {
    return limit(position, index -> index) < position;
  }

  /** Returns the first timestamp that the receiver keeps, if that is the same for all devices. */
  OptionalLong firstKeptOfAll(long nowMs, TimePrecision precision) {
    DatabaseTtl ttl = holdings.cutoffs().ttl();
    ExpiredPoints expired = holdings.expired();
    return ttl.uniform() && expired.byDevice().isEmpty()
        ? OptionalLong.of(Math.max(expired.ofAll(), cutoff(ttl.databaseMs(), nowMs, precision)))
        : OptionalLong.empty();
  }

  /** Returns the first timestamp that the receiver keeps of one of its devices. */
  long firstKept(String device, long nowMs, TimePrecision precision) {
    ExpiredPoints expired = holdings.expired();
    long first =
        Math.max(
            expired.ofAll(), cutoff(holdings.cutoffs().ttl().ofDevice(device), nowMs, precision));
    // The devices that have lost more share one timestamp, because each needs a plan of its own.
    return expired.ofDevice(device) > first ? expired.ofAny() : first;
  }

  /** Only the receiver's clock tells what it has expired. The sender's adds the time since. */
  private long cutoff(long ttlMs, long nowMs, TimePrecision precision) {
    long thereMs = holdings.cutoffs().nowMs() + Math.max(0, nowMs - atMs);
    return DatabaseTtl.firstTime(ttlMs, (Math.floorDiv(thereMs, STEP_MS) + 2) * STEP_MS, precision);
  }
}
