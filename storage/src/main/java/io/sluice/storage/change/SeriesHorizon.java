package io.sluice.storage.change;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How far the senders of a series have delivered it.
 *
 * @param last points after this timestamp may still arrive
 * @param ends no point at or before a key holds after the time of that key, or after its own
 *     timestamp if that is later. If another writer has taken over from a sender, the key is that
 *     sender's last point, and the time is the last of which it knew. For a lost range or a removed
 *     outage, they are the timestamps before its end and before its start.
 * @param advanced includes the timestamps that have become complete or lost since a position in the
 *     log
 */
public record SeriesHorizon(long last, Map<Long, Long> ends, TimeRange advanced) {
  /** That of a series which no sender reports on. */
  public static final SeriesHorizon UNLIMITED =
      new SeriesHorizon(Long.MAX_VALUE, Map.of(), TimeRange.NONE);

  /** Adds the times at which points may be lost, and those that a recovery has changed. */
  SeriesHorizon with(TimeSet lost, TimeRange recovered) {
    if (lost.isEmpty() && recovered.empty()) {
      return this;
    }
    Map<Long, Long> all = new HashMap<>(ends);
    lost.ranges().forEach(one -> all.merge(before(one.last()), before(one.first()), Math::min));
    return new SeriesHorizon(last, all, advanced.span(recovered));
  }

  /** Adds further ends, such as those of a series that records the gaps of this one. */
  public SeriesHorizon withEnds(Map<Long, Long> more) {
    if (more.isEmpty()) {
      return this;
    }
    Map<Long, Long> all = new HashMap<>(ends);
    more.forEach((point, end) -> all.merge(point, end, Math::min));
    return new SeriesHorizon(last, all, advanced);
  }

  private static long before(long time) {
    return Math.max(time, Long.MIN_VALUE + 1) - 1;
  }

  /** Returns the timestamps at which {@code ends} leave a point known only for its instant. */
  public static TimeSet unheld(Map<Long, Long> ends) {
    return new TimeSet(
        ends.entrySet().stream()
            .filter(end -> end.getValue() < end.getKey())
            .map(end -> new TimeRange(end.getValue() + 1, end.getKey()))
            .toList());
  }

  /** Returns times that include all at which the series may lack points. */
  public TimeSet incomplete() {
    List<TimeRange> times = new ArrayList<>(List.of(TimeRange.after(last)));
    ends.forEach(
        (point, end) ->
            times.add(
                point < end || point == Long.MAX_VALUE
                    ? TimeRange.after(end)
                    : new TimeRange(end + 1, point + 1)));
    return new TimeSet(times);
  }
}
