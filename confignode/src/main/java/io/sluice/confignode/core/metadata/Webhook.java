package io.sluice.confignode.core.metadata;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;

/**
 * An HTTP endpoint that is notified of problems. The URL and the authorization are secrets.
 *
 * @param authorization the value of that header; empty for none
 * @param severity the lowest one that is reported
 * @param intervalMs the time for collecting changes, or between two pings
 */
public record Webhook(
    String name,
    WebhookFormat format,
    String url,
    String authorization,
    ProblemCode.Severity severity,
    long intervalMs,
    long createdAtMs) {
  /** Returns a key that differs from that of a dropped webhook with the same name. */
  public String id() {
    return createdAtMs + ":" + name;
  }

  public Subject subject() {
    return new Subject(Subject.Kind.WEBHOOK, name);
  }

  /** Returns whether this webhook reports a problem that is not silenced. */
  public boolean reports(Problem problem) {
    return format != WebhookFormat.PING
        && problem.code().severity().compareTo(severity) >= 0
        && !problem.subject().equals(subject());
  }

  @Override
  public String toString() {
    return "webhook " + name;
  }
}
