package io.sluice.datanode.write.collision;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Asks what one device has stored at the times of some rows, and collects the answer. It keeps no
 * stored value, since these can be large. Not thread-safe.
 */
public final class Lookup {
  final List<? extends SentRow> rows;

  /** The writes that had finished before the lookup began have a number up to this one. */
  final long finishedWrites;

  private final NavigableMap<Long, List<SentRow>> byTime = new TreeMap<>();

  /** The times from which rows search for a free timestamp. */
  private final NavigableSet<Long> arrivals = new TreeSet<>();

  /** Numbers the measurements for {@link #taken}. */
  private final Map<String, Integer> measurements = new HashMap<>();

  /** The measurements that have a point at a time to which a row could move. */
  private final Map<Long, BitSet> taken = new HashMap<>();

  private final IdentityHashMap<SentRow, Stored[]> found = new IdentityHashMap<>();
  private final boolean asksForEnd;

  /** No series of the device has a point at this time or later. */
  private long end = Long.MAX_VALUE;

  /** What a series has at the time of a point. */
  enum Stored {
    NOTHING,
    SAME_VALUE,
    OTHER_VALUE
  }

  Lookup(List<? extends SentRow> rows, boolean asksForEnd, long finishedWrites) {
    this.rows = rows;
    this.asksForEnd = asksForEnd;
    this.finishedWrites = finishedWrites;
    for (SentRow row : rows) {
      byTime.computeIfAbsent(row.time, time -> new ArrayList<>(1)).add(row);
      if (row.origin.arrival()) {
        arrivals.add(row.time);
      }
      row.names.forEach(name -> measurements.putIfAbsent(name, measurements.size()));
    }
  }

  public String device() {
    return rows.get(0).device;
  }

  public Set<String> measurements() {
    return Collections.unmodifiableSet(measurements.keySet());
  }

  /** Returns the first time of interest. */
  public long first() {
    return byTime.firstKey();
  }

  /** Returns the last time of interest. */
  public long last() {
    return arrivals.isEmpty()
        ? byTime.lastKey()
        : Math.max(byTime.lastKey(), arrivals.last() + Collisions.MOVES_MAX - 1);
  }

  /** Returns the next time of interest, or null. */
  public Long after(long time) {
    return time < last() && isReachable(time + 1) ? Long.valueOf(time + 1) : byTime.higherKey(time);
  }

  private boolean isReachable(long time) {
    Long arrival = arrivals.floor(time);
    return arrival != null && time - arrival < Collisions.MOVES_MAX;
  }

  /** Returns whether the answer must include {@link #setEnd}. */
  public boolean asksForEnd() {
    return asksForEnd;
  }

  /** Tells that no series of the device has a point at this time or later. */
  public void setEnd(long time) {
    end = time;
  }

  /** Tells the values of some measurements at a time. The function returns null for the others. */
  public void add(long time, Function<String, Object> values) {
    if (isReachable(time)) {
      measurements.forEach(
          (name, number) -> {
            if (values.apply(name) != null) {
              taken.computeIfAbsent(time, first -> new BitSet()).set(number);
            }
          });
    }
    for (SentRow row : byTime.getOrDefault(time, List.of())) {
      for (int field = 0; field < row.names.size(); field++) {
        Object stored = values.apply(row.names.get(field));
        if (stored != null) {
          found.computeIfAbsent(row, first -> new Stored[row.names.size()])[field] =
              Values.isStoredAs(row.value(field), stored) ? Stored.SAME_VALUE : Stored.OTHER_VALUE;
        }
      }
    }
  }

  long end() {
    return end;
  }

  /** Returns whether a series has a point at a time to which a row could move. */
  boolean isTaken(long time, String name) {
    BitSet names = taken.get(time);
    return names != null && names.get(measurements.get(name));
  }

  Stored at(SentRow row, int field) {
    Stored[] fields = found.get(row);
    return fields == null || fields[field] == null ? Stored.NOTHING : fields[field];
  }
}
