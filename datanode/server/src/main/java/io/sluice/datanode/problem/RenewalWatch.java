package io.sluice.datanode.problem;

import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.ProblemCode;

/**
 * Decides when failed renewals of a certificate are a problem. An outage of the link is not one, so
 * only failures between answered heartbeats count.
 */
public final class RenewalWatch {
  private static final int FAILURES_MAX = 3;

  private final NodeProblems problems;
  private long heartbeatsAtFailure;
  private int failures;

  public RenewalWatch(NodeProblems problems) {
    this.problems = problems;
  }

  public void succeeded() {
    failures = 0;
    problems.clear(ProblemCode.RENEWAL);
  }

  /** Records a failure; {@code heartbeats} have been answered since the node started. */
  public void failed(String cause, long heartbeats) {
    failures += heartbeats > heartbeatsAtFailure ? 1 : 0;
    heartbeatsAtFailure = heartbeats;
    if (failures >= FAILURES_MAX) {
      rejected(cause);
    }
  }

  /** Records a failure that a retry does not cure. */
  public void rejected(String cause) {
    problems.report(ProblemCode.RENEWAL, "the certificate cannot be renewed: " + cause);
  }
}
