package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Order;
import io.sluice.storage.read.BlockSizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code top_k} and {@code bottom_k}. Of equal values the earlier ones are kept; NaN is removed
 * first.
 */
final class Greatest implements SeriesTransform {
  private static final double COUNT_MAX = 1_000;
  private static final int POINT_BYTES = 100;

  private final TSDataType type;
  private final int count;

  /** The first element is the next to be removed. */
  private final PriorityQueue<Point> kept;

  /**
   * @param value of one position
   */
  private record Point(long timeMs, Column value) {}

  private Greatest(TSDataType type, int count, boolean least) {
    this.type = type;
    this.count = count;
    Order order = Order.within(type);
    Comparator<Point> byValue = (a, b) -> order.of(a.value(), 0, b.value(), 0);
    Comparator<Point> latestFirst = Comparator.comparingLong(Point::timeMs).reversed();
    this.kept =
        new PriorityQueue<>(
            Comparator.comparing(this::isNumber)
                .thenComparing(least ? byValue.reversed() : byValue)
                .thenComparing(latestFirst));
  }

  private boolean isNumber(Point point) {
    boolean fraction = type == TSDataType.FLOAT || type == TSDataType.DOUBLE;
    return !fraction || !Double.isNaN(point.value().getDouble(0));
  }

  static SeriesFunction of(boolean least) {
    return (type, attributes) -> {
      if (type == TSDataType.BOOLEAN || type == TSDataType.BLOB) {
        throw attributes.refusal("takes numbers, texts, DATE and TIMESTAMP, not " + type);
      }
      return new Greatest(type, count(attributes), least);
    };
  }

  private static int count(Attributes attributes) throws StatusException {
    attributes.require("k");
    double count = attributes.number("k", 0);
    if (!(count >= 1 && count <= COUNT_MAX)) {
      throw attributes.refusal("k has to be greater than 0 and less than or equal to 1000.");
    }
    return (int) count;
  }

  @Override
  public TSDataType type() {
    return type;
  }

  @Override
  public void take(long timeMs, Column values, int row, NewPoints made) {
    Point point = new Point(timeMs, values.getRegion(row, 1));
    if (kept.size() == count) {
      if (kept.comparator().compare(point, kept.peek()) <= 0) {
        return;
      }
      kept.remove();
    }
    kept.add(new Point(timeMs, values.getRegionCopy(row, 1)));
  }

  @Override
  public void end(NewPoints made) {
    List<Point> points = new ArrayList<>(kept);
    points.sort(Comparator.comparingLong(Point::timeMs));
    points.forEach(point -> made.add(point.timeMs(), point.value(), 0));
  }

  @Override
  public long heapBytes() {
    return kept.stream()
        .mapToLong(point -> POINT_BYTES + BlockSizes.ofText(point.value(), 0))
        .sum();
  }
}
