package io.sluice.storage.read;

import io.sluice.common.value.CounterModel;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Computes statistics from all points in the plainest way. */
public final class StatisticsModel {
  private StatisticsModel() {}

  private static double number(Object value) {
    return value instanceof Number number
        ? number.doubleValue()
        : Boolean.TRUE.equals(value) ? 1 : 0;
  }

  public static Object of(Statistic statistic, NavigableMap<Long, Object> points, StepRule rule) {
    Object first = points.firstEntry().getValue();
    double[] finite =
        points.values().stream()
            .mapToDouble(StatisticsModel::number)
            .filter(Double::isFinite)
            .toArray();
    Stream<Object> numbers = points.values().stream().filter(value -> !Double.isNaN(number(value)));
    return switch (statistic) {
      case COUNT -> (long) points.size();
      case FIRST_MS -> points.firstKey();
      case LAST_MS -> points.lastKey();
      case FIRST -> first;
      case LAST -> points.lastEntry().getValue();
      case LEAST -> numbers.min(Comparator.comparingDouble(StatisticsModel::number)).orElse(first);
      case GREATEST ->
          numbers.max(Comparator.comparingDouble(StatisticsModel::number)).orElse(first);
      case SUM -> points.values().stream().mapToDouble(StatisticsModel::number).sum();
      case SUM_WITHOUT_NAN -> numbers.mapToDouble(StatisticsModel::number).sum();
      case COUNT_WITHOUT_NAN -> numbers.count();
      case AREA, COVERED ->
          points.headMap(points.lastKey()).keySet().stream()
              .mapToDouble(
                  time ->
                      (statistic == Statistic.AREA ? number(points.get(time)) : 1)
                          * Math.min(rule.holdMax(), (double) (points.higherKey(time) - time)))
              .sum();
      case INCREASE ->
          IntStream.range(1, finite.length)
              .mapToDouble(
                  i ->
                      new CounterModel(rule.wrapsAt(), rule.tolerance())
                          .step(CounterModel.exact(finite[i - 1]), CounterModel.exact(finite[i]))
                          .doubleValue())
              .sum();
      case FIRST_FINITE -> finite.length == 0 ? Double.NaN : finite[0];
      case LAST_FINITE -> finite.length == 0 ? Double.NaN : finite[finite.length - 1];
      case RUN_FIRST, RUN_SECOND, RUN_FROM, RUN_INCREASE, RUN_TO, RUN_PREVIOUS, RUN_LAST ->
          runOf(List.copyOf(points.values()), rule).get(Statistic.RUN.indexOf(statistic));
    };
  }

  private static List<Object> runOf(List<Object> all, StepRule rule) {
    List<Object> finite = all.stream().filter(value -> Double.isFinite(number(value))).toList();
    if (finite.isEmpty()) {
      Object zero = all.getFirst() instanceof Float ? (Object) 0f : (Object) 0.0;
      Object none = all.getFirst() instanceof Float ? (Object) Float.NaN : (Object) Double.NaN;
      return List.of(none, zero, zero, Double.NaN, zero, zero, zero);
    }
    List<Object> values =
        CounterModel.changes(finite.stream().map(CounterModel::exact).toList()).stream()
            .map(finite::get)
            .toList();
    var model = new CounterModel(rule.wrapsAt(), rule.tolerance());
    List<Object> inner =
        model.kept(values.stream().map(CounterModel::exact).toList()).stream()
            .filter(i -> i > 0 && i < values.size() - 1)
            .map(values::get)
            .toList();
    double increase =
        IntStream.range(1, inner.size())
            .mapToDouble(
                i ->
                    model
                        .step(
                            CounterModel.exact(inner.get(i - 1)), CounterModel.exact(inner.get(i)))
                        .doubleValue())
            .sum();
    Object second = values.get(Math.min(1, values.size() - 1));
    Object previous = values.get(Math.max(0, values.size() - 2));
    return List.of(
        values.getFirst(),
        second,
        inner.isEmpty() ? second : inner.getFirst(),
        inner.isEmpty() ? Double.NaN : increase,
        inner.isEmpty() ? previous : inner.getLast(),
        previous,
        values.getLast());
  }
}
