package io.sluice.sync.sender.core;

import io.sluice.common.sync.frame.Frame;
import java.util.Optional;

/** Omits the PROBLEMS frames that would tell the receiver nothing new. Owned by one thread. */
public final class ProblemFrames {
  /** Both clocks of a machine drift together, so only the receiver can notice a drift. */
  private static final long REPEAT_MS = 3_600_000;

  private static final long CLOCK_STEP_MS_MIN = 5_000;

  /** Null until the connection has carried a frame. */
  private Frame.Problems sent;

  private long sentAtMs;

  /** Returns the frame if it must be sent, and assumes that it is. */
  public Optional<Frame.Problems> ifNew(Frame.Problems frame, long nowMs) {
    long elapsedMs = nowMs - sentAtMs;
    if (sent != null
        && elapsedMs < REPEAT_MS
        && sent.findings().equals(frame.findings())
        && sent.summarySeconds() == frame.summarySeconds()
        && Math.abs(frame.clockMs() - sent.clockMs() - elapsedMs) < CLOCK_STEP_MS_MIN) {
      return Optional.empty();
    }
    sent = frame;
    sentAtMs = nowMs;
    return Optional.of(frame);
  }

  /** Records that the connection has ended. */
  public void forget() {
    sent = null;
  }
}
