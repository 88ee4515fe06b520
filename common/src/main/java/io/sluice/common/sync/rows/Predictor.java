package io.sluice.common.sync.rows;

/**
 * Predicts the next number of a sequence. It follows three rules and uses the one whose recent
 * errors had the fewest bits: no change (a drifting reading), the last change again (a regular
 * clock), or the mean change (a counter, or a clock with jitter). Overflow is harmless, because
 * both ends wrap around alike.
 */
final class Predictor {
  /** Means are fixed-point numbers with this many fractional bits. */
  private static final int FRACTION_BITS = 6;

  private static final int HALF = 1 << (FRACTION_BITS - 1);

  /** A mean moves by 1, 1/2, 1/4, 1/8 and from then on by 1/16 of the way to a new sample. */
  private static final int SHIFT_MAX = 4;

  private long last;
  private long lastChange;
  private long meanChange;
  private short costOfNone;
  private short costOfLast;
  private short costOfMean;

  /** Negative until there is a number that a change can be measured from. */
  private byte shift = -1;

  long code(RangeCoder coder, Residuals residuals, long number) throws MalformedRowsException {
    long prediction = prediction();
    long result = prediction + residuals.code(coder, number - prediction, expectedLength());
    observe(result);
    return result;
  }

  long prediction() {
    if (costOfNone <= Math.min(costOfLast, costOfMean)) {
      return last;
    }
    return last + (costOfLast < costOfMean ? lastChange : rounded(meanChange));
  }

  int expectedLength() {
    return (int) rounded(Math.min(costOfNone, Math.min(costOfLast, costOfMean)));
  }

  /** Learns from the next number. */
  void observe(long number) {
    if (shift >= 0) {
      long change = number - last;
      costOfNone = updated(costOfNone, change);
      costOfLast = updated(costOfLast, change - lastChange);
      costOfMean = updated(costOfMean, change - rounded(meanChange));
      meanChange += ((change << FRACTION_BITS) - meanChange) >> shift;
      lastChange = change;
    }
    last = number;
    shift = (byte) Math.min(shift + 1, SHIFT_MAX);
  }

  /** Continues from {@code number} without learning from the jump. */
  void skipTo(long number) {
    last = number;
  }

  /** Multiplies the sequence by {@code factor} and learns its changes again. */
  void rescale(double factor) {
    last = Math.round((double) last * factor);
    lastChange = 0;
    meanChange = 0;
    shift = (byte) Math.min(shift, 0);
  }

  private short updated(short cost, long error) {
    return (short) (cost + (((Residuals.length(error) << FRACTION_BITS) - cost) >> shift));
  }

  private static long rounded(long fixedPoint) {
    return (fixedPoint + HALF) >> FRACTION_BITS;
  }
}
