package io.sluice.confignode.core.metadata;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import java.util.Comparator;

/**
 * A row of SHOW PROBLEMS. A subject has at most one problem of each code, and the code has the
 * severity and the remedy.
 *
 * @param sinceMs in epoch milliseconds, by the clock of this cluster
 */
public record Problem(Subject subject, Finding finding, long sinceMs) implements ProblemMemo {
  public static final Comparator<Problem> MOST_SEVERE_FIRST =
      Comparator.comparing((Problem problem) -> problem.code().severity())
          .reversed()
          .thenComparing(problem -> problem.subject.kind())
          .thenComparing(Problem::code)
          .thenComparing(problem -> problem.subject.name())
          .thenComparing(problem -> problem.subject.id());

  public ProblemCode code() {
    return finding.code();
  }

  @Override
  public String key() {
    return key(subject, code());
  }

  public static String key(Subject subject, ProblemCode code) {
    return subject.key() + "/" + code;
  }
}
