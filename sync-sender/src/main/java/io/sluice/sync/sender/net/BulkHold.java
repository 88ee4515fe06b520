package io.sluice.sync.sender.net;

import io.sluice.common.time.RetryDelay;

/**
 * Decides when a session tries again whether its link can carry the new rows of the bulk. Each
 * attempt seals a file, so attempts that fail become rarer. One thread at a time.
 */
final class BulkHold {
  private static final RetryDelay HOLD = new RetryDelay(2_000, 120_000);

  /** An attempt has succeeded if the bulk is not deferred again within this time. */
  private static final long TRIAL_MS = 30_000;

  private boolean holding;
  private long holdMs;
  private long endsAtMs = Long.MIN_VALUE;

  /** Returns true once for each hold, when it is over. */
  boolean ends(boolean held, long nowMs) {
    if (held && !holding) {
      holdMs = nowMs < endsAtMs + TRIAL_MS ? HOLD.following(holdMs) : HOLD.firstMs();
      endsAtMs = nowMs + holdMs;
    }
    holding = held && nowMs < endsAtMs;
    return held && !holding;
  }
}
