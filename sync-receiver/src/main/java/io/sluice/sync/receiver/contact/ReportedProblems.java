package io.sluice.sync.receiver.contact;

import io.sluice.common.problem.Durations;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.frame.Frame;
import java.util.List;
import java.util.stream.Stream;

/**
 * The latest PROBLEMS frame of a connection.
 *
 * @param receivedAtMs on the receiver's monotonic clock
 */
record ReportedProblems(Frame.Problems frame, long receivedAtMs) {
  /** Longer than a frame can take on a link that answers heartbeats in time. */
  private static final long CLOCK_ERROR_MS_MAX = 60_000;

  /** Returns the sender's findings, and one about its clock if that differs from the receiver's. */
  List<Finding> findings(long nowMs, long epochMs) {
    // A double cannot overflow, whatever the sender claims.
    double aheadMs = (double) frame.clockMs() + (double) (nowMs - receivedAtMs - epochMs);
    if (Math.abs(aheadMs) <= CLOCK_ERROR_MS_MAX) {
      return frame.findings();
    }
    var clock =
        new Finding(
            ProblemCode.CLOCK,
            "the sender's clock is %s %s the receiver's"
                .formatted(Durations.roughly((long) aheadMs), aheadMs > 0 ? "ahead of" : "behind"));
    return Stream.concat(
            frame.findings().stream().filter(own -> own.code() != ProblemCode.CLOCK),
            Stream.of(clock))
        .toList();
  }
}
