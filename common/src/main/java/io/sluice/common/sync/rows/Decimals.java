package io.sluice.common.sync.rows;

/**
 * Codes FLOAT and DOUBLE values without loss. Most readings are short decimals, so a value is sent
 * as the integer of its digits if dividing that by a power of ten restores it. The idea is that of
 * ALP (Afroozeh, Kuffo and Boncz, 2023). A DOUBLE that misses a decimal by a rounding error also
 * carries that error. All other values, such as NaN and -0.0, are sent as their bits.
 */
final class Decimals {
  private static final double[] POWERS_OF_TEN = {
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
  };

  private static final int SCALE_BITS = 4;
  private static final int NO_SCALE = -1;

  /** After this many values with an unused last place, the writer looks for a smaller scale. */
  private static final int TRAILING_ZERO_RUN_MAX = 8;

  /** The values of {@link SeriesState#history}. */
  private static final byte EXACT = 0;

  private static final byte CORRECTED = 1;
  private static final byte BITS = 2;

  private final short[] asBits = RangeCoder.probabilities(3);
  private final short[] rescaled = RangeCoder.probabilities(1);
  private final short[] corrected = RangeCoder.probabilities(3);
  private final Residuals digitErrors = new Residuals();
  private final Residuals bitErrors = new Residuals();
  private final Residuals corrections = new Residuals();

  /** The two floating-point formats. Values are passed as their bits. */
  enum Width {
    FLOAT(1e7, 0),
    DOUBLE(1e13, 4);

    /** More digits than this are no shorter than the bits. */
    private final double digitsMax;

    /** In units in the last place. */
    private final int correctionMax;

    Width(double digitsMax, int correctionMax) {
      this.digitsMax = digitsMax;
      this.correctionMax = correctionMax;
    }

    private double scaled(long bits, int scale) {
      double value =
          this == FLOAT ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
      return value * POWERS_OF_TEN[scale];
    }

    private long bitsOf(long digits, int scale) {
      double value = (double) digits / POWERS_OF_TEN[scale];
      return this == FLOAT
          ? Float.floatToRawIntBits((float) value)
          : Double.doubleToRawLongBits(value);
    }

    private boolean isDecimal(long bits, int scale) {
      double scaled = scaled(bits, scale);
      if (Math.abs(scaled) < digitsMax) {
        long correction = bits - bitsOf(Math.round(scaled), scale);
        return correction >= -correctionMax && correction <= correctionMax;
      }
      return false;
    }
  }

  long code(RangeCoder coder, SeriesState state, Width width, long bits)
      throws MalformedRowsException {
    int scale = coder.writing() ? chooseScale(state, width, bits) : state.scale;
    if (coder.code(asBits, state.history, scale == NO_SCALE)) {
      state.history = BITS;
      if (state.bits == null) {
        state.bits = new Predictor();
      }
      return state.bits.code(coder, bitErrors, bits);
    }
    if (coder.code(rescaled, 0, scale != state.scale)) {
      scale = (int) coder.codePlain(scale, SCALE_BITS);
      state.values.rescale(POWERS_OF_TEN[scale] / POWERS_OF_TEN[state.scale]);
      state.scale = (byte) scale;
    }
    long digits = state.values.code(coder, digitErrors, Math.round(width.scaled(bits, scale)));
    int run = digits % 10 == 0 ? Math.min(state.trailingZeroRun + 1, TRAILING_ZERO_RUN_MAX) : 0;
    state.trailingZeroRun = (byte) run;
    long decimal = width.bitsOf(digits, scale);
    boolean inexact = coder.code(corrected, state.history, bits != decimal);
    state.history = inexact ? CORRECTED : EXACT;
    return inexact ? decimal + corrections.code(coder, bits - decimal, 1) : decimal;
  }

  private static int chooseScale(SeriesState state, Width width, long bits) {
    if (state.trailingZeroRun < TRAILING_ZERO_RUN_MAX && width.isDecimal(bits, state.scale)) {
      return state.scale;
    }
    for (int scale = 0; scale < POWERS_OF_TEN.length; scale++) {
      if (width.isDecimal(bits, scale)) {
        return scale;
      }
    }
    return NO_SCALE;
  }
}
