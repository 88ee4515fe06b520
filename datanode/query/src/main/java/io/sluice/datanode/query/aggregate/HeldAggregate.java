package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.storage.read.series.StepRule;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;

/**
 * An aggregate function of held values, which is computed from intervals instead of points.
 *
 * @param columns the arguments of {@code aggregation}
 * @param counter by which {@link IntervalColumn#INCREASE} must be computed
 */
public record HeldAggregate(
    Aggregation aggregation, List<IntervalColumn> columns, StepRule counter) {
  private static final List<TSDataType> TIMES = List.of(TSDataType.INT64);

  private HeldAggregate(Aggregation aggregation, IntervalColumn... columns) {
    this(aggregation, List.of(columns), StepRule.PLAIN);
  }

  /** Returns what to use instead of a built-in aggregate that has no meaning for held values. */
  public static Optional<String> alternativeTo(String function) {
    return Optional.ofNullable(
        switch (function.toLowerCase(Locale.ROOT)) {
          case "sum" ->
              "Use time_integral(x) for a sum over time, or total(pump*.x) for a sum over series.";
          case "count_if" ->
              "Use counter_increase(condition) for how often it has become true, or GROUP BY CONDITION(condition) for its periods.";
          case "count_time" ->
              "Use count(x) for the stored points, or time_duration(x) for the known time.";
          case "stddev_samp", "var_samp" -> "Use stddev_pop or var_pop, which weigh by time.";
          default -> null;
        });
  }

  /** Binds a function that has no {@linkplain #alternativeTo alternative}. */
  public static HeldAggregate of(List<TSDataType> types, Attributes attributes)
      throws StatusException {
    String name = attributes.function().toLowerCase(Locale.ROOT);
    Arguments.require(name.endsWith("_by") ? 2 : 1, types, attributes);
    return switch (name) {
      case "avg", "time_weighted_avg" -> {
        requireSteps(types, attributes, List.of("method"));
        yield new HeldAggregate(mean(), IntervalColumn.AREA, IntervalColumn.TICKS);
      }
      case "time_integral" -> {
        requireSteps(types, attributes, List.of("method", "unit"));
        long unit =
            TimeWeighted.ticks(attributes, "unit", attributes.timeBase().precision().perSecond());
        yield new HeldAggregate(Sum.inUnits((double) unit), IntervalColumn.AREA);
      }
      case "counter_increase" -> {
        Arguments.requireNumberOrBoolean(types.get(0), attributes);
        yield new HeldAggregate(
            Sum.inUnits(1), List.of(IntervalColumn.INCREASE), CounterIncrease.ruleOf(attributes));
      }
      case "coverage" -> new HeldAggregate(mean(), IntervalColumn.KNOWN, IntervalColumn.LENGTH);
      case "count" -> new HeldAggregate(count(), IntervalColumn.POINTS);
      case "time_duration" -> new HeldAggregate(count(), IntervalColumn.TICKS);
      case "min_time" ->
          new HeldAggregate(GreatestValue.least(TIMES, attributes), IntervalColumn.FIRST_TIME);
      case "max_time" ->
          new HeldAggregate(GreatestValue.greatest(TIMES, attributes), IntervalColumn.LAST_TIME);
      case "median", "percentile" -> weighted(Percentile.of(types, attributes, /* held= */ true));
      case "stddev", "stddev_pop" ->
          weighted(AggregateFunctions.named("stddev_pop").of(types, attributes));
      case "variance", "var_pop" ->
          weighted(AggregateFunctions.named("var_pop").of(types, attributes));
      case "mode" -> weighted(Mode.of(types, attributes));
      default -> selecting(name, AggregateFunctions.named(name).of(types, attributes));
    };
  }

  /** The functions that select one value are the same as for points. */
  private static HeldAggregate selecting(String name, Aggregation ofPoints) {
    return switch (name) {
      case "first_value" -> new HeldAggregate(ofPoints, IntervalColumn.FIRST);
      case "last_value" -> new HeldAggregate(ofPoints, IntervalColumn.LAST);
      case "min_value" -> new HeldAggregate(ofPoints, IntervalColumn.LEAST);
      case "max_value" -> new HeldAggregate(ofPoints, IntervalColumn.GREATEST);
      case "extreme" -> new HeldAggregate(ofPoints, IntervalColumn.VALUE);
      case "min_by", "max_by" ->
          new HeldAggregate(ofPoints, IntervalColumn.OTHER_VALUE, IntervalColumn.VALUE);
      default -> throw new IllegalArgumentException(name + " has no rule for held values");
    };
  }

  private static HeldAggregate weighted(Aggregation aggregation) {
    return new HeldAggregate(aggregation, IntervalColumn.VALUE, IntervalColumn.TICKS);
  }

  private static Aggregation mean() {
    return new Aggregation(TSDataType.DOUBLE, MeanOfSums::new);
  }

  private static Aggregation count() {
    return new Aggregation(TSDataType.INT64, SumOfCounts::new);
  }

  private static void requireSteps(List<TSDataType> types, Attributes attributes, List<String> keys)
      throws StatusException {
    Arguments.requireNumberOrBoolean(types.get(0), attributes);
    attributes.requireOnly(keys);
  }
}
