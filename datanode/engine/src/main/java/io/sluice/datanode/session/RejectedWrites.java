package io.sluice.datanode.session;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.common.net.LogText;
import io.sluice.common.status.StatusCode;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.write.WriteOutcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes rejected writes visible to the operator, because many collectors discard the errors they
 * receive. Every rejection is counted. Each pair of client address and status code is logged once a
 * minute, up to a limit for all pairs together. Thread-safe.
 */
final class RejectedWrites {
  static final int LINES_PER_INTERVAL_MAX = 20;
  static final long INTERVAL_MS = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(RejectedWrites.class);
  private static final int LOGGED_CHARS_MAX = 400;

  /** Registered at zero, since Prometheus sees no increase in the first sample of a series. */
  private static final List<Integer> COMMON_CODES =
      List.of(
          StatusCode.ILLEGAL_PARAMETER,
          StatusCode.DISPATCH_ERROR,
          StatusCode.SERIES_LIMIT,
          StatusCode.METADATA_ERROR,
          StatusCode.ILLEGAL_PATH,
          StatusCode.READ_ONLY,
          StatusCode.WRITE_REJECTED,
          StatusCode.OUT_OF_TTL,
          StatusCode.POINT_COLLISION,
          StatusCode.SQL_PARSE_ERROR,
          StatusCode.SEMANTIC_ERROR,
          StatusCode.NOT_LOGGED_IN,
          StatusCode.NO_PERMISSION);

  private final MeterRegistry registry;
  private final MonotonicClock clock;
  private final WriteProblems problems;
  private final Map<Integer, Counter> counters = new ConcurrentHashMap<>();

  /** The pairs that were logged in the current interval. Guarded by this, like its start. */
  private final Set<Cause> logged = new HashSet<>();

  private long intervalStartMs;

  private record Cause(String address, int code) {}

  /** Receives the rejected writes of one session. */
  final class Recorder {
    private final String user;
    private final String address;

    private Recorder(String user, String address) {
      this.user = user;
      this.address = address;
    }

    String user() {
      return user;
    }

    /**
     * Records one rejection.
     *
     * @param target the device or the beginning of the statement; null if it is not known
     * @param writes number of rows, tablets or statements that were rejected
     */
    void record(String target, int writes, WriteOutcome outcome) {
      problems.rejected(user, address, target, outcome);
      counters.computeIfAbsent(outcome.code(), RejectedWrites.this::register).increment(writes);
      if (shouldLog(new Cause(address, outcome.code()))) {
        LOG.warn(
            "Rejected a write of user '{}' from {}{} with status {}: {} (logged at most once a"
                + " minute; sluice_writes_rejected_total counts every rejection)",
            LogText.sanitize(user, LOGGED_CHARS_MAX),
            address,
            target == null ? "" : " [" + LogText.sanitize(target, LOGGED_CHARS_MAX) + "]",
            outcome.code(),
            LogText.sanitize(outcome.text(), LOGGED_CHARS_MAX));
      }
    }

    void implausibleTime(String cause) {
      problems.implausibleTime(user, address, cause);
    }
  }

  RejectedWrites(MeterRegistry registry, MonotonicClock clock) {
    this.registry = registry;
    this.clock = clock;
    this.problems = new WriteProblems(clock);
    for (int code : COMMON_CODES) {
      counters.put(code, register(code));
    }
  }

  /** Returns the recorder for one client. */
  Recorder of(String user, String address) {
    return new Recorder(user, address);
  }

  WriteProblems problems() {
    return problems;
  }

  private Counter register(int code) {
    return Counter.builder("sluice.writes.rejected")
        .description("Rows, tablets and statements that write and were answered with an error")
        .tag("code", Integer.toString(code))
        .register(registry);
  }

  private synchronized boolean shouldLog(Cause cause) {
    long nowMs = clock.nowMs();
    if (logged.isEmpty() || nowMs - intervalStartMs >= INTERVAL_MS) {
      intervalStartMs = nowMs;
      logged.clear();
    }
    return logged.size() < LINES_PER_INTERVAL_MAX && logged.add(cause);
  }
}
