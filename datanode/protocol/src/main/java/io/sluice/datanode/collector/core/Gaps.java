package io.sluice.datanode.collector.core;

import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The series {@code @online}. Every interruption is recorded as a gap at once. If nothing turns out
 * to be lost, its mark is replaced.
 *
 * @param offlineFrom the start of the present gap, or {@link Ticks#NONE}
 * @param lostUntil values before this time may be lost, so no gap ends or begins earlier
 * @param last the latest gap that has ended
 * @param marked the latest times of the series. They lie ahead after a clock has gone back.
 * @param unwritten points that are written only when this state is durable, so that a crash cannot
 *     leave a wrong end of a gap
 */
public record Gaps(
    long offlineFrom,
    long lostUntil,
    Gap last,
    List<Long> marked,
    SortedMap<Long, Boolean> unwritten) {
  static final Gaps NONE =
      new Gaps(
          Ticks.NONE,
          Ticks.NONE,
          new Gap(Ticks.NONE, Ticks.NONE),
          List.of(),
          Collections.emptySortedMap());

  private static final int MARKED_MAX = 16;

  /** An interval in which values may be missing. */
  public record Gap(long start, long end) {}

  public boolean isOpen() {
    return offlineFrom != Ticks.NONE;
  }

  /** Begins a gap, unless one is open. */
  Gaps open(long time) {
    return isOpen() ? this : extendBackTo(Math.max(time, lostUntil));
  }

  Gaps extendBackTo(long time) {
    return isOpen() && offlineFrom <= time ? this : mark(time, /* online= */ false, last);
  }

  /**
   * Moves the open gap far into the past. Of the marks that then lie ahead, only its own follows
   * later changes.
   */
  Gaps restartAt(long start, long end) {
    return new Gaps(offlineFrom, end, last, List.of(offlineFrom), unwritten).extendBackTo(start);
  }

  Gaps extendTo(long time) {
    return new Gaps(offlineFrom, Math.max(time, lostUntil), last, marked, unwritten);
  }

  /** Ends the gap if all values from its end up to this time are stored. */
  Gaps confirm(long time) {
    if (!isOpen() || time < lostUntil) {
      return this;
    }
    Gap ended = new Gap(offlineFrom == last.end ? last.start : offlineFrom, lostUntil);
    return mark(
        Math.max(offlineFrom, lostUntil),
        /* online= */ true,
        lostUntil > offlineFrom ? ended : last);
  }

  Gaps written() {
    return new Gaps(offlineFrom, lostUntil, last, marked, Collections.emptySortedMap());
  }

  private Gaps mark(long time, boolean online, Gap latest) {
    NavigableSet<Long> times = new TreeSet<>(marked);
    times.add(time);
    SortedMap<Long, Boolean> points = new TreeMap<>(unwritten);
    times.tailSet(time).forEach(later -> points.put(later, online));
    return new Gaps(
        online ? Ticks.NONE : time,
        lostUntil,
        latest,
        times.descendingSet().stream().limit(MARKED_MAX).toList(),
        points);
  }
}
