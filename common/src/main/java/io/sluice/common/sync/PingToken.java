package io.sluice.common.sync;

/**
 * The token of a PING. Since version 4, its highest byte says for how many seconds the receiver may
 * stay silent. On a slow link, the TCP acknowledgements of one frame per second and connection
 * would take much of the capacity.
 */
public final class PingToken {
  private static final int SECONDS_SHIFT = Long.SIZE - Byte.SIZE;
  private static final long SECONDS_MAX = 10;
  private static final long SILENCE = 0xFF;

  private PingToken() {}

  /** Returns the token of a connection's PING with this sequence number, which starts at 1. */
  public static long of(long sequence, long silenceMs) {
    return (Math.min(SECONDS_MAX, silenceMs / 1_000) << SECONDS_SHIFT) | sequence;
  }

  /** Returns for how long the receiver may stay silent, which is at least one second. */
  public static long silenceMs(long token) {
    return asksForSilence(token)
        ? 1_000
        : 1_000 * Math.max(1, Math.min(SECONDS_MAX, token >>> SECONDS_SHIFT));
  }

  /**
   * Returns the token that asks a receiver of version 6 to send only what it owes, until the next
   * PING.
   */
  public static long forSilence(long sequence) {
    return (SILENCE << SECONDS_SHIFT) | sequence;
  }

  /** Returns whether a token is from {@link #forSilence}. */
  public static boolean asksForSilence(long token) {
    return token >>> SECONDS_SHIFT == SILENCE;
  }
}
