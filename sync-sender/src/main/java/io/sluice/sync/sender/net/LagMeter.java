package io.sluice.sync.sender.net;

import io.sluice.common.sync.Linger;
import io.sluice.sync.sender.port.Pace;
import io.sluice.sync.sender.port.ReadyRange;
import java.util.Optional;
import java.util.OptionalLong;

/** Tells whether one session of a feed keeps up with the newest rows. One thread at a time. */
final class LagMeter {
  private static final long OVERDUE_MS = 3_000;

  private OptionalLong currentAtMs = OptionalLong.empty();

  /**
   * Returns the lag for the next changeset. A lag is reported once, because the feed then acts on
   * it.
   */
  Pace.Lag take(long nowMs) {
    if (currentAtMs.isPresent() && nowMs - currentAtMs.getAsLong() < OVERDUE_MS) {
      return Pace.Lag.NONE;
    }
    Pace.Lag lag = currentAtMs.isPresent() ? Pace.Lag.OVERDUE : Pace.Lag.UNKNOWN;
    currentAtMs = OptionalLong.of(nowMs);
    return lag;
  }

  /** Records what the region has answered. Rows that wait for {@code linger} are not late. */
  void opened(Optional<ReadyRange> range, Linger linger, long nowMs) {
    if (range.map(ReadyRange::reachesNewestRows).orElse(true)) {
      currentAtMs = OptionalLong.of(nowMs + linger.ms());
    }
  }
}
