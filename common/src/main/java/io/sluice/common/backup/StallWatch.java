package io.sluice.common.backup;

/**
 * Notices that a process has stopped reading and writing, as on a network file system that hangs.
 * Thread-safe.
 */
final class StallWatch {
  static final long PERIOD_MS = 600_000;

  /** An idle JVM reads a little too. */
  private static final long PROGRESS_BYTES_MIN = 256 << 10;

  private long bytes;
  private long progressAtMs;

  StallWatch(long nowMs) {
    progressAtMs = nowMs;
  }

  synchronized boolean isStalled(long totalBytes, long nowMs) {
    if (totalBytes - bytes >= PROGRESS_BYTES_MIN) {
      bytes = totalBytes;
      progressAtMs = nowMs;
    }
    return nowMs - progressAtMs >= PERIOD_MS;
  }
}
