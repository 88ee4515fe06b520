package io.sluice.storage.read.series;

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
  GREATEST;

  /** Whether it depends on times only. */
  public boolean ofTimes() {
    return this == COUNT || this == FIRST_MS || this == LAST_MS;
  }

  /**
   * Whether series of a type have this statistic: all have those of times, BOOLEAN also FIRST and
   * LAST, numbers all.
   */
  public boolean known(TSDataType series) {
    return switch (this) {
      case COUNT, FIRST_MS, LAST_MS -> true;
      case FIRST, LAST -> !series.isBinary();
      default -> !series.isBinary() && series != TSDataType.BOOLEAN;
    };
  }

  /**
   * @param series the type of the series
   */
  public TSDataType type(TSDataType series) {
    return switch (this) {
      case COUNT, FIRST_MS, LAST_MS -> TSDataType.INT64;
      case SUM -> TSDataType.DOUBLE;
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
