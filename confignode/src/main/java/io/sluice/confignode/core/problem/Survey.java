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
  /** Limits the time of one survey when a large fleet ends its shift. */
  private static final int ENTRIES_MAX = 150_000;

  private final long epochMs;
  private final boolean withParts;
  private final Map<String, Problem> found = new LinkedHashMap<>();
  private final Map<String, Timing> timings = new HashMap<>();
  private final Map<String, Set<ProblemCode.Origin>> unknown = new HashMap<>();
  private int entries;

  /**
   * What the devices of a problem say about its timing.
   *
   * @param notBeforeMs it is not worth a notification before this time
   * @param pauseMs the usual pause of its most frequent device
   * @param mayBegin false while they rest, so that only a problem that already stands continues
   */
  record Timing(long notBeforeMs, long pauseMs, boolean mayBegin) {
    static final Timing NONE = new Timing(0, 0, true);
  }

  /**
   * Begins a survey.
   *
   * @param withParts whether every ConfigNode can store the parts of a problem
   */
  public Survey(long epochMs, boolean withParts) {
    this.epochMs = epochMs;
    this.withParts = withParts;
  }

  public long epochMs() {
    return epochMs;
  }

  /** Adds a problem whose beginning is not known. */
  public void add(Subject subject, Finding finding) {
    add(subject, finding, epochMs);
  }

  /** Adds a problem, unless the subject already has one of its code and part. */
  public void add(Subject subject, Finding finding, long sinceMs) {
    add(new Problem(subject, finding, sinceMs, withParts ? finding.part() : ""), Timing.NONE);
  }

  /** Lets a problem continue, but not begin. */
  public void addIfStanding(Subject subject, Finding finding) {
    add(new Problem(subject, finding, epochMs), new Timing(0, 0, /* mayBegin= */ false));
  }

  void add(Problem problem, Timing timing) {
    if (problem.code().severity() != ProblemCode.Severity.NONE) {
      String key = problem.key();
      found.putIfAbsent(key, problem.with(problem.finding(), Math.min(problem.sinceMs(), epochMs)));
      timings.putIfAbsent(key, timing);
    }
  }

  /**
   * Returns whether there is time to judge this many devices and series. The others wait for a
   * later survey.
   */
  boolean affords(int count) {
    boolean affordable = entries < ENTRIES_MAX;
    entries += affordable ? count : 0;
    return affordable;
  }

  Timing timingOf(String key) {
    return timings.get(key);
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
