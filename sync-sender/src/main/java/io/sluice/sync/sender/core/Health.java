package io.sluice.sync.sender.core;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What SHOW PIPES says.
 *
 * @param findings at most one of each code; the first one has the level
 */
public record Health(Level level, List<Finding> findings) {
  public static final Health NORMAL = new Health(Level.NORMAL, List.of());

  /** By rising severity. */
  public enum Level {
    NORMAL,
    WARN,
    ERROR
  }

  public static Health warning(ProblemCode code, String text) {
    return new Health(Level.WARN, List.of(new Finding(code, text)));
  }

  /** Returns the more severe level with the findings of both. */
  public Health and(Health other) {
    if (other.level.compareTo(level) > 0) {
      return other.and(this);
    }
    return other.findings.isEmpty()
        ? this
        : new Health(
            level, Finding.distinct(Stream.concat(findings.stream(), other.findings.stream())));
  }

  /** Returns the text of the Cause column, which is empty if the level is NORMAL. */
  public String cause() {
    return findings.stream()
        .flatMap(finding -> finding.asCause().stream())
        .collect(Collectors.joining("; "));
  }
}
