package io.sluice.datanode.continuous.core;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import java.util.stream.LongStream;

/**
 * The windows of a continuous query over all time. A window is named by its start. In a range or
 * set of windows, it occupies the time up to the next start, so consecutive windows form one range.
 */
public interface WindowGrid {
  /** Leaves room for arithmetic. In nanoseconds, these are the years 1933 to 2189. */
  TimeRange TIMES = new TimeRange(Long.MIN_VALUE / 8, Long.MAX_VALUE / 4 * 3);

  /** Windows that are at most this far apart are computed together. */
  int NEARBY_WINDOWS = 64;

  /** Returns the latest start at or before a time. */
  long startAtOrBefore(long time);

  /** Returns the first window that ends after a time. */
  long firstEndingAfter(long time);

  /** Returns the time directly after a window. */
  long end(long start);

  /** Returns the usual distance between two starts. */
  long stepTicks();

  /** Returns a length that every window has at least. */
  long shortestTicks();

  default long next(long start) {
    return firstEndingAfter(end(start));
  }

  /** Returns the windows that overlap a range. */
  default TimeRange touching(TimeRange times) {
    TimeRange usable = times.intersect(TIMES);
    return usable.empty()
        ? TimeRange.NONE
        : new TimeRange(firstEndingAfter(usable.first()), next(startAtOrBefore(usable.last())) - 1);
  }

  default TimeSet touching(TimeSet times) {
    return new TimeSet(times.ranges().stream().map(this::touching).toList());
  }

  /** Returns the windows whose last timestamp is in a range. */
  default TimeRange endingIn(TimeRange times) {
    TimeRange usable = times.intersect(TIMES);
    return usable.empty()
        ? TimeRange.NONE
        : new TimeRange(firstEndingAfter(usable.first()), firstEndingAfter(usable.last() + 1) - 1);
  }

  /** Returns the timestamps that the rows of some windows can have. */
  default TimeRange rowsOf(TimeRange windows) {
    return windows.empty()
        ? TimeRange.NONE
        : new TimeRange(windows.first(), end(startAtOrBefore(windows.last())) - 1);
  }

  default LongStream starts(TimeSet windows) {
    return windows.ranges().stream()
        .flatMapToLong(range -> LongStream.iterate(range.first(), range::contains, this::next));
  }

  /** Returns about how many windows a range has. */
  default long count(TimeRange windows) {
    return windows.empty() ? 0 : (windows.last() - windows.first()) / stepTicks() + 1;
  }

  /** Adds the times between nearby ranges. */
  default TimeSet bridged(TimeSet times) {
    return times.bridged(NEARBY_WINDOWS * Math.min(stepTicks(), Long.MAX_VALUE / NEARBY_WINDOWS));
  }

  /** Windows of one length that begin at whole steps from an origin. */
  record Regular(long origin, long stepTicks, long shortestTicks) implements WindowGrid {
    @Override
    public long startAtOrBefore(long time) {
      return time - Math.floorMod(time - origin, stepTicks);
    }

    @Override
    public long firstEndingAfter(long time) {
      return startAtOrBefore(time - shortestTicks) + stepTicks;
    }

    @Override
    public long end(long start) {
      return start + shortestTicks;
    }
  }
}
