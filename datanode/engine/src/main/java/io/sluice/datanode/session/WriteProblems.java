package io.sluice.datanode.session;

import io.sluice.common.status.StatusCode;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.write.WriteOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Turns recent writes that went wrong into the texts of problems. These name no series and no
 * value, because they reach receivers and users that may not read them. Thread-safe.
 */
public final class WriteProblems {
  private final MonotonicClock clock;
  private final RejectionRuns rejections = new RejectionRuns();

  /** That of the first of the recent implausible timestamps, so that it does not keep changing. */
  private String implausible;

  private long implausibleAtMs;

  WriteProblems(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Records a rejection; {@code target} is a device, a topic or null. */
  synchronized void rejected(String user, String address, String target, WriteOutcome outcome) {
    int status = outcome.code();
    // A read-only node is a problem of its own.
    if (status != StatusCode.READ_ONLY) {
      rejections.add(
          "writes of user " + user + " from " + address + rejectedWith(status),
          kindOf(outcome),
          target,
          clock.nowMs());
    }
  }

  private static RejectionRuns.Kind kindOf(WriteOutcome outcome) {
    return switch (outcome.code()) {
      case StatusCode.NO_PERMISSION -> RejectionRuns.Kind.FORBIDDEN;
      // A row that is older than the TTL is stored, and pipes send it.
      case StatusCode.SQL_PARSE_ERROR, StatusCode.OUT_OF_TTL -> RejectionRuns.Kind.IF_PERSISTENT;
      default ->
          outcome.worthRetrying() ? RejectionRuns.Kind.IF_PERSISTENT : RejectionRuns.Kind.AT_ONCE;
    };
  }

  /** Records the failed login of a client that connects only in order to write. */
  public synchronized void refusedPublisher(String address, int status) {
    rejections.add(
        "logins of an MQTT client from " + address + rejectedWith(status),
        RejectionRuns.Kind.IF_PERSISTENT,
        null,
        clock.nowMs());
  }

  void implausibleTime(String user, String address, String cause) {
    implausible(() -> "in a write of user %s from %s, %s".formatted(user, address, cause));
  }

  public void coarserUnit() {
    implausible(
        () ->
            "points are stored in 1970, because a client uses a coarser unit of timestamps than the cluster");
  }

  private synchronized void implausible(Supplier<String> text) {
    implausible = implausibleTimes().orElseGet(text);
    implausibleAtMs = clock.nowMs();
  }

  /** Returns one text for each cause of recent rejections. */
  public synchronized List<String> rejections() {
    return rejections.problems(clock.nowMs());
  }

  public synchronized Optional<String> implausibleTimes() {
    return Optional.ofNullable(implausible)
        .filter(text -> clock.nowMs() - implausibleAtMs < RejectionRuns.STANDS_MS);
  }

  private static String rejectedWith(int status) {
    return " are rejected with status " + status + meaning(status);
  }

  private static String meaning(int status) {
    return switch (status) {
      case StatusCode.ILLEGAL_PARAMETER, StatusCode.SQL_PARSE_ERROR, StatusCode.SEMANTIC_ERROR ->
          ": they are malformed";
      case StatusCode.METADATA_ERROR, StatusCode.ALIGNMENT_ERROR ->
          ": they do not match the schema";
      case StatusCode.ILLEGAL_PATH -> ": a path is invalid";
      case StatusCode.SERIES_LIMIT -> ": the limit of series is reached";
      case StatusCode.OUT_OF_TTL -> ": they are older than the TTL";
      case StatusCode.POINT_COLLISION -> ": different readings get the same series and timestamp";
      case StatusCode.WRONG_PASSWORD -> ": the user name or the password is wrong";
      case StatusCode.NO_PERMISSION -> ": the user lacks a privilege";
      case StatusCode.WRITE_REJECTED -> ": the node is overloaded";
      default -> "";
    };
  }
}
