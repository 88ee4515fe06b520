package io.sluice.confignode.core.problem;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.Subject;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Collects what is wrong at one moment, and what cannot be known at that moment. */
public final class Survey {
  private final long epochMs;
  private final Map<String, Problem> found = new LinkedHashMap<>();
  private final Map<String, Set<ProblemCode.Origin>> unknown = new HashMap<>();

  public Survey(long epochMs) {
    this.epochMs = epochMs;
  }

  public long epochMs() {
    return epochMs;
  }

  /** Adds a problem whose beginning is not known. */
  public void add(Subject subject, Finding finding) {
    add(subject, finding, epochMs);
  }

  /** Adds a problem, unless the subject already has one of its code. */
  public void add(Subject subject, Finding finding, long sinceMs) {
    if (finding.code().severity() != ProblemCode.Severity.NONE) {
      found.putIfAbsent(
          Problem.key(subject, finding.code()),
          new Problem(subject, finding, Math.min(sinceMs, epochMs)));
    }
  }

  /** Lets a subject's problems of these origins stand, because nobody can report their end. */
  public void unknown(Subject subject, ProblemCode.Origin... origins) {
    Collections.addAll(
        unknown.computeIfAbsent(subject.key(), key -> EnumSet.noneOf(ProblemCode.Origin.class)),
        origins);
  }

  Map<String, Problem> found() {
    return found;
  }

  boolean isUnknown(Problem problem) {
    return unknown
        .getOrDefault(problem.subject().key(), Set.of())
        .contains(problem.code().origin());
  }
}
