package io.sluice.datanode.ingest;

/**
 * Decides how long the messages of one publisher may wait for a shared sync (ADR 93).
 *
 * <p>MQTT does not tell whether a publisher is waiting for an acknowledgement. The silence before a
 * deferred write therefore counts as time that the publisher has lost, unless its next message
 * arrives on schedule. Lost time is a debt, which restricts further waits until it is repaid. Pure.
 */
final class PublisherPace {
  /** A lost millisecond is repaid after this many, so a publisher loses 2 % of its time at most. */
  private static final int REPAYMENT = 50;

  /** The usual irregularity of a publisher and its network. */
  private static final long JITTER_MS = 25;

  /** The time without waits for a new connection, and for one that is at its limit. */
  private static final long EXEMPT_MS = 1_000;

  private final long debtMsMax;
  private long repaidAtMs;
  private long exemptUntilMs;

  /** The publisher's limit of messages in flight is at least this. */
  private int peak;

  // The publisher's rhythm: a burst of one or more messages, and then a pause.
  private int burst;
  private long pauseMs;
  private long pauseEndedAtMs;
  private int sincePause;

  /** Whether the pause has occurred since the last write, and thus without an acknowledgement. */
  private boolean pausedInBatch;

  private long arrivedAtMs;

  /** For how long a write was deferred since the last arrival. */
  private long waitedMs;

  PublisherPace(long windowMs, long nowMs) {
    debtMsMax = 2 * windowMs;
    repaidAtMs = nowMs;
    exemptUntilMs = nowMs + EXEMPT_MS;
    pauseEndedAtMs = nowMs;
    arrivedAtMs = nowMs;
  }

  /** Records a message that needs an acknowledgement. {@code inFlight} includes it. */
  void arrived(int inFlight, long nowMs) {
    long gapMs = nowMs - arrivedAtMs;
    boolean mayHaveWaited = waitedMs > 0 && inFlight == 1;
    if (mayHaveWaited) {
      repaidAtMs = Math.max(repaidAtMs, nowMs) + REPAYMENT * lostMs(gapMs);
    }
    pausedInBatch &= inFlight > 1;
    if (2 * gapMs >= pauseMs || nowMs - pauseEndedAtMs > 2 * pauseMs) {
      burst = sincePause;
      sincePause = 0;
      pauseEndedAtMs = nowMs;
      pauseMs = mayHaveWaited ? pauseMs : gapMs;
      pausedInBatch = inFlight > 1;
    }
    if (inFlight >= Math.max(2, peak) && isBehind(nowMs)) {
      exemptUntilMs = nowMs + EXEMPT_MS;
    }
    sincePause++;
    peak = Math.max(peak, inFlight);
    arrivedAtMs = nowMs;
    waitedMs = 0;
  }

  private long lostMs(long gapMs) {
    // A gap that consists mostly of the wait can equal an earlier pause by chance.
    boolean comparable = pausedInBatch || 3 * waitedMs <= 2 * gapMs;
    return comparable ? Math.min(waitedMs, Math.abs(gapMs - pauseMs)) : waitedMs;
  }

  /** Records that a write begins which was deferred from {@code sinceMs}. */
  void waited(long sinceMs, long nowMs) {
    waitedMs += nowMs - Math.max(sinceMs, arrivedAtMs);
  }

  /** Returns when the waiting messages must be written, unless another one arrives before. */
  long deadlineMs(int inFlight, long nowMs) {
    if (nowMs < exemptUntilMs || debtMs(nowMs) > debtMsMax) {
      return nowMs;
    }
    if (inFlight == 0) {
      return Long.MAX_VALUE;
    }
    boolean pauses = sincePause == burst;
    if (!isBehind(nowMs) || 2 * inFlight < peak) {
      return arrivedAtMs + JITTER_MS + (pauses || inFlight < peak ? 2 * pauseMs : 0);
    }
    // The other half of the limit must last until the acknowledgements arrive.
    return pauses && pauseMs > JITTER_MS ? arrivedAtMs + pauseMs / 2 : nowMs;
  }

  /** Returns whether the publisher has lost more time than its irregularity explains. */
  boolean isBehind(long nowMs) {
    return debtMs(nowMs) > JITTER_MS;
  }

  private long debtMs(long nowMs) {
    return (repaidAtMs - nowMs) / REPAYMENT;
  }
}
