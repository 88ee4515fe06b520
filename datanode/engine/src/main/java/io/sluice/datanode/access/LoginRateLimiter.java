package io.sluice.datanode.access;

import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.RetryDelay;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Slows down password guessing: after a few wrong passwords in a row, a user must wait before the
 * next login from the same address, twice as long after each further failure. Other users and
 * addresses are not affected. Thread-safe.
 */
final class LoginRateLimiter {
  /** Wrong passwords in a row that do not cause a delay yet. */
  static final int FREE_FAILURES = 3;

  static final RetryDelay WAIT = new RetryDelay(1_000, 60_000);

  /** Limit of remembered pairs of user and address; the least recent failures are forgotten. */
  static final int PAIRS_MAX = 10_000;

  private final MonotonicClock clock;
  private final LinkedHashMap<Pair, Failures> failures = new LinkedHashMap<>();

  private record Pair(String user, String address) {}

  private record Failures(int inARow, long freeAtMs) {}

  LoginRateLimiter(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Milliseconds until the user may try again from this address; 0 for none. */
  synchronized long waitMs(String user, String address) {
    Failures known = failures.get(new Pair(user, address));
    return known == null ? 0 : Math.max(0, known.freeAtMs() - clock.nowMs());
  }

  synchronized void failed(String user, String address) {
    Pair pair = new Pair(user, address);
    Failures known = failures.remove(pair);
    int inARow = known == null ? 1 : known.inARow() + 1;
    failures.put(pair, new Failures(inARow, clock.nowMs() + penaltyMs(inARow)));
    if (failures.size() > PAIRS_MAX) {
      Map.Entry<Pair, Failures> oldest = failures.entrySet().iterator().next();
      failures.remove(oldest.getKey());
    }
  }

  synchronized void succeeded(String user, String address) {
    failures.remove(new Pair(user, address));
  }

  private static long penaltyMs(int inARow) {
    return WAIT.afterFailures(inARow - FREE_FAILURES);
  }
}
