package io.sluice.storage.read.series;

import io.sluice.storage.rollup.Bucket;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Statistics of consecutive points of a series. */
public enum Statistic {
  COUNT,
  FIRST_MS,
  LAST_MS,
  /** As DOUBLE. */
  SUM,
  /** The earliest value. */
  FIRST,
  /** The latest value. */
  LAST,
  /** The smallest value; NaN only when there is no number. */
  LEAST,
  GREATEST,
  /**
   * The integral from the first point to the last in values times ticks, by the {@link StepRule}.
   */
  AREA,
  /** The ticks that {@link #AREA} covers. */
  COVERED,
  /**
   * The sum of the {@linkplain CounterRule#directStep direct steps} of a counter. Only nodes of
   * 0.6.0 request this statistic and the next two.
   */
  INCREASE,
  /** As DOUBLE; NaN if no value is finite. */
  FIRST_FINITE,
  LAST_FINITE,
  /**
   * This and the following are the components of the {@link CounterRun} of the finite values. This
   * one is NaN if there are none.
   */
  RUN_FIRST,
  RUN_SECOND,
  RUN_FROM,
  RUN_INCREASE,
  RUN_TO,
  RUN_PREVIOUS,
  RUN_LAST,
  /** As {@link #SUM}, without NaN. */
  SUM_WITHOUT_NAN,
  COUNT_WITHOUT_NAN;

  /** The statistics of a {@link CounterRun}, in the order of its components. */
  public static final List<Statistic> RUN =
      List.of(RUN_FIRST, RUN_SECOND, RUN_FROM, RUN_INCREASE, RUN_TO, RUN_PREVIOUS, RUN_LAST);

  /** The sum and the count of the values other than NaN. */
  public static final List<Statistic> WITHOUT_NAN = List.of(SUM_WITHOUT_NAN, COUNT_WITHOUT_NAN);

  /** Returns whether computing it applies a {@link CounterRule}. */
  boolean isOfCounter() {
    return compareTo(INCREASE) >= 0 && compareTo(RUN_LAST) <= 0;
  }

  /** Returns the detail that a bucket needs to provide this statistic. */
  Bucket.Detail detail() {
    return switch (this) {
      case COUNT, FIRST_MS, LAST_MS -> Bucket.Detail.TIMES;
      case FIRST, LAST -> Bucket.Detail.ENDS;
      case LEAST, GREATEST -> Bucket.Detail.EXTREMES;
      case SUM, SUM_WITHOUT_NAN, COUNT_WITHOUT_NAN -> Bucket.Detail.SUM;
      case AREA, COVERED, INCREASE, FIRST_FINITE, LAST_FINITE -> Bucket.Detail.STEPS;
      case RUN_FIRST, RUN_SECOND, RUN_FROM, RUN_INCREASE, RUN_TO, RUN_PREVIOUS, RUN_LAST ->
          Bucket.Detail.STEPS;
    };
  }

  /** Whether it depends on times only. */
  public boolean ofTimes() {
    return detail() == Bucket.Detail.TIMES;
  }

  /** Returns whether series of a type have this statistic. Booleans count as 0 and 1. */
  public boolean known(TSDataType series) {
    return ofTimes() || !series.isBinary();
  }

  /** Returns whether the index of a TsFile provides this statistic, as every release does. */
  public boolean isIndexed(TSDataType series) {
    return !WITHOUT_NAN.contains(this) && IndexedStatistics.detailOf(series).includes(detail());
  }

  /**
   * @param series the type of the series
   */
  public TSDataType type(TSDataType series) {
    return switch (this) {
      case COUNT, COUNT_WITHOUT_NAN, FIRST_MS, LAST_MS -> TSDataType.INT64;
      case SUM, SUM_WITHOUT_NAN, AREA, COVERED, INCREASE, FIRST_FINITE, LAST_FINITE, RUN_INCREASE ->
          TSDataType.DOUBLE;
      default -> series;
    };
  }

  /** Returns the types of the statistics of the first series, then of the second, and so on. */
  public static List<TSDataType> types(List<TSDataType> series, List<Statistic> statistics) {
    List<TSDataType> types = new ArrayList<>(series.size() * statistics.size());
    for (TSDataType type : series) {
      for (Statistic statistic : statistics) {
        types.add(statistic.type(type));
      }
    }
    return types;
  }
}
