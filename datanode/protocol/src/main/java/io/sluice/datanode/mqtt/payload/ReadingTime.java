package io.sluice.datanode.mqtt.payload;

import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.write.collision.SentRow;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * The time of a reading.
 *
 * @param timestamp asked only if the reading has a value
 * @param droppedNanos the part of the time that is not stored, or {@link SentRow#SKIPPED_TIME}
 * @param arrival whether it is the time of arrival
 */
record ReadingTime(LongSupplier timestamp, int droppedNanos, boolean arrival) {
  static ReadingTime ofArrival(LongSupplier arrival) {
    return new ReadingTime(arrival, 0, /* arrival= */ true);
  }

  /** Throws {@link ArithmeticException} if the precision has no such timestamp. */
  static ReadingTime of(Instant time, TimePrecision stored) {
    long timestamp = stored.timestamp(time);
    return new ReadingTime(
        () -> timestamp,
        Duration.between(stored.instant(timestamp), time).toNanosPart(),
        /* arrival= */ false);
  }

  /** Returns this time as the substitute for a local time that does not exist. */
  ReadingTime skipped() {
    return new ReadingTime(timestamp, SentRow.SKIPPED_TIME, arrival);
  }
}
