package io.sluice.datanode.routing;

import io.sluice.storage.read.StatisticsModel;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.read.series.Statistic;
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
          rows.getColumnBuilder(column++)
              .writeObject(StatisticsModel.of(statistic, points, wanted.steps()));
        }
      }
    }
    rows.declarePosition();
  }
}
