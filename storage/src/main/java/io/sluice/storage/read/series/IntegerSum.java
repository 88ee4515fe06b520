package io.sluice.storage.read.series;

import java.math.BigInteger;
import java.util.OptionalLong;

/** An exact sum of 64-bit integers. It has 128 bits, so it does not overflow. Not thread-safe. */
public final class IntegerSum {
  /** The sum is {@code carries * 2^64 + low}. */
  private long carries;

  private long low;

  public void add(long value) {
    long sum = low + value;
    if (((low ^ sum) & (value ^ sum)) < 0) {
      carries += value < 0 ? -1 : 1;
    }
    low = sum;
  }

  public void add(IntegerSum other) {
    carries += other.carries;
    add(other.low);
  }

  /** Returns the sum if it fits into a long. */
  OptionalLong toLong() {
    return carries == 0 ? OptionalLong.of(low) : OptionalLong.empty();
  }

  /** Returns the sum, rounded to the nearest double. */
  public double toDouble() {
    return carries == 0
        ? (double) low
        : BigInteger.valueOf(carries)
            .shiftLeft(Long.SIZE)
            .add(BigInteger.valueOf(low))
            .doubleValue();
  }
}
