package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusException;
import io.sluice.sql.time.DurationText;
import io.sluice.storage.read.series.StepRule;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;

/** {@code time_integral} and {@code time_weighted_avg}: checks their arguments and attributes. */
final class TimeWeighted implements AggregateFunction {
  static final TimeWeighted INTEGRAL =
      new TimeWeighted(false, List.of("method", "edges", "maxGap", "unit"), Long.MAX_VALUE);
  static final TimeWeighted AVERAGE =
      new TimeWeighted(true, List.of("method", "edges", "maxGap"), Long.MAX_VALUE);

  private final boolean average;
  private final List<String> keys;
  private final long knownBefore;

  private TimeWeighted(boolean average, List<String> keys, long knownBefore) {
    this.average = average;
    this.keys = keys;
    this.knownBefore = knownBefore;
  }

  @Override
  public AggregateFunction knownBefore(long time) {
    return new TimeWeighted(average, keys, time);
  }

  @Override
  public Aggregation of(List<TSDataType> types, Attributes attributes) throws StatusException {
    return of(types, attributes, null);
  }

  @Override
  public Aggregation of(List<TSDataType> types, Attributes attributes, PointLookup lookup)
      throws StatusException {
    Arguments.require(1, types, attributes);
    boolean state = types.get(0) == TSDataType.BOOLEAN;
    if (!state) {
      Arguments.requireNumber(types.get(0), attributes);
    }
    attributes.requireOnly(keys);
    boolean linear =
        state
            ? chosen(attributes, "method", "step", "linear")
            : !chosen(attributes, "method", "linear", "step");
    boolean extend = chosen(attributes, "edges", "interpolate", "extend");
    if (!extend && lookup == null) {
      throw attributes.refusal(
          "requires 'edges'='extend' if its argument or the WHERE clause contains a function of several rows or a user-defined function");
    }
    long gapMsMax = ticks(attributes, "maxGap", Long.MAX_VALUE);
    AreaUnderCurve.Options options =
        new AreaUnderCurve.Options(
            average,
            linear,
            extend,
            (double) gapMsMax,
            ticks(attributes, "unit", attributes.timeBase().precision().perSecond()),
            knownBefore);
    AdjacentPoints adjacent = new AdjacentPoints(lookup, gapMsMax);
    Optional<Reach> reach =
        extend
            ? Optional.empty()
            : Optional.of(
                new Reach(linear ? Reach.Shape.LINE : Reach.Shape.STEP, lookup, gapMsMax));
    return new Aggregation(
        TSDataType.DOUBLE,
        () -> new AreaUnderCurve(options, adjacent),
        true,
        reach,
        linear
            ? Optional.empty()
            : Optional.of(
                new Aggregation.Steps(
                    AreaUnderCurve.STATISTICS, new StepRule((double) gapMsMax, 0, 0))));
  }

  @Override
  public boolean coversTime() {
    return true;
  }

  /** Whether an attribute has its other value instead of its default. */
  private static boolean chosen(Attributes attributes, String key, String byDefault, String other)
      throws StatusException {
    String value = attributes.get(key);
    if (value != null && !value.equalsIgnoreCase(byDefault) && !value.equalsIgnoreCase(other)) {
      throw attributes.refusal(
          "takes '%s' or '%s' as '%s', not %s".formatted(byDefault, other, key, value));
    }
    return other.equalsIgnoreCase(value);
  }

  static long ticks(Attributes attributes, String key, long byDefault) throws StatusException {
    String value = attributes.get(key);
    if (value == null) {
      return byDefault;
    }
    return DurationText.fixedTicks(value, attributes.timeBase().precision())
        .orElseThrow(
            () ->
                attributes.refusal(
                    "takes a duration of fixed length, such as '1h', as '%s', not %s"
                        .formatted(key, value)));
  }
}
