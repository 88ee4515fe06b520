package io.sluice.common.sync;

/** The time between two heartbeats of a pipe, from which the receiver derives its time-out. */
public record HeartbeatInterval(int seconds) {
  public static final int SECONDS_MAX = 3_600;
  public static final HeartbeatInterval DEFAULT = new HeartbeatInterval(30);

  private static final int MISSED_MAX = 3;

  /** Allows for a new connection over a slow link, however short the interval is. */
  private static final long MARGIN_MS = 10_000;

  public HeartbeatInterval {
    if (seconds < 1 || seconds > SECONDS_MAX) {
      throw new IllegalArgumentException(
          "heartbeat_interval_seconds must be between 1 and " + SECONDS_MAX + ", not " + seconds);
    }
  }

  /** Returns the interval in milliseconds. */
  public long ms() {
    return seconds * 1_000L;
  }

  /** Returns the time without contact after which a sender is SILENT. */
  public long timeoutMs() {
    return MISSED_MAX * ms() + MARGIN_MS;
  }
}
