package io.sluice.datanode.routing;

import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.read.series.Statistic;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;

/** A {@link SummaryScan}'s rows, made of all points in the plainest way. */
final class FakeSummaries {
  private FakeSummaries() {}

  /**
   * @param series points of each of the request's series
   */
  static TsBlock of(List<NavigableMap<Long, Object>> series, SummaryScan wanted) {
    NavigableMap<Long, List<NavigableMap<Long, Object>>> panes = new TreeMap<>();
    for (int i = 0; i < series.size(); i++) {
      int place = i;
      series
          .get(i)
          .forEach(
              (timeMs, value) -> {
                if (wanted.scan().times().contains(timeMs)) {
                  panes
                      .computeIfAbsent(wanted.panes().firstMs(timeMs), pane -> empty(series.size()))
                      .get(place)
                      .put(timeMs, value);
                }
              });
    }
    TsBlockBuilder rows = new TsBlockBuilder(wanted.types());
    long limit = wanted.scan().limitRows();
    panes.forEach(
        (firstMs, own) -> {
          if (limit == 0 || rows.getPositionCount() < limit) {
            write(firstMs, own, wanted, rows);
          }
        });
    return rows.isEmpty() ? null : rows.build();
  }

  private static List<NavigableMap<Long, Object>> empty(int series) {
    return Stream.<NavigableMap<Long, Object>>generate(TreeMap::new).limit(series).toList();
  }

  private static void write(
      long firstMs, List<NavigableMap<Long, Object>> own, SummaryScan wanted, TsBlockBuilder rows) {
    rows.getTimeColumnBuilder().writeLong(firstMs);
    int column = 0;
    for (int i = 0; i < own.size(); i++) {
      NavigableMap<Long, Object> points = own.get(i);
      for (Statistic statistic : wanted.statistics()) {
        if (points.isEmpty() || !statistic.known(wanted.scan().types().get(i))) {
          rows.getColumnBuilder(column++).appendNull();
        } else {
          rows.getColumnBuilder(column++).writeObject(value(statistic, points));
        }
      }
    }
    rows.declarePosition();
  }

  private static Object value(Statistic statistic, NavigableMap<Long, Object> points) {
    return switch (statistic) {
      case COUNT -> (long) points.size();
      case FIRST_MS -> points.firstKey();
      case LAST_MS -> points.lastKey();
      case SUM -> points.values().stream().mapToDouble(FakeSummaries::number).sum();
      case FIRST -> points.firstEntry().getValue();
      case LAST -> points.lastEntry().getValue();
      case LEAST -> greatest(points.values(), Comparator.reverseOrder());
      case GREATEST -> greatest(points.values(), Comparator.naturalOrder());
    };
  }

  private static double number(Object value) {
    return ((Number) value).doubleValue();
  }

  private static Object greatest(Collection<Object> values, Comparator<Double> order) {
    return values.stream()
        .filter(value -> !Double.isNaN(number(value)))
        .max(Comparator.comparing(FakeSummaries::number, order))
        .orElseGet(() -> values.iterator().next());
  }
}
