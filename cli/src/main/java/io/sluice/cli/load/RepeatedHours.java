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
 * Tells the two occurrences of an hour apart when daylight saving time ends. The order of the lines
 * of a device or series decides if their time steps back exactly once, or forward in a file that
 * has the newest line first. A first pass over the file must {@link #see} all lines. Not
 * thread-safe.
 */
final class RepeatedHours {
  /**
   * A jump by a smaller part of the hour is more likely a late line, unless it fits the interval of
   * the lines.
   */
  private static final double JUMP_PART_MIN = 0.4;

  private static final double INTERVAL_TOLERANCE = 1.1;

  private final Map<LinePaths.Place, Source> sources = new HashMap<>();

  /** The lines of one device or series. */
  private static final class Source {
    /** By the first time that was seen of each. */
    final NavigableMap<Long, Hour> hours = new TreeMap<>();

    TimeReading.Moment last;

    /** The shortest step that is not within a repeated hour. */
    long interval = Long.MAX_VALUE;

    /** Negative if the newest line is first. */
    long direction;

    Hour hourOf(TimeReading.Moment time) {
      long length = time.second() - time.first();
      return hours.subMap(time.first() - length, time.first() + length).values().stream()
          .findFirst()
          .orElseGet(() -> hours.computeIfAbsent(time.first(), absent -> new Hour()));
    }
  }

  /** Steps of one kind from a line to the next, and the line and size of the latest. */
  private record Steps(int count, long line, long size) {
    boolean isChangeOfClock(long length, long interval) {
      boolean regular =
          interval == Long.MAX_VALUE
              ? size == 0
              : (double) (length - size) <= INTERVAL_TOLERANCE * (double) interval;
      return count == 1 && (regular || (double) size >= JUMP_PART_MIN * (double) length);
    }
  }

  /** The lines of one source in one repeated hour. */
  private static final class Hour {
    /** By the sign of the step. */
    final Map<Integer, Steps> steps = new HashMap<>();

    Long last;

    void see(long line, TimeReading.Moment time) {
      if (last != null) {
        long step = time.first() - last;

        steps.merge(
            Long.signum(step),
            new Steps(1, line, Math.abs(step)),
            (before, next) -> new Steps(before.count() + 1, line, Math.abs(step)));
      }
      last = time.first();
    }

    /** Returns the steps against the direction. An hourly log has just one time twice. */
    Optional<Steps> turn(boolean ascending) {
      int against = ascending ? -1 : 1;
      return Optional.ofNullable(steps.get(steps.keySet().equals(Set.of(0)) ? 0 : against));
    }
  }

  void see(LinePaths.Place place, long line, TimeReading.Moment time) {
    if (sources.size() >= RowReader.TARGETS_MAX && !sources.containsKey(place)) {
      return;
    }
    Source source = sources.computeIfAbsent(place, absent -> new Source());
    if (source.last != null) {
      long step = time.first() - source.last.first();
      source.direction += Long.signum(step);
      if (time.first() == time.second() || source.last.first() == source.last.second()) {
        source.interval = Math.min(source.interval, Math.abs(step));
      }
    }
    source.last = time;
    if (time.first() != time.second()) {
      source.hourOf(time).see(line, time);
    }
  }

  /** Returns the timestamp of a line, or nothing if it stays ambiguous. */
  Optional<Long> resolve(LinePaths.Place place, long line, TimeReading.Moment time) {
    if (time.first() == time.second()) {
      return Optional.of(time.first());
    }
    Source source = sources.getOrDefault(place, new Source());
    boolean ascending = source.direction >= 0;
    return source
        .hourOf(time)
        .turn(ascending)
        .filter(turn -> turn.isChangeOfClock(time.second() - time.first(), source.interval))
        .map(turn -> (line >= turn.line()) == ascending ? time.second() : time.first());
  }
}
