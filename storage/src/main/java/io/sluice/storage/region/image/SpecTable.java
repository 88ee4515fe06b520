package io.sluice.storage.region.image;

import io.sluice.storage.point.SeriesSpec;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The series of one device by measurement. This is a hash table with open addressing, which takes 6
 * bytes for each series where a {@code HashMap} takes about 40. Immutable.
 */
public final class SpecTable extends AbstractMap<String, SeriesSpec> {
  static final SpecTable EMPTY = new SpecTable(0, 0);

  /** Scatters the hash codes of numbered names, which would otherwise form long runs. */
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  private final SeriesSpec[] slots;

  // Changed only while the table is built.
  private int size;
  private long heapBytes;

  private SpecTable(int capacity, long heapBytes) {
    this.slots = new SeriesSpec[capacity + capacity / 2 + 1];
    this.heapBytes = heapBytes;
  }

  /** Returns the estimated heap of these series. */
  long heapBytes() {
    return heapBytes;
  }

  SpecTable with(List<SeriesSpec> added) {
    SpecTable table = new SpecTable(size + added.size(), heapBytes);
    for (SeriesSpec spec : slots) {
      if (spec != null) {
        table.store(spec);
      }
    }
    for (SeriesSpec spec : added) {
      if (table.store(spec.interned())) {
        table.heapBytes += HeapSizes.ofSeries(spec.measurement());
      }
    }
    return table;
  }

  SpecTable without(Collection<String> measurements) {
    Set<String> removed = new HashSet<>(measurements);
    return EMPTY.with(
        values().stream().filter(spec -> !removed.contains(spec.measurement())).toList());
  }

  /** Returns whether the measurement is new. */
  private boolean store(SeriesSpec spec) {
    int slot = slotOf(spec.measurement());
    boolean added = slots[slot] == null;
    slots[slot] = spec;
    size += added ? 1 : 0;
    return added;
  }

  /** Returns the slot that holds the measurement, or the free one where it belongs. */
  private int slotOf(String measurement) {
    long hash = Integer.toUnsignedLong(measurement.hashCode() * GOLDEN_RATIO);
    int slot = (int) ((hash * slots.length) >>> Integer.SIZE);
    while (slots[slot] != null && !slots[slot].measurement().equals(measurement)) {
      slot = slot + 1 == slots.length ? 0 : slot + 1;
    }
    return slot;
  }

  @Override
  public SeriesSpec get(Object measurement) {
    return measurement instanceof String name ? slots[slotOf(name)] : null;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Collection<SeriesSpec> values() {
    return Arrays.stream(slots).filter(Objects::nonNull).toList();
  }

  @Override
  public Set<Map.Entry<String, SeriesSpec>> entrySet() {
    return values().stream()
        .map(spec -> Map.entry(spec.measurement(), spec))
        .collect(Collectors.toUnmodifiableSet());
  }
}
