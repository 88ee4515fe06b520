package io.sluice.common.sync.rows;

/**
 * Codes prediction errors of one kind: first the number of bits, relative to the number that the
 * caller expects, then the sign and the bits themselves.
 */
final class Residuals {
  /** Expected lengths from this one on share their probabilities. */
  private static final int EXPECTED_MAX = 11;

  /** A length that is further than this from the expected one is written out. */
  private static final int STEPS_MAX = 6;

  private static final int LENGTH_BITS = 7;
  private static final int CONTEXTS = EXPECTED_MAX + 1;

  private final short[] zero = RangeCoder.probabilities(CONTEXTS);
  private final short[] differs = RangeCoder.probabilities(CONTEXTS);
  private final short[] longer = RangeCoder.probabilities(CONTEXTS);
  private final short[] further = RangeCoder.probabilities(CONTEXTS * 2 * STEPS_MAX);
  private final short[] negative = RangeCoder.probabilities(CONTEXTS);

  /** Returns the number of bits of the magnitude, from 0 to 64. */
  static int length(long residual) {
    return Long.SIZE - Long.numberOfLeadingZeros(Math.abs(residual));
  }

  long code(RangeCoder coder, long residual, int expectedLength) throws MalformedRowsException {
    int context = Math.min(expectedLength, EXPECTED_MAX);
    if (coder.code(zero, context, residual == 0)) {
      return 0;
    }
    int length = codeLength(coder, length(residual), Math.max(1, expectedLength), context);
    if (length < 1 || length > Long.SIZE) {
      throw new MalformedRowsException("a number has " + length + " bits");
    }
    boolean isNegative = coder.code(negative, context, residual < 0);
    long magnitude = (1L << (length - 1)) | coder.codePlain(Math.abs(residual), length - 1);
    return isNegative ? -magnitude : magnitude;
  }

  /** Codes a count, a length or another number from 0 to {@code max}. */
  int codeCount(RangeCoder coder, int count, int expected, long max) throws MalformedRowsException {
    long result = expected + code(coder, (long) count - expected, 0);
    if (result < 0 || result > max) {
      throw new MalformedRowsException("the count " + result + " exceeds the limit of a batch");
    }
    return (int) result;
  }

  private int codeLength(RangeCoder coder, int length, int expected, int context)
      throws MalformedRowsException {
    if (!coder.code(differs, context, length != expected)) {
      return expected;
    }
    boolean up = coder.code(longer, context, length > expected);
    int first = (2 * context + (up ? 1 : 0)) * STEPS_MAX;
    for (int step = 1; step <= STEPS_MAX; step++) {
      int candidate = up ? expected + step : expected - step;
      if (!coder.code(further, first + step - 1, length != candidate)) {
        return candidate;
      }
    }
    return (int) coder.codePlain(length, LENGTH_BITS);
  }
}
