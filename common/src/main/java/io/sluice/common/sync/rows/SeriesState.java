package io.sluice.common.sync.rows;

import io.sluice.common.sync.StoredSeries;

/** What both ends of a connection remember about one series. */
final class SeriesState {
  /** The {@link #id} of a series for which the dictionary had no room. */
  static final int UNLISTED = -1;

  final StoredSeries series;
  final int id;
  final Predictor times = new Predictor();

  /** Predicts integers, the digits of decimals, and the slots of texts. */
  final Predictor values = new Predictor();

  /** Predicts the bits of floating-point values that are not decimals. Null until there is one. */
  Predictor bits;

  /** The series that followed this one most recently, or null. */
  SeriesState successor;

  int lastCount = 1;
  boolean sharedTimes = true;

  /** The last two BOOLEAN values, or how the last floating-point value was coded. */
  byte history;

  /** The number of decimal places. */
  byte scale;

  /** The number of consecutive decimals whose last place was zero. */
  byte trailingZeroRun;

  SeriesState(StoredSeries series, int id) {
    this.series = series;
    this.id = id;
  }
}
