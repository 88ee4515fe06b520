package io.sluice.storage.region.memtable;

import io.sluice.storage.point.SeriesSpec;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The series that a write gives values for, in the order of the write. Devices of the same kind
 * share one instance, so a series costs no object of its own in a memtable. Immutable.
 */
final class ColumnSet {
  private final List<SeriesSpec> specs;

  /** The columns in the order of their measurements. */
  private final int[] byName;

  ColumnSet(List<SeriesSpec> specs) {
    this.specs = specs;
    this.byName =
        IntStream.range(0, specs.size())
            .boxed()
            .sorted(Comparator.comparing(this::measurement))
            .mapToInt(Integer::intValue)
            .toArray();
  }

  int size() {
    return byName.length;
  }

  SeriesSpec spec(int column) {
    return specs.get(column);
  }

  String measurement(int column) {
    return specs.get(column).measurement();
  }

  /** Returns the estimated heap of this set and of its entry in the memtable's map. */
  long heapBytes() {
    return 128 + 8L * size();
  }

  List<String> sortedMeasurements() {
    return IntStream.of(byName).mapToObj(this::measurement).toList();
  }

  boolean hasDuplicates() {
    return IntStream.range(1, size())
        .anyMatch(i -> measurement(byName[i]).equals(measurement(byName[i - 1])));
  }

  /** Returns the column of a measurement, or -1 if there is none. */
  int columnOf(String measurement) {
    int low = 0;
    int high = size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = measurement(byName[middle]).compareTo(measurement);
      if (order == 0) {
        return byName[middle];
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }

  boolean matches(List<WrittenPoints> write) {
    if (write.size() != size()) {
      return false;
    }
    for (int column = 0; column < size(); column++) {
      if (!write.get(column).spec().measurement().equals(measurement(column))) {
        return false;
      }
    }
    return true;
  }
}
