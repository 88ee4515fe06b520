package io.sluice.confignode.core.problem;

import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Sender;
import java.util.Arrays;

/**
 * Judges one sender by its outcome: whether its points still arrive as they used to, and whether
 * its backlog shrinks. Time counts only between contacts, so that an outage neither looks like a
 * pause nor makes long pauses usual.
 */
public final class DataFlow {
  private static final long SAMPLE_MS_MIN = 5_000;
  private static final long SAMPLE_MS_MAX = 30_000;

  private static final int SAMPLES_MAX = 32;

  /** Points that have arrived less often were probably written by hand. */
  private static final int SAMPLES_MIN = 3;

  /**
   * A single database is judged only after a steady stream, because it may hold events or an
   * import.
   */
  private static final int STEADY_SAMPLES_MIN = 24;

  private static final long STEADY_PAUSE_MS_MAX = 32_768;
  private static final int PAUSE_FACTOR = 3;

  /** Pauses are stored as a power of two from here on, so that the stored value rarely changes. */
  private static final long STORED_MS_MIN = 8_192;

  private final long[] pauses = new long[SAMPLES_MAX];
  private int nextPause;
  private long usualPauseMs;

  /**
   * One pause is sampled in this time. After a long pause it grows, so that a burst of a quarter of
   * its length does not displace it.
   */
  private long sampleMs = SAMPLE_MS_MIN;

  /** Negative until points have arrived. */
  private int samples = -1;

  private Phase phase = Phase.EXCUSED;
  private long contactAtMs;
  private long gapMsMax;
  private long quietMs;
  private long unsampledMs;
  private long stagnantMs;
  private long leastLagSeconds = Long.MAX_VALUE;
  private long leastBytes = Long.MAX_VALUE;

  /**
   * Points can arrive before the first heartbeat after an outage, and then come with outdated
   * figures.
   */
  private Sender.Backlog lastBacklog;

  private boolean stopped;
  private boolean stalled;

  /** What a sender says about its pipe. */
  public enum Phase {
    CURRENT,
    LAGGING,
    /** It is stopped, refused, or paused by its schedule or its budget. */
    EXCUSED
  }

  public void restore(ProblemMemo.Flow stored) {
    stopped = stored.stopped();
    stalled = stored.stalled();
    if (stored.usualPauseMs() > 0) {
      samples = SAMPLES_MAX;
      expect(stored.usualPauseMs());
    }
  }

  /** Treats a pause as usual until later arrivals have displaced it. */
  public void expect(long pauseMs) {
    sample(pauseMs);
    sample(pauseMs);
  }

  /**
   * The usual pause is the second longest, so that one failure does not delay the report of the
   * next.
   */
  private void sample(long pauseMs) {
    pauses[nextPause] = pauseMs;
    nextPause = (nextPause + 1) % SAMPLES_MAX;
    long[] sorted = pauses.clone();
    Arrays.sort(sorted);
    usualPauseMs = sorted[SAMPLES_MAX - 2];
    sampleMs =
        Math.max(SAMPLE_MS_MIN, Math.min(SAMPLE_MS_MAX, sorted[SAMPLES_MAX - 1] / 4 / SAMPLES_MAX));
  }

  /**
   * Records a contact.
   *
   * @param gapMsMax the most that the time since the previous contact counts; twice as much is an
   *     outage
   * @param backlog null if it is not known
   */
  public void contact(Phase reported, Sender.Backlog backlog, long nowMs, long gapMsMax) {
    this.gapMsMax = gapMsMax;
    boolean outage = nowMs - contactAtMs > 2 * gapMsMax;
    long elapsedMs = Math.max(0, Math.min(nowMs - contactAtMs, gapMsMax));
    contactAtMs = phase == Phase.EXCUSED ? nowMs : Math.max(contactAtMs, nowMs);
    unsampledMs += phase == Phase.CURRENT ? elapsedMs : 0;
    quietMs += phase == Phase.CURRENT && reported == phase ? elapsedMs : 0;
    stagnantMs += phase == Phase.LAGGING ? elapsedMs : 0;
    phase = reported;
    stalled &= phase != Phase.CURRENT;
    if (phase != Phase.LAGGING || outage) {
      stagnantMs = 0;
      leastLagSeconds = Long.MAX_VALUE;
      leastBytes = Long.MAX_VALUE;
    } else if (backlog != null
        && !backlog.equals(lastBacklog)
        && (backlog.seconds() < leastLagSeconds || backlog.bytes() < leastBytes)) {
      stagnantMs = 0;
      leastLagSeconds = Math.min(leastLagSeconds, backlog.seconds());
      leastBytes = Math.min(leastBytes, backlog.bytes());
    }
    lastBacklog = backlog;
  }

  /** Records that the latest contact has brought points. */
  public void pointsArrived() {
    if (samples < 0 || unsampledMs >= sampleMs) {
      sample(samples < 0 ? 0 : quietMs);
      samples = Math.min(SAMPLES_MAX, samples + 1);
      unsampledMs = 0;
    }
    quietMs = 0;
    stopped = false;
  }

  /**
   * Returns the verdict. One that is negative stands until points arrive or the backlog is gone.
   */
  public ProblemMemo.Flow judge(String sender, String database, long pauseMsMax) {
    boolean regular =
        database.isEmpty()
            ? samples >= SAMPLES_MIN
            : samples >= STEADY_SAMPLES_MIN && usualPauseMs <= STEADY_PAUSE_MS_MAX;
    // A single gap between rare heartbeats proves nothing, because it can hide an outage.
    long limitMs = Math.max(pauseMsMax, gapMsMax + pauseMsMax / 2);
    stopped |= regular && quietMs > Math.max(limitMs, PAUSE_FACTOR * usualPauseMs);
    stalled |= database.isEmpty() && stagnantMs > limitMs;
    long roundedMs = Long.highestOneBit(2 * Math.max(STORED_MS_MIN, usualPauseMs) - 1);
    return new ProblemMemo.Flow(sender, database, regular ? roundedMs : 0, stopped, stalled);
  }
}
