package io.sluice.tools.storm.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Compares the points that a query returns for one series with the model, one point at a time. The
 * model of the series must not change meanwhile. Not thread-safe.
 */
public final class SeriesComparison {
  private static final int SHOWN_CHARS_MAX = 40;

  /** Consecutive timestamps at which the result agrees with the same versions. */
  private record Observation(Interval times, List<WriteVersion> matching) {}

  private final String path;
  private final SeriesModel series;
  private final Side side;
  private final boolean hasTtl;
  private final List<Observation> observations = new ArrayList<>();
  private long nextMs = Long.MIN_VALUE;
  private long candidatesEndMs = Long.MIN_VALUE;
  private List<WriteVersion> candidates = List.of();

  SeriesComparison(String path, SeriesModel series, Side side, boolean hasTtl) {
    this.path = path;
    this.series = series;
    this.side = side;
    this.hasTtl = hasTtl;
  }

  /** Checks the next point, and that no point is missing between the previous one and this one. */
  public void point(long timeMs, Object value) throws ViolationException {
    if (timeMs < nextMs) {
      throw new ViolationException(
          "the " + side + " returns " + path + " at " + timeMs + " twice or out of order");
    }
    checkUntil(timeMs, null);
    checkUntil(timeMs + 1, value);
  }

  /** Checks that no point is missing after the last one, and tells the model what was seen. */
  public void end() throws ViolationException {
    checkUntil(Long.MAX_VALUE, null);
    for (Observation seen : observations) {
      series.update(seen.times(), state -> state.observe(side, seen.matching()));
    }
  }

  /** Checks the timestamps before {@code endMs}: one with a value, or any number without. */
  private void checkUntil(long endMs, Object value) throws ViolationException {
    while (nextMs < endMs) {
      if (nextMs >= candidatesEndMs) {
        candidates = series.stateAt(nextMs).candidates(side, hasTtl);
        candidatesEndMs = series.endOfStateAt(nextMs);
      }
      List<WriteVersion> matching = new ArrayList<>(candidates);
      matching.removeIf(version -> !matches(value, version.valueAt(nextMs)));
      if (matching.isEmpty()) {
        throw violation(value);
      }
      long untilMs = Math.min(endMs, candidatesEndMs);
      if (matching.size() < candidates.size()) {
        observe(untilMs, matching);
      }
      nextMs = untilMs;
    }
  }

  /** The cloud can store a number with another type than the edge. */
  private boolean matches(Object found, Object written) {
    if (side == Side.CLOUD
        && found instanceof Number number
        && written instanceof Number other
        && number.getClass() != other.getClass()) {
      // A FLOAT and a DOUBLE are equal if they have the same digits.
      if (number instanceof Float || other instanceof Float) {
        return number.floatValue() == other.floatValue();
      }
      return number.doubleValue() == other.doubleValue() && number.longValue() == other.longValue();
    }
    return Objects.equals(found, written);
  }

  private void observe(long untilMs, List<WriteVersion> matching) {
    long fromMs = nextMs;
    if (!observations.isEmpty()) {
      Observation last = observations.get(observations.size() - 1);
      if (last.times().toMs() == nextMs && last.matching().equals(matching)) {
        observations.remove(observations.size() - 1);
        fromMs = last.times().fromMs();
      }
    }
    observations.add(new Observation(new Interval(fromMs, untilMs), matching));
  }

  private ViolationException violation(Object value) {
    String found =
        value == null
            ? "no point"
            : series
                .originOf(nextMs, value)
                .map(this::describe)
                .orElse(shorten(value) + " (never written)");
    String expected =
        candidates.stream()
            .map(this::describe)
            .distinct()
            .sorted()
            .collect(Collectors.joining(" or "));
    return new ViolationException(
        path + " at " + nextMs + ": the " + side + " has " + found + ", expected " + expected);
  }

  private String describe(WriteVersion version) {
    return version.hasValues()
        ? shorten(version.valueAt(nextMs)) + " (from " + version.origin() + ")"
        : "no point";
  }

  private static String shorten(Object value) {
    String text = value.toString();
    return text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
  }
}
