package io.sluice.datanode.collector.core;

/**
 * How far a collector has stored its subscription.
 *
 * @param generation of the subscription
 * @param sequence the number of the last stored message; 0 for none
 * @param confirmed what the server had sampled by then is stored or lies in a gap
 * @param roundStart the time of the first message after the last complete one, or {@link
 *     Ticks#NONE}
 * @param delay how much older than {@code confirmed} the timestamp of a later value can be
 * @param trustedRun see {@link EdgeClock#trustedRun}
 * @param substitutedUntil the latest timestamp that a stored reading got in place of its own, or
 *     {@link Ticks#NONE}
 * @param verifiedAt a search has shown that earlier values belong to their variables
 */
public record Progress(
    long generation,
    Phase phase,
    long sequence,
    long confirmed,
    long roundStart,
    long delay,
    ClockOffsets offsets,
    Gaps gaps,
    long trustedRun,
    long substitutedUntil,
    long verifiedAt) {
  public static final Progress NONE =
      new Progress(
          0,
          Phase.ENDED,
          0,
          Ticks.NONE,
          Ticks.NONE,
          0,
          ClockOffsets.NONE,
          Gaps.NONE,
          EdgeClock.NO_RUN,
          Ticks.NONE,
          Ticks.NONE);

  /** Returns whether the server has had a backlog for more than a minute. */
  public boolean lagsAt(long now) {
    return roundStart != Ticks.NONE && now - confirmed > 60 * Ticks.SECOND;
  }

  /** The names are stored. */
  public enum Phase {
    INTACT,
    /**
     * A message is lost, so the last value of any variable can be outdated. The subscription is
     * replaced when its queues are empty.
     */
    DRAINING,
    ENDED
  }
}
