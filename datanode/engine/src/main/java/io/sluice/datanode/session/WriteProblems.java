package io.sluice.datanode.session;

import io.sluice.common.status.StatusCode;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.write.WriteOutcome;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Turns recent writes that went wrong into the texts of problems. These name no series and no
 * value, because they reach receivers and users that may not read them. Thread-safe.
 */
public final class WriteProblems {
  static final long STANDS_MS = 120_000;

  /**
   * Retried failures, typing errors and late rows are harmless unless they continue for this long.
   */
  static final long PERSISTENT_MS = 30_000;

  private static final int PERSISTENT_WRITES_MIN = 5;

  private final MonotonicClock clock;
  private final Run permanent = new Run();
  private final Run temporary = new Run();
  private final Run implausible = new Run();

  /**
   * Events that follow each other closely. The text is that of the first, so that it does not keep
   * changing.
   */
  private final class Run {
    String text;
    long firstAtMs;
    long lastAtMs;
    long count;

    void add(Supplier<String> description) {
      if (standing().isEmpty()) {
        text = description.get();
        firstAtMs = clock.nowMs();
        count = 0;
      }
      lastAtMs = clock.nowMs();
      count++;
    }

    Optional<String> standing() {
      return clock.nowMs() - lastAtMs < STANDS_MS ? Optional.ofNullable(text) : Optional.empty();
    }

    boolean persists() {
      return count >= PERSISTENT_WRITES_MIN && lastAtMs - firstAtMs >= PERSISTENT_MS;
    }
  }

  WriteProblems(MonotonicClock clock) {
    this.clock = clock;
  }

  synchronized void rejected(String user, String address, WriteOutcome outcome) {
    int status = outcome.code();
    // A read-only node is a problem of its own.
    if (status != StatusCode.READ_ONLY) {
      // A row that is older than the TTL is stored, and pipes send it.
      Run run =
          outcome.worthRetrying()
                  || status == StatusCode.SQL_PARSE_ERROR
                  || status == StatusCode.OUT_OF_TTL
              ? temporary
              : permanent;
      run.add(
          () ->
              "writes of user %s from %s are rejected with status %d%s"
                  .formatted(user, address, status, meaning(status)));
    }
  }

  /** Records the failed login of a client that connects only in order to write. */
  public synchronized void refusedPublisher(String address, int status) {
    temporary.add(
        () ->
            "logins of an MQTT client from %s are rejected with status %d%s"
                .formatted(address, status, meaning(status)));
  }

  synchronized void implausibleTime(String user, String address, String cause) {
    implausible.add(() -> "in a write of user %s from %s, %s".formatted(user, address, cause));
  }

  public synchronized void coarserUnit() {
    implausible.add(
        () ->
            "points are stored in 1970, because a client uses a coarser unit of timestamps than the cluster");
  }

  public synchronized Optional<String> rejections() {
    return permanent
        .standing()
        .or(() -> temporary.persists() ? temporary.standing() : Optional.empty());
  }

  public synchronized Optional<String> implausibleTimes() {
    return implausible.standing();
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
      case StatusCode.WRONG_PASSWORD -> ": the user name or the password is wrong";
      case StatusCode.NO_PERMISSION -> ": the user lacks a privilege";
      case StatusCode.WRITE_REJECTED -> ": the node is overloaded";
      default -> "";
    };
  }
}
