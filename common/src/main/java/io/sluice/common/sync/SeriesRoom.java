package io.sluice.common.sync;

/**
 * What a receiver can still add to a database for one sender. {@link Long#MAX_VALUE} stands for no
 * limit.
 *
 * @param devices left by the space quotas
 * @param series left by the space quotas
 * @param bytes of schema memory that the sender may still take
 */
public record SeriesRoom(long devices, long series, long bytes) {
  public static final SeriesRoom UNLIMITED =
      new SeriesRoom(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

  /** A limit that is already exceeded leaves no room. */
  public SeriesRoom {
    devices = Math.max(0, devices);
    series = Math.max(0, series);
    bytes = Math.max(0, bytes);
  }

  /** Returns the room that both leave. */
  public SeriesRoom and(SeriesRoom other) {
    return new SeriesRoom(
        Math.min(devices, other.devices),
        Math.min(series, other.series),
        Math.min(bytes, other.bytes));
  }

  /** Returns whether the given amounts fit. */
  public boolean holds(SeriesRoom needed) {
    return needed.devices <= devices && needed.series <= series && needed.bytes <= bytes;
  }

  /** Returns what is left after the given amounts are taken. */
  public SeriesRoom less(SeriesRoom taken) {
    return new SeriesRoom(devices - taken.devices, series - taken.series, bytes - taken.bytes);
  }
}
