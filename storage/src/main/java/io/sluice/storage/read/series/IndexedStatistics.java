package io.sluice.storage.read.series;

import io.sluice.storage.rollup.Bucket;
import io.sluice.storage.tsfile.read.ToldPoints;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.statistics.Statistics;

/** Converts the statistics of a TsFile's chunks and pages to buckets. */
final class IndexedStatistics {
  private IndexedStatistics() {}

  /** Returns the most that they tell of a series of this type. */
  static Bucket.Detail detailOf(TSDataType type) {
    return type.isBinary()
        ? Bucket.Detail.TIMES
        : type == TSDataType.BOOLEAN ? Bucket.Detail.ENDS : Bucket.Detail.SUM;
  }

  static Bucket toBucket(ToldPoints points) {
    Statistics<?> values = points.statistics();
    return switch (points.type()) {
      case BOOLEAN ->
          new Bucket(
              Bucket.Detail.ENDS,
              points.times(),
              points.count(),
              (Boolean) values.getFirstValue() ? 1 : 0,
              (Boolean) values.getLastValue() ? 1 : 0,
              0,
              0,
              0,
              null);
      case INT32, DATE -> ofNumbers(Bucket.Detail.SUM, points, values.getSumLongValue());
      case INT64, TIMESTAMP ->
          ofNumbers(
              hasExactSum(points) ? Bucket.Detail.SUM : Bucket.Detail.EXTREMES,
              points,
              (long) values.getSumDoubleValue());
      // A NaN also invalidates the extremes.
      case FLOAT, DOUBLE ->
          ofNumbers(
              Double.isNaN(values.getSumDoubleValue()) ? Bucket.Detail.TIMES : Bucket.Detail.SUM,
              points,
              valueOf(values.getSumDoubleValue()));
      default -> Bucket.ofTimes(points.times(), points.count());
    };
  }

  /** A TsFile stores the sum of INT64 values as a double. */
  private static boolean hasExactSum(ToldPoints points) {
    double least = ((Long) points.statistics().getMinValue()).doubleValue();
    double greatest = ((Long) points.statistics().getMaxValue()).doubleValue();
    return Math.max(-least, greatest) * points.count() < 0x1p53;
  }

  private static Bucket ofNumbers(Bucket.Detail detail, ToldPoints points, long sum) {
    Statistics<?> values = points.statistics();
    return new Bucket(
        detail,
        points.times(),
        points.count(),
        valueOf(values.getFirstValue()),
        valueOf(values.getLastValue()),
        valueOf(values.getMinValue()),
        valueOf(values.getMaxValue()),
        sum,
        null);
  }

  private static long valueOf(Object number) {
    return number instanceof Double || number instanceof Float
        ? Double.doubleToRawLongBits(((Number) number).doubleValue())
        : ((Number) number).longValue();
  }
}
