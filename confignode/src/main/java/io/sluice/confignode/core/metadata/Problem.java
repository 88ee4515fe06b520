package io.sluice.confignode.core.metadata;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import java.util.Comparator;

/**
 * Something that is wrong. The code has the severity and the remedy.
 *
 * @param sinceMs in epoch milliseconds, by the clock of this cluster
 * @param part tells the problems of one subject and code apart, which share a row of SHOW PROBLEMS;
 *     empty if the code has only one
 */
public record Problem(Subject subject, Finding finding, long sinceMs, String part)
    implements ProblemMemo {
  public static final Comparator<Problem> MOST_SEVERE_FIRST =
      Comparator.comparing((Problem problem) -> problem.code().severity())
          .reversed()
          .thenComparing(problem -> problem.subject.kind())
          .thenComparing(Problem::code)
          .thenComparing(problem -> problem.subject.name())
          .thenComparing(problem -> problem.subject.id())
          .thenComparingLong(problem -> -problem.sinceMs);

  public Problem(Subject subject, Finding finding, long sinceMs) {
    this(subject, finding, sinceMs, "");
  }

  public Problem with(Finding other, long otherSinceMs) {
    return new Problem(subject, other, otherSinceMs, part);
  }

  public ProblemCode code() {
    return finding.code();
  }

  @Override
  public String key() {
    return part.isEmpty() ? key(subject, code()) : key(subject, code()) + "/" + part;
  }

  /** Returns what also tells it from an earlier or later problem with the same key. */
  public String id() {
    return key() + "/" + sinceMs;
  }

  public static String key(Subject subject, ProblemCode code) {
    return subject.key() + "/" + code;
  }
}
