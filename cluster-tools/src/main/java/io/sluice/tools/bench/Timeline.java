package io.sluice.tools.bench;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * The timestamps of readings that span two years. Some readings arrive late, and fall between two
 * earlier ones.
 *
 * @param readings how many there are; they are counted from 1
 * @param endMs the time of the last reading
 */
record Timeline(long readings, long endMs) {
  static final long YEAR_MS = TimeUnit.DAYS.toMillis(365);

  /** One reading of so many is late. */
  private static final int LATE_EVERY = 50;

  /** A late reading goes back by this fraction of all readings. */
  private static final int LATE_PART = 10;

  /** Returns the time at which a reading arrives. */
  long arrivalMs(long reading) {
    return endMs - (readings - reading) * stepMs();
  }

  long timestampMs(long reading) {
    return reading % LATE_EVERY == 0
        ? arrivalMs(reading - readings / LATE_PART) - stepMs() / 2
        : arrivalMs(reading);
  }

  /** Returns the number of readings whose timestamp is at least {@code timeMs}. */
  long readingsFrom(long timeMs) {
    return LongStream.rangeClosed(1, readings)
        .filter(reading -> timestampMs(reading) >= timeMs)
        .count();
  }

  private long stepMs() {
    return 2 * YEAR_MS / readings;
  }
}
