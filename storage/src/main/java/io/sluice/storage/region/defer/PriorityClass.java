package io.sluice.storage.region.defer;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The series whose first matching pattern is the one at {@code rank}. The rank after the last
 * pattern is the bulk: all series that match none.
 *
 * @param times all timestamps, or those before or from the one at which fresh points begin
 */
public record PriorityClass(List<PathPattern> priorities, int rank, TimeRange times) {
  /** The only class of a pipe without priorities. */
  public static final PriorityClass ALL = bulk(List.of());

  /**
   * The series {@code @sequence}, for which version 0.6.0 opened a gap of their own. Such a gap is
   * still replayed and sent.
   */
  public static final PriorityClass PROGRESS = new PriorityClass(List.of(), -1, TimeRange.ALL);

  public PriorityClass {
    priorities = List.copyOf(priorities);
  }

  /** Returns the class of the series that match no pattern. */
  public static PriorityClass bulk(List<PathPattern> priorities) {
    return new PriorityClass(priorities, priorities.size(), TimeRange.ALL);
  }

  /**
   * Returns classes that have each point exactly once.
   *
   * @param freshFromMs Long.MIN_VALUE for classes with all timestamps
   */
  public static List<PriorityClass> partition(List<PathPattern> priorities, long freshFromMs) {
    List<PriorityClass> classes = new ArrayList<>();
    for (int rank = 0; rank <= priorities.size(); rank++) {
      classes.add(new PriorityClass(priorities, rank, new TimeRange(freshFromMs, Long.MAX_VALUE)));
      if (freshFromMs > Long.MIN_VALUE) {
        classes.add(
            new PriorityClass(priorities, rank, new TimeRange(Long.MIN_VALUE, freshFromMs - 1)));
      }
    }
    return classes;
  }

  /** Returns the partition to which this class belongs. */
  public List<PriorityClass> partition() {
    return isProgress() ? List.of(this) : partition(priorities, freshFromMs());
  }

  /** Returns the timestamp at which this class's partition is divided, or Long.MIN_VALUE. */
  public long freshFromMs() {
    return times.last() == Long.MAX_VALUE ? times.first() : times.last() + 1;
  }

  public boolean isFresh() {
    return times.first() > Long.MIN_VALUE;
  }

  public boolean isBulk() {
    return rank == priorities.size();
  }

  public boolean isProgress() {
    return rank == PROGRESS.rank;
  }

  public boolean includes(SeriesKey series) {
    if (priorities.isEmpty()) {
      return !isProgress() || series.measurement().equals(Quality.SEQUENCE);
    }
    List<String> nodes = PathPattern.split(series.path());
    int first = 0;
    while (first < priorities.size() && !priorities.get(first).matches(nodes)) {
      first++;
    }
    return first == rank;
  }

  /**
   * Returns the rank that this class has among other priorities, which is their number for the
   * bulk.
   */
  public int rankIn(List<PathPattern> current) {
    int found = 0;
    while (found < current.size()
        && (isBulk() || isProgress() || !current.get(found).includes(priorities.get(rank)))) {
      found++;
    }
    return found;
  }

  /** Returns the first of other priorities that may rank some of these series above the rest. */
  public Optional<PathPattern> firstOvertaking(List<PathPattern> current) {
    int present = isProgress() ? 0 : rankIn(current);
    return current.subList(0, present).stream()
        .filter(pattern -> !priorities.subList(0, rank).contains(pattern))
        .filter(pattern -> isBulk() || pattern.overlaps(priorities.get(rank)))
        .filter(pattern -> present == current.size() || !wouldRepeatALaterClass(pattern))
        .findFirst();
  }

  /** {@link #matching} is no intersection: it also has the pattern's series outside this class. */
  private boolean wouldRepeatALaterClass(PathPattern pattern) {
    return priorities.contains(pattern) && !priorities.get(rank).includes(pattern);
  }

  /** Returns the series of a pattern that no higher rank has. */
  PriorityClass matching(PathPattern pattern) {
    List<PathPattern> extended = new ArrayList<>(priorities);
    extended.add(rank, pattern);
    return new PriorityClass(extended, rank, times);
  }

  PriorityClass without(PathPattern pattern) {
    return new PriorityClass(matching(pattern).priorities, rank + 1, times);
  }
}
