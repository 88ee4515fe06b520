package io.sluice.maintenance.restore;

import io.sluice.common.problem.Durations;
import io.sluice.common.time.MonotonicClock;
import java.io.PrintStream;
import java.util.Locale;

/** Prints how far a restore has come, at each tenth and at least every ten seconds. Thread-safe. */
final class RestoreProgress {
  private static final long INTERVAL_MS = 10_000;

  /** A smaller step is not worth a line. */
  private static final long STEP_BYTES_MIN = 8 << 20;

  private final long totalBytes;
  private final PrintStream out;
  private final long startedAtMs = MonotonicClock.SYSTEM.nowMs();
  private long doneBytes;
  private long skippedBytes;
  private long printedBytes;
  private long printedMs;

  RestoreProgress(long totalBytes, PrintStream out) {
    this.totalBytes = totalBytes;
    this.out = out;
  }

  /** Counts bytes that an earlier run has written. */
  synchronized void skip(long bytes) {
    skippedBytes += bytes;
    add(bytes);
  }

  synchronized void add(long bytes) {
    doneBytes += bytes;
    long elapsedMs = Math.max(1, MonotonicClock.SYSTEM.nowMs() - startedAtMs);
    if (doneBytes - printedBytes >= Math.max(STEP_BYTES_MIN, totalBytes / 10)
        || elapsedMs - printedMs >= INTERVAL_MS) {
      printedBytes = doneBytes;
      printedMs = elapsedMs;
      if (skippedBytes == doneBytes) {
        out.printf(Locale.ROOT, "%3d%%, kept from the earlier run%n", 100 * doneBytes / totalBytes);
        return;
      }
      double bytesPerMs = (double) (doneBytes - skippedBytes) / elapsedMs;
      out.printf(
          Locale.ROOT,
          "%3d%%, %.1f MB/s, %s left%n",
          100 * doneBytes / totalBytes,
          bytesPerMs / 1e3,
          Durations.roughly((long) ((totalBytes - doneBytes) / bytesPerMs)));
    }
  }
}
