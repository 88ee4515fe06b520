package io.sluice.cli.load;

/**
 * Remembers values by series and time, to find those that are replaced in a file without order.
 * Holds one part of the keys, so that memory stays bounded: a large file is read once per part.
 */
final class SeenValues {
  /** Values of one part, on average: 20 bytes each, in a table that is half full. */
  static final long PART_VALUES = 1_000_000;

  private static final int SLOTS_AT_FIRST = 1 << 16;

  private final int part;
  private final int parts;
  private long[] times = new long[SLOTS_AT_FIRST];

  /** From 1; 0 is a free slot. */
  private int[] series = new int[SLOTS_AT_FIRST];

  private int[] hashes = new int[SLOTS_AT_FIRST];
  private int used;

  SeenValues(int part, int parts) {
    this.part = part;
    this.parts = parts;
  }

  /** The number of parts needed for a file with this many values. */
  static int partsFor(long values) {
    return (int) Math.min(Integer.MAX_VALUE, 1 + values / PART_VALUES);
  }

  /**
   * Takes a row if it belongs to this part.
   *
   * @param firstSeries the number of the row itself; its values' are the next ones
   */
  void see(RowReader.Row row, int firstSeries, Object[] values, Replacements found) {
    long time = row.time();
    if (Math.floorMod(mixed(firstSeries, time) >>> 7, parts) != part) {
      return;
    }
    boolean before = put(firstSeries, time, 0) != null;
    int same = 0;
    int other = 0;
    for (int i = 0; i < values.length; i++) {
      if (values[i] != null) {
        int hash = mixed(hash(values[i]), row.residue());
        Integer old = put(firstSeries + 1 + i, time, hash);
        same += old != null && old == hash ? 1 : 0;
        other += old != null && old != hash ? 1 : 0;
      }
    }
    if (before) {
      found.sameRow(row.line(), same, other);
    }
  }

  /** The hash codes of the JDK are equal for such common values as 0 and -1. */
  private static int hash(Object value) {
    if (value instanceof Long number) {
      return mixed(0, number);
    }
    return value instanceof Double number
        ? mixed(0, Double.doubleToLongBits(number))
        : value.hashCode();
  }

  /** Stores a value's hash; returns the one that it replaces, or null. */
  private Integer put(int key, long time, int hash) {
    if (used * 2 > series.length) {
      grow();
    }
    int slot = slot(key, time);
    Integer old = series[slot] == 0 ? null : hashes[slot];
    used += old == null ? 1 : 0;
    series[slot] = key;
    times[slot] = time;
    hashes[slot] = hash;
    return old;
  }

  private int slot(int key, long time) {
    int slot = mixed(key, time) & (series.length - 1);
    while (series[slot] != 0 && (series[slot] != key || times[slot] != time)) {
      slot = (slot + 1) & (series.length - 1);
    }
    return slot;
  }

  private static int mixed(int key, long time) {
    long hash = (time * 0x9e3779b97f4a7c15L) ^ (key * 0xc2b2ae3d27d4eb4fL);
    hash ^= hash >>> 32;
    hash *= 0xd6e8feb86659fd93L;
    return (int) (hash ^ (hash >>> 32));
  }

  private void grow() {
    long[] oldTimes = times;
    int[] oldSeries = series;
    int[] oldHashes = hashes;
    times = new long[oldTimes.length * 2];
    series = new int[oldTimes.length * 2];
    hashes = new int[oldTimes.length * 2];
    for (int i = 0; i < oldSeries.length; i++) {
      if (oldSeries[i] != 0) {
        int slot = slot(oldSeries[i], oldTimes[i]);
        series[slot] = oldSeries[i];
        times[slot] = oldTimes[i];
        hashes[slot] = oldHashes[i];
      }
    }
  }
}
