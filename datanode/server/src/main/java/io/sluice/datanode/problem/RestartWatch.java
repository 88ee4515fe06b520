package io.sluice.datanode.problem;

import io.sluice.common.time.MonotonicClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports that the node keeps restarting. A file has a score, which each short run raises and a
 * long one clears. It needs no clock that survives a power cut. Thread-safe.
 */
public final class RestartWatch implements AutoCloseable {
  static final long STANDS_MS = 600_000;
  static final long SHORT_RUN_MS = 1_800_000;

  private static final String SCORE = "score";
  private static final long CRASH = 2;

  /** An operator who sets up a node restarts it several times. */
  private static final long ORDERLY_STOP = 1;

  private static final long SCORE_MIN = 3 * CRASH;

  private final NumbersFile file;
  private final MonotonicClock clock;
  private final long startedAtMs;
  private final long score;
  private boolean settled;

  /** Counts this run as a crash until it has lasted or is closed. */
  public RestartWatch(Path path, MonotonicClock clock) {
    this.file = new NumbersFile(path);
    this.clock = clock;
    this.startedAtMs = clock.nowMs();
    this.score = Math.min(SCORE_MIN, file.read().getOrDefault(SCORE, List.of(0L)).get(0));
    write(score + CRASH);
  }

  /** Returns the text of the problem. */
  public synchronized Optional<String> check() {
    long upMs = clock.nowMs() - startedAtMs;
    if (upMs >= SHORT_RUN_MS && !settled) {
      settled = true;
      write(0);
    }
    return score >= SCORE_MIN && upMs < STANDS_MS
        ? Optional.of(
            "the node has restarted at least three times in a row, each within 30 minutes")
        : Optional.empty();
  }

  @Override
  public synchronized void close() {
    if (!settled) {
      settled = true;
      write(score + ORDERLY_STOP);
    }
  }

  private void write(long next) {
    file.write(Map.of(SCORE, next), List::of);
  }
}
