package io.sluice.datanode.query.series;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.Order;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;

/**
 * {@code master_repair(s1, s2, m1, m2)}: replaces each row of some series by a row of the master
 * data: the nearest one that is consistent with the rows shortly before. Distances are in standard
 * deviations of each series.
 */
final class MasterRepair implements RowTransform {
  /** Every row is compared with every one of the master data. */
  private static final int ROWS_MAX = 20_000;

  private static final int NEIGHBOURS_LEAST = 2;
  private static final int NEIGHBOURS_MOST = 5;

  /** Quantile of distances, between rows and to the master data, that counts as normal. */
  private static final double USUAL = 0.9973;

  private static final double NEAR = 0.9;
  private static final int WINDOW_ROWS = 10;

  /** All candidates are compared with all rows of a window. */
  private static final int WINDOW_ROWS_MAX = 100;

  /** The heap for a row besides its values, including its distances within a usual window. */
  private static final int ROW_BYTES = 500;

  private final Attributes attributes;
  private final int width;
  private final int shown;

  /**
   * Time span of earlier rows with which a row is compared; negative for a default number of rows.
   */
  private long windowMs;

  /** The greatest allowed distance to earlier rows; NaN for the default. */
  private double distanceMax;

  /** Number of nearest rows of the master data to consider; 0 for all near ones. */
  private int neighbours;

  private final List<Long> times = new ArrayList<>();
  private final List<double[]> rows = new ArrayList<>();
  private final List<double[]> master = new ArrayList<>();
  private double[] deviations;

  private MasterRepair(int width, Attributes attributes) throws StatusException {
    this.attributes = attributes;
    this.width = width;
    this.windowMs = attributes.whole("omega", -1);
    this.distanceMax = attributes.number("eta", Double.NaN);
    this.neighbours = (int) attributes.whole("k", 0);
    this.shown = (int) attributes.whole("output_column", 1) - 1;
    if (distanceMax <= 0 || neighbours < 0 || shown < 0 || shown >= width) {
      throw attributes.refusal(
          "takes an eta above 0, a positive k, and an output_column from 1 to " + width);
    }
  }

  static RowTransform of(List<TSDataType> types, Attributes attributes) throws StatusException {
    if (types.isEmpty() || types.size() % 2 != 0 || !types.stream().allMatch(Order::numeric)) {
      throw attributes.refusal(
          "requires numeric series, followed by the same number of series with master data");
    }
    return new MasterRepair(types.size() / 2, attributes);
  }

  @Override
  public TSDataType type() {
    return TSDataType.DOUBLE;
  }

  @Override
  public void take(long timeMs, Column[] values, int row, NewPoints made) throws StatusException {
    double[] own = values(values, row, 0);
    if (!Arrays.stream(own).allMatch(Double::isNaN)) {
      times.add(timeMs);
      rows.add(own);
    }
    double[] known = values(values, row, width);
    if (Arrays.stream(known).noneMatch(Double::isNaN)) {
      master.add(known);
    }
    if (Math.max(rows.size(), master.size()) > ROWS_MAX) {
      throw attributes.refusal("accepts at most " + ROWS_MAX + " rows. Restrict the time range.");
    }
  }

  /** NaN for none. */
  private double[] values(Column[] columns, int row, int from) {
    return IntStream.range(from, from + width)
        .mapToDouble(i -> columns[i].isNull(row) ? Double.NaN : columns[i].getDouble(row))
        .toArray();
  }

  @Override
  public void end(NewPoints made) throws StatusException {
    if (rows.isEmpty()) {
      return;
    }
    if (master.isEmpty()) {
      throw attributes.refusal("has no row of master data in which all series have a value");
    }
    fillGaps();
    deviations = IntStream.range(0, width).mapToDouble(this::deviation).toArray();
    chooseWhatIsNotGiven();
    List<double[]> repaired = new ArrayList<>();
    List<List<double[]>> around = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      int first = firstBefore(i);
      List<double[]> near = nearest(rows.get(i), first == i ? 1 : neighbours);
      List<double[]> candidates = new ArrayList<>(near);
      around.subList(first, i).forEach(candidates::addAll);
      double[] chosen = chosen(rows.get(i), candidates, repaired.subList(first, i));
      repaired.add(chosen);
      around.add(nearest(chosen, neighbours));
      made.at(times.get(i)).writeDouble(chosen[shown]);
    }
  }

  /** Fills missing values with the one before, at the beginning with the first one. */
  private void fillGaps() {
    for (int column = 0; column < width; column++) {
      int at = column;
      double last =
          rows.stream()
              .mapToDouble(row -> row[at])
              .filter(v -> !Double.isNaN(v))
              .findFirst()
              .orElse(0);
      for (double[] row : rows) {
        last = Double.isNaN(row[column]) ? last : row[column];
        row[column] = last;
      }
    }
  }

  /** The standard deviation of a column; 1 for a constant one. */
  private double deviation(int column) {
    double mean = rows.stream().mapToDouble(row -> row[column]).average().orElse(0);
    double variance =
        rows.stream()
            .mapToDouble(row -> (row[column] - mean) * (row[column] - mean))
            .average()
            .orElse(0);
    return variance == 0 ? 1 : Math.sqrt(variance);
  }

  private void chooseWhatIsNotGiven() throws StatusException {
    if (windowMs < 0) {
      long[] gaps =
          IntStream.range(1, times.size())
              .mapToLong(i -> times.get(i) - times.get(i - 1))
              .sorted()
              .toArray();
      windowMs = gaps.length == 0 ? 0 : gaps[gaps.length / 2] * WINDOW_ROWS;
    }
    if (Double.isNaN(distanceMax)) {
      List<Double> usual = new ArrayList<>();
      for (int i = 1; i < rows.size(); i++) {
        for (int before = firstBefore(i); before < i; before++) {
          usual.add(distance(rows.get(i), rows.get(before)));
        }
      }
      distanceMax = usual.isEmpty() ? Double.MAX_VALUE : quantile(usual, USUAL);
    }
    for (int k = NEIGHBOURS_LEAST; neighbours == 0 && k <= NEIGHBOURS_MOST; k++) {
      List<Double> near = new ArrayList<>();
      for (double[] row : rows) {
        nearest(row, k).forEach(one -> near.add(distance(row, one)));
      }
      neighbours = quantile(near, NEAR) > distanceMax ? k : 0;
    }
    neighbours = neighbours == 0 ? NEIGHBOURS_MOST : neighbours;
  }

  private static double quantile(List<Double> values, double part) {
    values.sort(null);
    return values.get((int) (values.size() * part));
  }

  /** The first row within the window before a row; the row itself when there is none. */
  private int firstBefore(int row) throws StatusException {
    int first = row;
    while (first > 0 && times.get(row) - times.get(first - 1) <= windowMs) {
      first--;
    }
    if (row - first > WINDOW_ROWS_MAX) {
      throw attributes.refusal(
          "allows at most " + WINDOW_ROWS_MAX + " rows in one omega window. Use a smaller omega.");
    }
    return first;
  }

  private double distance(double[] a, double[] b) {
    double sum = 0;
    for (int i = 0; i < width; i++) {
      double difference = (a[i] - b[i]) / deviations[i];
      sum += difference * difference;
    }
    return Math.sqrt(sum);
  }

  /** The nearest rows of the master data, in order of distance. */
  private List<double[]> nearest(double[] row, int count) {
    double[] distances = new double[Math.min(count, master.size())];
    double[][] found = new double[distances.length][];
    Arrays.fill(distances, Double.POSITIVE_INFINITY);
    for (double[] one : master) {
      double distance = distance(row, one);
      int at = distances.length;
      while (at > 0 && distance < distances[at - 1]) {
        at--;
      }
      if (at < distances.length) {
        System.arraycopy(distances, at, distances, at + 1, distances.length - at - 1);
        System.arraycopy(found, at, found, at + 1, found.length - at - 1);
        distances[at] = distance;
        found[at] = one;
      }
    }
    return Arrays.asList(found);
  }

  /** The nearest candidate that is consistent with the rows before; if none is, the nearest one. */
  private double[] chosen(double[] row, List<double[]> candidates, List<double[]> before) {
    Comparator<double[]> byDistance = Comparator.comparingDouble(one -> distance(row, one));
    return candidates.stream()
        .filter(one -> before.stream().allMatch(other -> distance(one, other) <= distanceMax))
        .min(byDistance)
        .orElseGet(() -> candidates.stream().min(byDistance).orElseThrow());
  }

  @Override
  public long heapBytes() {
    return (long) (rows.size() + master.size()) * (ROW_BYTES + Double.BYTES * width);
  }
}
