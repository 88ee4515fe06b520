package io.sluice.confignode.core.metadata;

import io.sluice.common.sync.NamePattern;

/**
 * Suppresses the notifications of some problems until a time in epoch milliseconds.
 *
 * @param subjects matches the name or the ID of a subject
 * @param code the name of a code; empty for all
 */
public record Silence(
    String name, NamePattern subjects, String code, long untilMs, String creator) {
  public boolean covers(Problem problem) {
    return (code.isEmpty() || code.equals(problem.code().name()))
        && (subjects.matches(problem.subject().name())
            || subjects.text().equals(problem.subject().id()));
  }
}
