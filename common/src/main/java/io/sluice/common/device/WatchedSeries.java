package io.sluice.common.device;

import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import java.util.OptionalLong;

/**
 * Tells which values of one series are readings. Its cadence follows the clock of its device, which
 * stands still while the device has no readings. Not thread-safe.
 */
final class WatchedSeries {
  private static final long NONE = Long.MIN_VALUE;

  /** A held series can change twice within one timestamp. */
  private static final int OLD_VALUES_MAX = 2;

  /** An import advances its timestamps at least this much faster than the clock. */
  private static final int IMPORT_SPEED = 10;

  private static final long PROVING_MS = 86_400_000;

  final Cadence cadence = new Cadence();

  /** Whether the receiver knows it. It then stays watched. */
  boolean listed;

  State state = State.DELIVERING;
  long storedLimitMs;

  /** On the monotonic clock. Empty if it was already quiet before this process. */
  OptionalLong readingAtMs = OptionalLong.empty();

  boolean hasQuality;
  private boolean good;
  private boolean endsWithNan;
  private long qualityTime = NONE;

  private long newest = NONE;

  /** The newest timestamp that was not in the future. */
  private long plausible = NONE;

  private long latest = NONE;
  private int valueHash;
  private boolean fresh;

  /** The values with old timestamps since the last new one. */
  private int oldValues;

  /** The newest timestamp when the series was last examined with a new value, and that time. */
  private long examined = NONE;

  private long examinedAtMs;

  /** Whether its source has sent an unchanged value, and thus does not send only changes. */
  private boolean repeats;

  /** The number of values in each of its rows; 1 if that has varied. */
  private int rowWidth;

  /** What a series has delivered since it was last examined, in ascending order. */
  enum Delivery {
    NOTHING,

    /** The values may be history, so they are readings only of a device that is delivering. */
    DOUBTFUL,
    READING
  }

  void value(long time, Object value, int width, TimeRange current) {
    boolean isNan = value instanceof Number number && Double.isNaN(number.doubleValue());
    if (time >= plausible || time >= current.first()) {
      endsWithNan = isNan;
    }
    if (isNan) {
      return;
    }
    int hash = value.hashCode();
    if (time != latest && (time > plausible || time >= current.first())) {
      repeats |= newest != NONE && hash == valueHash;
      rowWidth = rowWidth == 0 || rowWidth == width ? width : 1;
      newest = time;
      plausible = time <= current.last() ? time : plausible;
      fresh = true;
      oldValues = 0;
    } else if (!hasQuality || (time == latest && hash != valueHash)) {
      // A source with qualities can also repeat a constant, or deliver history.
      oldValues = Math.min(oldValues + 1, OLD_VALUES_MAX + 1);
    }
    latest = time;
    valueHash = hash;
  }

  void quality(long time, double quality, TimeRange current) {
    hasQuality = true;
    if (time >= qualityTime || time >= current.first() || time == newest) {
      qualityTime = time;
      good = !Quality.isUnknown(quality);
    }
  }

  /** Assumes the quality that a held series had before a restart, unless it has a new one. */
  void assumeQuality(boolean wasGood) {
    good = qualityTime == NONE ? wasGood : good;
    hasQuality = true;
  }

  /**
   * Returns what has happened since the previous call.
   *
   * @param holds whether the source is connected and sends only changes
   */
  Delivery examine(Moment at, boolean holds) {
    Delivery delivery = Delivery.NOTHING;
    if (fresh && (good || qualityTime != newest)) {
      double advanceMs = ((double) newest - (double) examined) / (double) at.ticksPerMs();
      boolean history =
          newest < at.current().first()
              && (examined == NONE
                  || advanceMs > (double) (IMPORT_SPEED * (at.nowMs() - examinedAtMs)));
      delivery = history ? Delivery.DOUBTFUL : Delivery.READING;
    }
    if (fresh) {
      examined = newest;
      examinedAtMs = at.nowMs();
      fresh = false;
    }
    return holds && good && !endsWithNan && oldValues <= OLD_VALUES_MAX
        ? Delivery.READING
        : delivery;
  }

  /** Returns why there are no readings. */
  State cause() {
    if (isBad()) {
      return State.BAD_QUALITY;
    }
    return oldValues > OLD_VALUES_MAX ? State.OLD_TIMES : State.SILENT;
  }

  private boolean isBad() {
    return endsWithNan || (hasQuality && !good && qualityTime >= newest);
  }

  /**
   * Returns whether a pause would be a fault. A value that is sent on change can be even for a
   * while, as when it ramps up, and then rest.
   */
  boolean isExpected(boolean held, long limitMsMin) {
    return cadence.isEven(limitMsMin)
        && (held || repeats || rowWidth > 1 || cadence.evenMs() >= PROVING_MS);
  }
}
