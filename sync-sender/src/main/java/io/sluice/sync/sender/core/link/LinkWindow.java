package io.sluice.sync.sender.core.link;

import java.util.OptionalLong;

/**
 * Estimates the bytes that a link delivers in a round trip and a second, or in two long round
 * trips. With that many in flight, the link is busy and its queue is short. Not thread-safe.
 */
final class LinkWindow {
  private static final long QUEUE_MS = 1_000;

  /** A second at 64 kbit/s. */
  private static final long FIRST_BYTES = 8 << 10;

  private static final long BYTES_MIN = 2 << 10;
  private static final long BYTES_MAX = 64 << 20;

  /** A small changeset that overtakes large ones must not inflate the window. */
  private static final int GROWTH_PER_BYTE = 4;

  private static final long BASE_MS_MAX = 10_000;

  /** Smaller transfers and shorter delays than these say nothing about the rate. */
  private static final long TELLING_BYTES = 256;

  private static final long TELLING_MS = 25;

  /** A busy receiver delays some changesets, but a slow link delays this many in a row. */
  private static final int SLOW_CHANGESETS = 4;

  private long bytes = FIRST_BYTES;
  private int slowChangesets;

  /** The largest window that one of the slow changesets allows. */
  private long slowBytes;

  /** The delay of a changeset without a queue. */
  private OptionalLong baseMs = OptionalLong.empty();

  /**
   * Adapts to a changeset that has been applied.
   *
   * @param deliveredBytes what all connections have delivered during its delay, including itself
   */
  void measure(long changesetBytes, long deliveredBytes, long delayMs) {
    // A small changeset that travelled alone also reveals a route that has become longer.
    boolean alone =
        deliveredBytes == changesetBytes && changesetBytes < BYTES_MIN && bytes == BYTES_MIN;
    baseMs = OptionalLong.of(Math.min(delayMs, alone ? BASE_MS_MAX : baseMs.orElse(BASE_MS_MAX)));
    long fitting = deliveredBytes * durationMs() / Math.max(1, delayMs);
    long next =
        delayMs > durationMs()
            ? Math.min(bytes, fitting)
            : Math.max(bytes, Math.min(fitting, bytes + GROWTH_PER_BYTE * changesetBytes));
    bytes = Math.max(BYTES_MIN, Math.min(BYTES_MAX, next));
    if (deliveredBytes >= TELLING_BYTES) {
      noticeSlowerLink(deliveredBytes, delayMs - baseMs.getAsLong());
    }
  }

  /**
   * Shrinks a window that is far from full, so that the next burst does not meet an outdated one.
   */
  private void noticeSlowerLink(long deliveredBytes, long transferMs) {
    if (transferMs < TELLING_MS) {
      slowChangesets = 0;
      return;
    }
    slowBytes =
        Math.max(
            slowChangesets == 0 ? FIRST_BYTES : slowBytes,
            deliveredBytes * durationMs() / transferMs);
    if (++slowChangesets == SLOW_CHANGESETS) {
      bytes = Math.min(bytes, slowBytes);
      slowChangesets = 0;
    }
  }

  /** Returns the time in which the link delivers one window. */
  long durationMs() {
    return baseMs.orElse(0) + Math.max(baseMs.orElse(0), QUEUE_MS);
  }

  /** Returns the size of the window if the sink may use no more than a rate. */
  long bytes(long bytesPerSecondMax) {
    return Math.min(
        bytes, Math.max(BYTES_MIN, Math.min(BYTES_MAX, bytesPerSecondMax) * durationMs() / 1_000));
  }
}
