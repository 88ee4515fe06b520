package io.sluice.datanode.join;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.RetryDelay;
import io.sluice.datanode.join.RequestFile.Result;
import io.sluice.datanode.join.RequestFile.State;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the requests of one kind, and repeats each until it succeeds or is rejected. */
final class RequestWorker {
  private static final Logger LOG = LoggerFactory.getLogger(RequestWorker.class);
  private static final RetryDelay EARLY_PAUSE = new RetryDelay(1_000, 30_000);

  /**
   * An attempt costs TLS handshakes on a link that may be metered, so the pause grows to a tenth of
   * the wait.
   */
  private static final long PAUSE_MS_MAX = 600_000;

  private static final Set<Integer> TEMPORARY =
      Set.of(StatusCode.INTERNAL_ERROR, StatusCode.DISPATCH_ERROR, StatusCode.QUERY_TIMEOUT);

  /** The final state of a request, and the text for the operator. */
  record Report(State state, String message) {}

  /** An idempotent job that returns its report for the operator. */
  interface Job {
    Report run(Map<String, String> request) throws IOException, StatusException, RejectedException;

    /** Returns whether the password in the request is in effect. */
    boolean isPasswordSet(Map<String, String> request);
  }

  private final RequestFile file;
  private final Job job;
  private final MonotonicClock clock;
  private Map<String, String> current = Map.of();
  private String reported = "";
  private long pauseMs;
  private long beganAtMs;
  private long dueAtMs;

  RequestWorker(RequestFile file, Job job, MonotonicClock clock) {
    this.file = file;
    this.job = job;
    this.clock = clock;
  }

  /** Makes one attempt, if a request is due. */
  void poll() {
    try {
      Optional<Map<String, String>> pending = file.pending();
      if (pending.isEmpty()) {
        return;
      }
      if (!pending.get().equals(current)) {
        current = pending.get();
        reported = "";
        pauseMs = EARLY_PAUSE.firstMs();
        beganAtMs = clock.nowMs();
      } else if (clock.nowMs() < dueAtMs) {
        return;
      }
      Result result = attempt();
      dueAtMs = clock.nowMs() + pauseMs;
      pauseMs =
          Math.max(
              EARLY_PAUSE.following(pauseMs),
              Math.min(PAUSE_MS_MAX, (clock.nowMs() - beganAtMs) / 10));
      if (result.state() != State.WAITING || !result.message().equals(reported)) {
        file.answer(current, result);
        log(result.state(), result.message());
      }
    } catch (IOException e) {
      log(State.WAITING, FileTrouble.textOf(e));
    }
  }

  private Result attempt() {
    try {
      Report report = job.run(current);
      return result(report.state(), report.message());
    } catch (IOException e) {
      return result(State.WAITING, FileTrouble.textOf(e));
    } catch (StatusException e) {
      return result(isTemporary(e) ? State.WAITING : State.FAILED, e.getMessage());
    } catch (RejectedException e) {
      return result(State.FAILED, e.getMessage());
    }
  }

  static boolean isTemporary(StatusException failure) {
    return TEMPORARY.contains(failure.code());
  }

  private Result result(State state, String message) {
    return new Result(state, message, job.isPasswordSet(current));
  }

  private void log(State state, String message) {
    if (message.equals(reported)) {
      return;
    }
    reported = message;
    switch (state) {
      case DONE -> LOG.info("{}", message);
      case UNCONFIRMED -> LOG.warn("{}", message);
      case WAITING ->
          LOG.warn("The {} will be repeated: {}", file.request().getFileName(), message);
      case FAILED -> LOG.error("The {} has failed: {}", file.request().getFileName(), message);
    }
  }
}
