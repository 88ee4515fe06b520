package io.sluice.tools.storm.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The points that a pipe sends: {@code select measurements from sources where times}.
 *
 * @param measurements names or wildcards, each of which is appended to each source
 */
public record Selection(List<String> measurements, List<String> sources, Interval times) {
  /** Selects every series. */
  public static Selection ofTimes(Interval times) {
    return new Selection(List.of("**"), List.of("root"), times);
  }

  /** Returns the selected timestamps of a series of the edge; none if it is excluded. */
  Interval timesOf(String path) {
    return includes(path) ? times : Interval.NONE;
  }

  boolean includes(String path) {
    return sources.stream()
        .flatMap(source -> measurements.stream().map(measurement -> source + "." + measurement))
        .anyMatch(pattern -> matcher(pattern).test(path));
  }

  /** Returns a test for the paths that a pattern with wildcards matches. */
  static Predicate<String> matcher(String pattern) {
    String regex = pattern.replace(".", "\\.").replace("**", ".+").replace("*", "[^.]+");
    return Pattern.compile(regex).asMatchPredicate();
  }

  /** Returns the query in the FROM clause of a pipe. */
  @Override
  public String toString() {
    List<String> conditions = new ArrayList<>();
    if (times.fromMs() > Long.MIN_VALUE) {
      conditions.add("time >= " + times.fromMs());
    }
    if (times.toMs() < Long.MAX_VALUE) {
      conditions.add("time < " + times.toMs());
    }
    String where = conditions.isEmpty() ? "" : " where " + String.join(" and ", conditions);
    return "select "
        + String.join(", ", measurements)
        + " from "
        + String.join(", ", sources)
        + where;
  }
}
