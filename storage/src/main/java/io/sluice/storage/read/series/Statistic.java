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
  /** The increase of a counter from its first finite value to its last, by the {@link StepRule}. */
  INCREASE,
  /** As DOUBLE; NaN if no value is finite. */
  FIRST_FINITE,
  LAST_FINITE;

  /** Returns the detail that a bucket needs to provide this statistic. */
  Bucket.Detail detail() {
    return switch (this) {
      case COUNT, FIRST_MS, LAST_MS -> Bucket.Detail.TIMES;
      case FIRST, LAST -> Bucket.Detail.ENDS;
      case LEAST, GREATEST -> Bucket.Detail.EXTREMES;
      case SUM -> Bucket.Detail.SUM;
      case AREA, COVERED, INCREASE, FIRST_FINITE, LAST_FINITE -> Bucket.Detail.STEPS;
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
    return IndexedStatistics.detailOf(series).includes(detail());
  }

  /**
   * @param series the type of the series
   */
  public TSDataType type(TSDataType series) {
    return switch (this) {
      case COUNT, FIRST_MS, LAST_MS -> TSDataType.INT64;
      case SUM, AREA, COVERED, INCREASE, FIRST_FINITE, LAST_FINITE -> TSDataType.DOUBLE;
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
