package io.sluice.datanode.collector.core;

import java.util.List;

/**
 * A message of a subscription.
 *
 * @param number its sequence number. A keep-alive has that of the next message.
 * @param publishTime by the server's clock, or {@link Ticks#NONE}
 */
public record Notification(long number, Kind kind, long publishTime, List<Reading> readings) {
  /** How many messages can be requested but not yet accepted. */
  public static final int IN_FLIGHT_MAX = 4;

  private static final long NUMBERS = 0xFFFF_FFFFL;

  /** What a message says about the values that the server still has. */
  public enum Kind {
    KEEP_ALIVE,
    /** The server has no more values of this round. */
    COMPLETE,
    PARTIAL,
    /** It was sent again, and may or may not have been complete. */
    REPEATED,
    /** The server has ended the subscription. */
    FINAL
  }

  /** Returns a later or earlier sequence number. The numbers start again at 1. */
  public static long plus(long number, long count) {
    return Math.floorMod(number - 1 + count, NUMBERS) + 1;
  }

  /**
   * Returns by how many messages this one follows a number, which is negative if it precedes it.
   */
  public long distanceFrom(long other) {
    return Math.floorMod(number - other + NUMBERS / 2, NUMBERS) - NUMBERS / 2;
  }
}
