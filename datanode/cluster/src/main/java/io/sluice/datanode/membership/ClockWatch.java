package io.sluice.datanode.membership;

import io.sluice.common.problem.Durations;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.ExpiryTime;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TrustedTime;
import io.sluice.common.time.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a node's trusted time: reads the clock regularly, so that every step is noticed, saves
 * the trusted time, and logs by which time points expire while the system clock is not trusted.
 * Thread-safe.
 */
public final class ClockWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);
  private static final long LOOK_MS = 1_000;

  /** How often the trusted time is saved. After a crash, expiry continues from the saved time. */
  static final long WRITE_MS = 300_000;

  private final TrustedTime time;
  private final TrustedTimeFile file;
  private final MonotonicClock clock;
  private final long steadyMs;
  private long writtenAtMs;
  private long steadySinceMs;

  /** The state that was logged last; null before that. */
  private Boolean steady;

  private ClockWatch(TrustedTime time, TrustedTimeFile file, MonotonicClock clock, long steadyMs) {
    this.time = time;
    this.file = file;
    this.clock = clock;
    this.steadyMs = steadyMs;
    this.writtenAtMs = clock.nowMs() - WRITE_MS;
    this.steadySinceMs = time.standing().steadySinceMs();
  }

  /**
   * @param folder where the last trusted time is kept
   * @param steadyMs see {@link TrustedTime}
   * @param aheadMs by how much the clock is ahead of the leading ConfigNode's
   */
  public static ClockWatch open(
      Path folder, WallClock wall, MonotonicClock clock, long steadyMs, long aheadMs)
      throws IOException {
    TrustedTimeFile file =
        new TrustedTimeFile(Files.createDirectories(folder).resolve("trusted-time"));
    return new ClockWatch(
        new TrustedTime(wall, clock, steadyMs, file.read(), aheadMs), file, clock, steadyMs);
  }

  public TrustedTime time() {
    return time;
  }

  /** Looks every second until the lane is shut down. */
  public ClockWatch lookingBy(Lane lane) {
    lane.repeat(0, LOOK_MS, this::look);
    return this;
  }

  synchronized void look() {
    TrustedTime.Standing now = time.standing();
    long nowMs = clock.nowMs();
    boolean stepped = now.steadySinceMs() != steadySinceMs;
    steadySinceMs = now.steadySinceMs();
    if (steady == null || steady != now.steady() || stepped) {
      say(now, stepped);
      steady = now.steady();
    }
    if (now.steady() && nowMs - writtenAtMs >= WRITE_MS) {
      write();
      writtenAtMs = nowMs;
    }
  }

  private void say(TrustedTime.Standing now, boolean stepped) {
    if (now.steady()) {
      LOG.info("The system clock is trusted: points expire by it");
      return;
    }
    ExpiryTime trusted = time.expiryTime();
    LOG.warn(
        "The system clock {} {}. TTLs use it after it has run for {} without jumping. Until then, {}",
        stepped ? "was set to" : "reads",
        Instant.ofEpochMilli(now.wallMs()),
        Durations.roughly(steadyMs),
        !trusted.isKnown()
            ? "no point is left out of a pipe or removed because of a TTL"
            : "points expire as of " + Instant.ofEpochMilli(trusted.nowMs()));
  }

  private void write() {
    try {
      file.write(time.expiryTime());
    } catch (IOException e) {
      LOG.warn("The trusted time cannot be written; the next start goes by an older one", e);
    }
  }

  /** Saves the trusted time for the next start. */
  @Override
  public synchronized void close() {
    TrustedTime.Standing now = time.standing();
    if (now.steady()) {
      write();
    }
  }
}
