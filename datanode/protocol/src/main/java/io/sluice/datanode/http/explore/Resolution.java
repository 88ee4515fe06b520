package io.sluice.datanode.http.explore;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.GroupBy;
import java.time.Duration;
import java.util.List;

/**
 * How finely a chart divides its time range.
 *
 * @param windowsMax the most windows into which the range is divided
 * @param step the length of a window, in ticks
 */
record Resolution(TimeRange times, int windowsMax, long step) {
  /** The widths of rollups, in descending order. */
  private static final List<Duration> ROLLUPS =
      List.of(Duration.ofDays(1), Duration.ofHours(3), Duration.ofHours(1), Duration.ofMinutes(15));

  /** Rounds a long step up to a multiple of a rollup's width, so that no points are read. */
  static Resolution of(TimeRange times, int windowsMax, TimePrecision precision) {
    long least = (times.last() - times.first()) / windowsMax + 1;
    long width =
        ROLLUPS.stream()
            .mapToLong(precision::ticks)
            .filter(ticks -> 2 * least > ticks)
            .findFirst()
            .orElse(1);
    return new Resolution(times, windowsMax, (least + width - 1) / width * width);
  }

  /**
   * Returns windows that cover a part of the range. They begin at multiples of the step, so that a
   * live line does not flicker. The first one may be shorter.
   */
  List<GroupBy.Windows> windows(TimeRange part) {
    long head = Math.floorMod(-part.first(), step);
    if (head == 0 || part.last() - part.first() < head) {
      return List.of(regular(part));
    }
    long border = part.first() + head;
    return List.of(
        regular(new TimeRange(part.first(), border - 1)),
        regular(new TimeRange(border, part.last())));
  }

  private GroupBy.Windows regular(TimeRange part) {
    var length = new CalendarDuration(0, step);
    return new GroupBy.Windows(part, length, length, /* endsIncluded= */ false);
  }
}
