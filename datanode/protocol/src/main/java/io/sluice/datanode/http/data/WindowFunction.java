package io.sluice.datanode.http.data;

import io.sluice.datanode.http.ColumnText;
import java.util.Locale;
import org.apache.tsfile.enums.TSDataType;

/** The aggregate functions of {@code windows.csv}. Each has its name in SQL. */
enum WindowFunction {
  AVG,
  MIN_VALUE,
  MAX_VALUE,
  SUM,
  COUNT,
  FIRST_VALUE,
  LAST_VALUE,
  TIME_WEIGHTED_AVG,
  COUNTER_INCREASE,
  COVERAGE;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean appliesTo(TSDataType type) {
    return this == COUNT || this == COVERAGE || picksValue() || ColumnText.isNumber(type);
  }

  /** Returns whether the result is one of the values, whatever their type. */
  boolean picksValue() {
    return this == FIRST_VALUE || this == LAST_VALUE;
  }

  /** Returns whether SQL needs a boolean as a number. Without a cast, it can read more rollups. */
  boolean needsNumber(boolean held) {
    return switch (this) {
      case MIN_VALUE, MAX_VALUE, SUM -> true;
      case AVG -> !held;
      case COUNT, FIRST_VALUE, LAST_VALUE, TIME_WEIGHTED_AVG, COUNTER_INCREASE, COVERAGE -> false;
    };
  }
}
