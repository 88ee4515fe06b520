package io.sluice.storage.point;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import java.lang.reflect.Array;
import java.util.function.Consumer;
import org.apache.tsfile.enums.TSDataType;

/**
 * Converts the timestamps of points to a finer precision, including values of the type TIMESTAMP.
 */
public final class FinerTimes {
  private FinerTimes() {}

  /**
   * Returns the points with converted timestamps, in the same order.
   *
   * @param omitted receives each point with a timestamp that the finer precision cannot express
   */
  public static PointBatch of(
      PointBatch points, TimeScale scale, Consumer<ExactConversion.Misfit> omitted) {
    if (scale.isIdentity()) {
      return points;
    }
    TimeRange convertible = scale.convertible();
    boolean valuesAreTimes = points.type() == TSDataType.TIMESTAMP;
    long[] times = new long[points.count()];
    Object values = PointBatch.newValues(points.type(), points.count());
    int count = 0;
    for (int i = 0; i < points.count(); i++) {
      long time = points.times()[i];
      if (!convertible.contains(time)
          || (valuesAreTimes && !convertible.contains(points.longs()[i]))) {
        omitted.accept(new ExactConversion.Misfit(time, Array.get(points.values(), i)));
        continue;
      }
      if (valuesAreTimes) {
        ((long[]) values)[count] = scale.toFine(points.longs()[i]);
      } else {
        System.arraycopy(points.values(), i, values, count, 1);
      }
      times[count++] = scale.toFine(time);
    }
    return new PointBatch(points.type(), times, values, count);
  }

  /** Explains why a point was omitted. */
  public static String reason(ExactConversion.Misfit point, TimeScale scale) {
    return "the %s at time %d is out of range for %s, the precision of the receiver. Delete that point at the sender"
        .formatted(
            scale.convertible().contains(point.time()) ? "TIMESTAMP value" : "point",
            point.time(),
            scale.fine().plural());
  }

  /**
   * Returns whether a value that is converted between two types would be a timestamp in only one of
   * them. Between precisions, it then has no single meaning.
   */
  public static boolean ambiguous(TSDataType sent, TSDataType stored) {
    return (sent == TSDataType.TIMESTAMP) != (stored == TSDataType.TIMESTAMP);
  }
}
