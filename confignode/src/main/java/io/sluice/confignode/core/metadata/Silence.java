package io.sluice.confignode.core.metadata;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.NamePattern;
import java.util.Collections;
import java.util.List;

/**
 * Suppresses the notifications of some problems until a time in epoch milliseconds.
 *
 * @param subjects matches the name or the ID of a subject
 * @param code the name of a code; empty for all
 * @param only the sorted {@linkplain Problem#id IDs} of the problems that it is limited to; empty
 *     for no limit
 */
public record Silence(
    String name,
    NamePattern subjects,
    String code,
    long untilMs,
    String creator,
    List<String> only) {
  private static final int ONLY_MAX = 500;

  public Silence(String name, NamePattern subjects, String code, long untilMs, String creator) {
    this(name, subjects, code, untilMs, creator, List.of());
  }

  public boolean covers(Problem problem) {
    return (code.isEmpty() || code.equals(problem.code().name()))
        && (subjects.matches(problem.subject().name())
            || subjects.text().equals(problem.subject().id()))
        && (only.isEmpty() || Collections.binarySearch(only, problem.id()) >= 0);
  }

  /** Returns a silence for those of the present problems that this one covers. */
  public Silence limitedTo(List<Problem> present) throws StatusException {
    List<String> ids = present.stream().filter(this::covers).map(Problem::id).sorted().toList();
    if (ids.isEmpty() || ids.size() > ONLY_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "The silence matches %d present problems, but needs 1 to %d. Use a Subject and a Code of SHOW PROBLEMS."
              .formatted(ids.size(), ONLY_MAX));
    }
    return new Silence(name, subjects, code, untilMs, creator, ids);
  }

  /** Returns whether it has expired, or is limited to problems that have ended. */
  public boolean isOver(long nowMs, List<Problem> present) {
    return untilMs <= nowMs || (!only.isEmpty() && present.stream().noneMatch(this::covers));
  }
}
