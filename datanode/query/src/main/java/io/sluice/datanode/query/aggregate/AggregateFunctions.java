package io.sluice.datanode.query.aggregate;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The aggregate functions by name. */
public final class AggregateFunctions {
  private static final Map<String, AggregateFunction> BY_NAME = new TreeMap<>();

  static {
    BY_NAME.put("count", Count::of);
    BY_NAME.put("count_if", CountIf::of);
    BY_NAME.put("count_time", (types, attributes) -> CountTime.aggregation());
    BY_NAME.put("counter_increase", CounterIncrease.FUNCTION);
    BY_NAME.put("sum", Sum::of);
    BY_NAME.put("avg", Sum::average);
    BY_NAME.put("min_time", TimeSpanOfValues::first);
    BY_NAME.put("max_time", TimeSpanOfValues::last);
    BY_NAME.put("time_duration", TimeSpanOfValues::length);
    BY_NAME.put("time_integral", TimeWeighted.INTEGRAL);
    BY_NAME.put("time_weighted_avg", TimeWeighted.AVERAGE);
    BY_NAME.put("min_value", GreatestValue::least);
    BY_NAME.put("max_value", GreatestValue::greatest);
    BY_NAME.put("extreme", GreatestValue::extreme);
    BY_NAME.put("first_value", LatestValue::first);
    BY_NAME.put("last_value", LatestValue::last);
    BY_NAME.put("max_by", GreatestBy::greatest);
    BY_NAME.put("min_by", GreatestBy::least);
    BY_NAME.put("mode", Mode::of);
    BY_NAME.put("stddev", Variance.of(true, true));
    BY_NAME.put("stddev_samp", Variance.of(true, true));
    BY_NAME.put("stddev_pop", Variance.of(false, true));
    BY_NAME.put("variance", Variance.of(true, false));
    BY_NAME.put("var_samp", Variance.of(true, false));
    BY_NAME.put("var_pop", Variance.of(false, false));
  }

  private AggregateFunctions() {}

  /** Null when there is no aggregate of that name. */
  public static AggregateFunction named(String name) {
    return BY_NAME.get(name.toLowerCase(Locale.ROOT));
  }

  /** All names in their order. */
  public static Set<String> all() {
    return Collections.unmodifiableSet(BY_NAME.keySet());
  }

  /** For messages. */
  public static String names() {
    return String.join(", ", BY_NAME.keySet());
  }
}
