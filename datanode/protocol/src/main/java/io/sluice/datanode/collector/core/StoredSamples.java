package io.sluice.datanode.collector.core;

import io.sluice.storage.point.ExactConversion;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * The points that a variable had when its first reading of a connection arrived, as far as new
 * readings could replace or precede them.
 *
 * @param points by time; a TIMESTAMP value is in ticks
 */
public record StoredSamples(NavigableMap<Long, Batch.Sample> points) {
  static final StoredSamples NONE = new StoredSamples(Collections.emptyNavigableMap());

  /**
   * Asks for the points of a variable between two times, both included.
   *
   * @param limit only so many of the earliest ones
   */
  public record Lookup(Variable variable, long from, long until, int limit) {
    public Lookup(Variable variable, long from, long until) {
      this(variable, from, until, Integer.MAX_VALUE);
    }
  }

  /** Returns the time of the last point up to a limit, or {@link Ticks#NONE}. */
  long lastUpTo(long limit) {
    return points.isEmpty() || limit < points.firstKey() ? Ticks.NONE : points.floorKey(limit);
  }

  /** Returns whether storing a reading at a time would change nothing. */
  boolean has(Reading reading, long time) {
    return isStoredAs(reading, points.get(time));
  }

  /** Returns whether a point, which may be null, has the value and the quality of a reading. */
  static boolean isStoredAs(Reading reading, Batch.Sample point) {
    if (point == null || point.quality() != reading.quality()) {
      return false;
    }
    boolean converted =
        point.value() != null
            && reading.type() != null
            && ExactConversion.convertible(point.type(), reading.type());
    return Objects.equals(point.value(), reading.value())
        || (converted
            && reading.value().equals(ExactConversion.value(reading.type(), point.value())));
  }
}
