package io.sluice.tools.bench;

import static org.apache.tsfile.enums.TSDataType.BOOLEAN;
import static org.apache.tsfile.enums.TSDataType.DOUBLE;
import static org.apache.tsfile.enums.TSDataType.FLOAT;
import static org.apache.tsfile.enums.TSDataType.INT64;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Random;
import org.apache.tsfile.enums.TSDataType;

/**
 * Simulated devices with the usual mix of a plant: four FLOAT values that a PLC scales from
 * integers, two values with two decimals, a counter, two booleans and a constant.
 */
final class PlantMix implements DeviceRows {
  static final List<TSDataType> TYPES =
      List.of(FLOAT, FLOAT, FLOAT, FLOAT, DOUBLE, DOUBLE, INT64, BOOLEAN, BOOLEAN, DOUBLE);

  private static final int JITTER_MS = 3;

  /** A PLC scales its input of 0 to 27,648 to a percentage. */
  private static final double STEPS_PER_PERCENT = 276.48;

  private static final int ROWS_PER_SWITCH = 60;

  private final Random random = new Random(1);
  private final double[][] levels;
  private final DoubleSummaryStatistics all = new DoubleSummaryStatistics();

  PlantMix(int devices) {
    levels = new double[devices][];
    Arrays.setAll(levels, device -> random.doubles(TYPES.size(), 10_000, 18_000).toArray());
  }

  /** Returns the timestamp of a row that is due at a given time. */
  long withJitter(long timeMs) {
    return timeMs + random.nextInt(-JITTER_MS, JITTER_MS + 1);
  }

  @Override
  public List<Object> nextRow(int device) {
    List<Object> row = new ArrayList<>(TYPES.size());
    for (int series = 0; series < TYPES.size(); series++) {
      row.add(next(levels[device], series));
      all.accept(numberOf(row.get(series)).doubleValue());
    }
    return row;
  }

  private Object next(double[] level, int series) {
    if (series == TYPES.size() - 1) {
      return 72.5;
    }
    return switch (TYPES.get(series)) {
      case FLOAT ->
          (float) (Math.rint(level[series] += 10 * random.nextGaussian()) / STEPS_PER_PERCENT);
      case DOUBLE -> Math.rint(level[series] += 5 * random.nextGaussian()) / 100;
      case INT64 -> (long) (level[series] += random.nextInt(10));
      default -> (long) (level[series] += random.nextInt(ROWS_PER_SWITCH) == 0 ? 1 : 0) % 2 == 0;
    };
  }

  /** Returns a boolean as 0 or 1. */
  static Number numberOf(Object value) {
    return value instanceof Boolean on ? Integer.valueOf(on ? 1 : 0) : (Number) value;
  }

  @Override
  public double sum() {
    return all.getSum();
  }
}
