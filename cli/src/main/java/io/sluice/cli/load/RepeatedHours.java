package io.sluice.cli.load;

import io.sluice.cli.load.layout.LinePaths;
import io.sluice.cli.value.TimeReading;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells the two occurrences of an hour apart when daylight saving time ends. The lines of a device
 * or series reveal them if their time jumps against its direction exactly once. A first pass over
 * the file must {@link #see} all lines. Not thread-safe.
 */
final class RepeatedHours {
  /** A jump by less than this share of the hour is more likely a line that was written late. */
  private static final int JUMP_SHARE_MIN = 60;

  private final Map<LinePaths.Place, Source> sources = new HashMap<>();

  /** The lines of one device or series. */
  private static final class Source {
    /** By the first time that was seen of each. */
    final NavigableMap<Long, Hour> hours = new TreeMap<>();

    long last;

    /** Negative if the newest line is first. */
    long direction;

    Source(long first) {
      last = first;
    }

    Hour hourOf(TimeReading.Moment time) {
      long length = time.second() - time.first();
      return hours.subMap(time.first() - length, time.first() + length).values().stream()
          .findFirst()
          .orElseGet(() -> hours.computeIfAbsent(time.first(), absent -> new Hour()));
    }
  }

  /** Steps of one kind from a line to the next, and the line and size of the latest. */
  private record Steps(int count, long line, boolean large) {}

  /** The lines of one source in one repeated hour. */
  private static final class Hour {
    /** By the sign of the step. */
    final Map<Integer, Steps> steps = new HashMap<>();

    Long last;

    void see(long line, TimeReading.Moment time) {
      if (last != null) {
        long step = time.first() - last;
        boolean large = Math.abs(step) * JUMP_SHARE_MIN >= time.second() - time.first();
        steps.merge(
            Long.signum(step),
            new Steps(1, line, large),
            (before, next) -> new Steps(before.count() + 1, line, large));
      }
      last = time.first();
    }

    /**
     * Returns the line at which the other occurrence begins. An hourly log has just one time twice.
     */
    Optional<Long> turn(boolean ascending) {
      Optional<Steps> turn =
          steps.keySet().equals(Set.of(0))
              ? Optional.of(steps.get(0))
              : Optional.ofNullable(steps.get(ascending ? -1 : 1)).filter(Steps::large);
      return turn.filter(found -> found.count() == 1).map(Steps::line);
    }
  }

  void see(LinePaths.Place place, long line, TimeReading.Moment time) {
    if (sources.size() >= RowReader.TARGETS_MAX && !sources.containsKey(place)) {
      return;
    }
    Source source = sources.computeIfAbsent(place, absent -> new Source(time.first()));
    source.direction += Long.compare(time.first(), source.last);
    source.last = time.first();
    if (time.first() != time.second()) {
      source.hourOf(time).see(line, time);
    }
  }

  /** Returns the timestamp of a line, or nothing if it stays ambiguous. */
  Optional<Long> resolve(LinePaths.Place place, long line, TimeReading.Moment time) {
    if (time.first() == time.second()) {
      return Optional.of(time.first());
    }
    Source source = sources.getOrDefault(place, new Source(time.first()));
    boolean ascending = source.direction >= 0;
    return source
        .hourOf(time)
        .turn(ascending)
        .map(turn -> (line >= turn) == ascending ? time.second() : time.first());
  }
}
