package io.sluice.datanode.http.explore;

import java.util.List;

/**
 * A stretch of a line. Values are text, so that 64-bit integers keep their precision.
 *
 * @param first its first timestamp
 * @param last its last timestamp
 * @param end the value at the last timestamp
 * @param unknown the number of ticks in it for which the value is not known
 */
record Span(long first, long last, String min, String max, String end, long unknown) {
  static Span constant(long first, long last, String value) {
    return new Span(first, last, value, value, value, 0);
  }

  /** Returns this span for points about whose surroundings nothing is known. */
  Span unconfirmed() {
    return new Span(first, last, min, max, end, last - first + 1);
  }

  /** Returns whether another span continues this one with the same constant. */
  boolean isContinuedBy(Span next) {
    return next.first == last + 1
        && unknown == 0
        && next.unknown == 0
        && min.equals(max)
        && next.min.equals(min)
        && next.max.equals(min);
  }

  /** Returns the span that also covers a later one. It compares the values as text. */
  Span with(Span next) {
    return new Span(
        first,
        next.last,
        min.compareTo(next.min) <= 0 ? min : next.min,
        max.compareTo(next.max) >= 0 ? max : next.max,
        next.end,
        unknown + (next.first - last - 1) + next.unknown);
  }

  /** Returns the elements of its JSON array. */
  List<Object> toJson() {
    return List.of(Long.toString(first), Long.toString(last), min, max, end, unknown);
  }
}
