package io.sluice.datanode.query.aggregate;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.stream.IntStream;

/** The total weight of each distinct number, in a hash table without boxing. Not thread-safe. */
final class WeightedValues {
  /** A slot, and its share of the sorted copy. */
  private static final int SLOT_BYTES = 24;

  private static final int SLOTS_MIN = 8;
  private static final int SLOTS_MAX = 1 << 29;
  private static final long MIXER = 0x9E3779B97F4A7C15L;

  private final Reservation memory = Reservation.open();
  private double[] values = new double[0];

  /** A slot is free if its weight is 0. */
  private double[] weights = new double[0];

  private int size;

  /** Adds a positive weight to a value that is not NaN. */
  void add(double value, double weight) throws StatusException {
    if (4L * size >= 3L * values.length) {
      grow();
    }
    put(value, weight);
  }

  void addAll(WeightedValues other) throws StatusException {
    // Adding in the order of a larger table would form long clusters.
    while (values.length < other.values.length) {
      grow();
    }
    for (int slot = 0; slot < other.values.length; slot++) {
      if (other.weights[slot] != 0) {
        add(other.values[slot], other.weights[slot]);
      }
    }
  }

  private void put(double value, double weight) {
    int slot = slotOf(value);
    size += weights[slot] == 0 ? 1 : 0;
    values[slot] = value;
    weights[slot] += weight;
  }

  private int slotOf(double value) {
    long bits = Double.doubleToRawLongBits(value);
    long mixed = (bits ^ (bits >>> 32)) * MIXER;
    int slot = (int) (mixed >>> 32) & (values.length - 1);
    while (weights[slot] != 0 && Double.doubleToRawLongBits(values[slot]) != bits) {
      slot = (slot + 1) & (values.length - 1);
    }
    return slot;
  }

  private void grow() throws StatusException {
    double[] oldValues = values;
    double[] oldWeights = weights;
    int slots = Math.max(SLOTS_MIN, 2 * values.length);
    reserve(slots);
    values = new double[slots];
    weights = new double[slots];
    size = 0;
    for (int slot = 0; slot < oldValues.length; slot++) {
      if (oldWeights[slot] != 0) {
        put(oldValues[slot], oldWeights[slot]);
      }
    }
  }

  private void reserve(int slots) throws StatusException {
    try {
      memory.add(
          slots > SLOTS_MAX ? Long.MAX_VALUE / 2 : (long) SLOT_BYTES * (slots - values.length));
    } catch (StatusException e) {
      throw e.code() != StatusCode.EXECUTE_ERROR
          ? e
          : new StatusException(
              e.code(),
              e.getMessage()
                  + " A median or percentile keeps all distinct values. Round them, as in median(round(x, 2)), or use shorter windows.",
              e);
    }
  }

  /** Returns the distinct values in ascending order. */
  double[] sorted() {
    return IntStream.range(0, values.length)
        .filter(slot -> weights[slot] != 0)
        .mapToDouble(slot -> values[slot])
        .sorted()
        .toArray();
  }

  double weightOf(double value) {
    return weights[slotOf(value)];
  }

  /** Removes all values, and releases their memory. */
  void clear() {
    memory.release((long) SLOT_BYTES * values.length);
    values = new double[0];
    weights = new double[0];
    size = 0;
  }
}
