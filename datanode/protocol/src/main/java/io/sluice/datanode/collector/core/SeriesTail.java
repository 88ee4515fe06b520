package io.sluice.datanode.collector.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The end of a series, which decides whether a late value can have its own timestamp.
 *
 * <p>Some points only assume that nothing has changed before them: the first value of an item,
 * which is stored at the item's start, a repeated value, and a quality without a value. They are
 * <em>provisional</em>. A value may precede provisional points, but no reading. These points then
 * take its value, and what they said moves directly in front of it. The series thus keeps every
 * value, in the order of arrival, and its last point is the present state.
 */
final class SeriesTail {
  /** Bounds the points that one late value writes. */
  static final int PROVISIONAL_MAX = 100;

  /** Those after the last reading. A copy of that reading is null. */
  private final NavigableMap<Long, Batch.Sample> provisional = new TreeMap<>();

  private long lastReading = Ticks.NONE;

  /** Points between the last reading and this time are unknown. */
  private long knownAfter = Long.MAX_VALUE;

  /** Adds stored points, in order. They are all that the series has after a time. */
  void learn(Collection<Batch.Sample> points, long completeAfter, Window window) {
    Batch.Sample previous = null;
    for (Batch.Sample point : points) {
      long time = point.time();
      // A reading can also lie at the time of a repetition, but it differs from its predecessor.
      boolean repeated =
          window.repeatsAt(time) && (previous == null || previous.at(time).equals(point));
      if (time > lastReading && !provisional.containsKey(time)) {
        add(point, repeated || window.startsAt(time));
      }
      previous = point.type() == null && previous != null ? previous : point;
    }
    knownAfter = Math.min(knownAfter, completeAfter);
  }

  void add(Batch.Sample point, boolean restated) {
    if (!restated && point.type() != null) {
      lastReading = Math.max(lastReading, point.time());
      provisional.headMap(lastReading, true).clear();
    } else if (point.time() > lastReading) {
      provisional.put(point.time(), point);
      if (provisional.size() > PROVISIONAL_MAX) {
        lastReading = provisional.pollFirstEntry().getKey();
      }
    }
  }

  /** Notes a repeated value. Constants have many, so they are read when they are needed. */
  void repeatedAt(long time) {
    knownAfter = Math.max(knownAfter, time);
  }

  /** Returns whether the series may have points from a time on that are unknown here. */
  boolean isUnknownFrom(long time) {
    return knownAfter > lastReading && time <= knownAfter;
  }

  boolean hasReadingFrom(long time) {
    return time <= lastReading;
  }

  /** Returns the times of the last points before a time, latest first, as far as they are known. */
  List<Long> timesBefore(long time) {
    return Stream.concat(
            provisional.headMap(time, false).descendingKeySet().stream(), Stream.of(lastReading))
        .takeWhile(one -> one != Ticks.NONE && one < time && !isUnknownFrom(one + 1))
        .toList();
  }

  /** Returns the time of the last point, or NONE if that is unknown. */
  long lastTime() {
    long last = provisional.isEmpty() ? lastReading : provisional.lastKey();
    return isUnknownFrom(last + 1) ? Ticks.NONE : last;
  }

  /** Returns whether a provisional point already has this value. */
  boolean restates(Reading reading) {
    return provisional.values().stream().anyMatch(one -> StoredSamples.isStoredAs(reading, one));
  }

  /** Returns the earliest time after the last reading that leaves room for the displaced points. */
  long afterLastReading(long step) {
    return lastReading + (displacedBy(lastReading).size() + 1) * step;
  }

  /** Returns whether a reading can be stored at a time. */
  boolean admits(long time, long step) {
    long earliest = time - displacedBy(time).size() * step;
    Long before = provisional.lowerKey(time);
    return !hasReadingFrom(earliest)
        && !isUnknownFrom(earliest)
        && (before == null || before < earliest);
  }

  /**
   * Adds a point that this tail {@linkplain #admits admits}, and its corrections. After a loss, the
   * displaced points lie in its gap.
   */
  void insert(Batch.Sample point, long step, boolean afterLoss, List<Batch.Sample> samples) {
    List<Batch.Sample> displaced = displacedBy(point.time());
    for (int i = 0; i < displaced.size(); i++) {
      Batch.Sample moved = displaced.get(i).at(point.time() - (displaced.size() - i) * step);
      samples.add(afterLoss ? moved.stale() : moved);
      add(moved, /* restated= */ false);
    }
    samples.add(point);
    for (Map.Entry<Long, Batch.Sample> later : provisional.tailMap(point.time()).entrySet()) {
      samples.add(point.at(later.getKey()));
      later.setValue(null);
    }
    add(point, /* restated= */ false);
  }

  private List<Batch.Sample> displacedBy(long time) {
    if (provisional.isEmpty()) {
      return List.of();
    }
    List<Batch.Sample> changes = new ArrayList<>();
    for (Batch.Sample point : provisional.tailMap(time).values()) {
      if (point != null
          && (changes.isEmpty()
              || !changes.get(changes.size() - 1).at(point.time()).equals(point))) {
        changes.add(point);
      }
    }
    return List.copyOf(changes);
  }
}
