package io.sluice.datanode.internal.server;

import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.routing.ElsewhereException;
import java.io.IOException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What another node is answered when a call of its goes wrong: always a status. */
final class StatusAnswers {
  private static final Logger LOG = LoggerFactory.getLogger(StatusAnswers.class);

  private StatusAnswers() {}

  interface Work<T> {
    T run() throws StatusException, ElsewhereException, IOException;
  }

  /** Runs {@code work}; whatever goes wrong becomes a status. */
  static <T> T answer(String what, Work<T> work, Function<Status, T> failure) {
    try {
      return work.run();
    } catch (StatusException e) {
      return failure.apply(new Status(e.code(), e.getMessage()));
    } catch (ElsewhereException e) {
      Status status = new Status(StatusCode.REGION_NOT_HERE, e.getMessage());
      e.leader().ifPresent(status::setRegionLeader);
      status.setRegionFailure(e.failure());
      return failure.apply(status);
    } catch (IllegalArgumentException e) {
      LOG.warn("{} refused: {}", what, e.toString());
      return failure.apply(
          new Status(StatusCode.ILLEGAL_PARAMETER, what + " makes no sense: " + e.getMessage()));
    } catch (IOException | RuntimeException | Error e) {
      LOG.error("{} failed", what, e);
      return failure.apply(new Status(StatusCode.INTERNAL_ERROR, what + " failed: " + e));
    }
  }

  interface Step {
    void run() throws StatusException, ElsewhereException, IOException;
  }

  static Status done(String what, Step step) {
    return answer(
        what,
        () -> {
          step.run();
          return RegionMessages.OK;
        },
        status -> status);
  }
}
