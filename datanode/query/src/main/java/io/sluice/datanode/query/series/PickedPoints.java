package io.sluice.datanode.query.series;

import io.sluice.datanode.query.expression.Order;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** Selects points of a bucket: a random one, or those that describe its shape. */
record PickedPoints(TSDataType type, Picker picker) implements Buckets.Sample {
  /** Points in the outline of a bucket, at most. */
  static final int OUTLINE = 4;

  /** Says which points stay. */
  @FunctionalInterface
  interface Picker {
    /** Positions in the bucket, in any order; one may come twice. */
    int[] positions(TsBlock bucket);
  }

  static PickedPoints random(TSDataType type) {
    return new PickedPoints(
        type, bucket -> new int[] {ThreadLocalRandom.current().nextInt(bucket.getPositionCount())});
  }

  /** The first and the last point, and the smallest and the greatest between them. */
  static PickedPoints outline(TSDataType type) {
    Order order = Order.within(type);
    return new PickedPoints(type, bucket -> outline(bucket, order));
  }

  private static int[] outline(TsBlock bucket, Order order) {
    int last = bucket.getPositionCount() - 1;
    if (last < OUTLINE) {
      return all(last + 1);
    }
    Column values = bucket.getColumn(0);
    int least = 1;
    int greatest = 1;
    for (int i = 2; i < last; i++) {
      least = order.of(values, i, values, least) < 0 ? i : least;
      greatest = order.of(values, i, values, greatest) > 0 ? i : greatest;
    }
    // All values are equal, but each bucket must give four points.
    greatest = least == greatest ? last - 1 : greatest;
    return new int[] {0, least, greatest, last};
  }

  static int[] all(int count) {
    int[] positions = new int[count];
    Arrays.setAll(positions, i -> i);
    return positions;
  }

  @Override
  public void of(TsBlock bucket, NewPoints made) {
    int[] positions = picker.positions(bucket);
    Arrays.stream(positions)
        .sorted()
        .distinct()
        .forEach(i -> made.add(bucket.getTimeByIndex(i), bucket.getColumn(0), i));
  }
}
