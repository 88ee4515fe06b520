package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Remembers which timestamps of a region were written between the runs of continuous queries. Files
 * cannot tell this, because a flush or a merge puts old and new rows together. It is not stored,
 * and records nothing until a query has asked. Thread-safe.
 */
public final class RecentWrites {
  private static final int PERIODS_MAX = 64;
  private static final int RANGES_MAX = 32;

  private final List<Period> periods = new ArrayList<>();

  /** The writes up to this index were not recorded. */
  private long unrecordedTo = -1;

  /** The writes between two calls of {@link #beginPeriod}. */
  private static final class Period {
    private List<TimeRange> times = new ArrayList<>();
    private long lastIndex = -1;

    void add(TimeRange range) {
      times.add(range);
      if (times.size() > 4 * RANGES_MAX) {
        times = new ArrayList<>(new TimeSet(times).coarsened(RANGES_MAX).ranges());
      }
    }
  }

  /** Records a write. Call this before its rows become visible. */
  public synchronized void add(long index, Supplier<List<TimeRange>> times) {
    if (periods.isEmpty()) {
      unrecordedTo = index;
      return;
    }
    Period open = periods.get(periods.size() - 1);
    open.lastIndex = index;
    times.get().forEach(open::add);
  }

  /** Keeps later writes apart from earlier ones. */
  public synchronized void beginPeriod(long appliedIndex) {
    if (periods.isEmpty()) {
      unrecordedTo = Math.max(unrecordedTo, appliedIndex);
    } else if (periods.get(periods.size() - 1).times.isEmpty()) {
      return;
    }
    if (periods.size() == PERIODS_MAX) {
      Period oldest = periods.remove(0);
      oldest.times.forEach(periods.get(0)::add);
    }
    periods.add(new Period());
  }

  /**
   * Returns a set that contains all timestamps written after an index, or nothing if they were not
   * recorded.
   */
  public synchronized Optional<TimeSet> after(long index) {
    if (periods.isEmpty() || index < unrecordedTo) {
      return Optional.empty();
    }
    return Optional.of(
        new TimeSet(
                periods.stream()
                    .filter(period -> period.lastIndex > index)
                    .flatMap(period -> period.times.stream())
                    .toList())
            .coarsened(RANGES_MAX));
  }
}
