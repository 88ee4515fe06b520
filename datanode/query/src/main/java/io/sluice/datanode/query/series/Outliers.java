package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Order;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/** {@code equal_size_bucket_outlier_sample}: the points of a bucket that stand out most. */
record Outliers(int count, Scores scores) implements PickedPoints.Picker {
  private static final double COUNT_DEFAULT = 3;

  /** Scores how much each point stands out. */
  @FunctionalInterface
  interface Scores {
    double[] of(double[] times, double[] values);
  }

  /** The score of a point between two others. */
  @FunctionalInterface
  private interface InnerScore {
    double of(double[] times, double[] values, int point);
  }

  static SeriesTransform sample(TSDataType type, Attributes attributes) throws StatusException {
    double count = attributes.number("number", COUNT_DEFAULT);
    if (!(count >= 1 && count <= Integer.MAX_VALUE)) {
      throw attributes.refusal("Illegal number. Number should be greater than 0.");
    }
    Outliers outliers = new Outliers((int) count, scores(attributes));
    return Buckets.of(type, attributes, outliers.count(), new PickedPoints(type, outliers));
  }

  private static Scores scores(Attributes attributes) throws StatusException {
    String given = attributes.get("type") == null ? "avg" : attributes.get("type");
    return switch (given.toLowerCase(Locale.ROOT)) {
      case "avg" -> Outliers::fromAverage;
      case "stendis" -> betweenEnds(Outliers::fromLine);
      case "cos" -> betweenEnds(Outliers::turn);
      case "prenextdis" -> betweenEnds(Outliers::fromNeighbours);
      default ->
          throw attributes.refusal(
              "Illegal outlier method. Outlier type should be avg, stendis, cos or prenextdis.");
    };
  }

  private static double[] fromAverage(double[] times, double[] values) {
    double average = Arrays.stream(values).average().orElseThrow();
    return Arrays.stream(values).map(value -> Math.abs(value - average)).toArray();
  }

  /** Scores the points between the ends. The ends themselves, which lack a neighbour, rank last. */
  private static Scores betweenEnds(InnerScore score) {
    return (times, values) -> {
      double[] scores = new double[values.length];
      for (int i = 1; i < scores.length - 1; i++) {
        scores[i] = score.of(times, values, i);
      }
      scores[0] = -Double.MAX_VALUE;
      scores[scores.length - 1] = Double.NEGATIVE_INFINITY;
      return scores;
    };
  }

  /** Distance from the straight line between the first and the last point. */
  private static double fromLine(double[] times, double[] values, int i) {
    int last = values.length - 1;
    double run = times[last] - times[0];
    double rise = values[last] - values[0];
    double area = rise * (times[i] - times[0]) - run * (values[i] - values[0]);
    return Math.abs(area) / Math.hypot(run, rise);
  }

  /**
   * The change of direction at a point, as the cosine of the angle; a smaller cosine ranks higher.
   */
  private static double turn(double[] times, double[] values, int i) {
    double run = times[i] - times[i - 1];
    double rise = values[i] - values[i - 1];
    double nextRun = times[i + 1] - times[i];
    double nextRise = values[i + 1] - values[i];
    return -(run * nextRun + rise * nextRise)
        / (Math.hypot(run, rise) * Math.hypot(nextRun, nextRise));
  }

  private static double fromNeighbours(double[] times, double[] values, int i) {
    return Math.hypot(times[i] - times[i - 1], values[i] - values[i - 1])
        + Math.hypot(times[i + 1] - times[i], values[i + 1] - values[i]);
  }

  @Override
  public int[] positions(TsBlock bucket) {
    double[] times = new double[bucket.getPositionCount()];
    double[] values = new double[times.length];
    Column column = bucket.getColumn(0);
    boolean large = column.getDataType() == TSDataType.INT64;
    for (int i = 0; i < times.length; i++) {
      // Relative to the bucket's first point, so that doubles are exact.
      times[i] = bucket.getTimeByIndex(i) - bucket.getTimeByIndex(0);
      values[i] = large ? Order.WHOLE.difference(column, i, column, 0) : column.getDouble(i);
    }
    double[] found = scores.of(times, values);
    return IntStream.range(0, found.length)
        .boxed()
        .sorted(Comparator.comparingDouble(i -> -found[i]))
        .limit(count)
        .mapToInt(Integer::intValue)
        .toArray();
  }
}
