package io.sluice.datanode.management;

import java.util.function.LongSupplier;

/** The free disk space to report. Each change costs a frame, so small ones are ignored. */
final class ReportedDisk {
  private static final long INTERVAL_MS = 60_000;
  private static final int CHANGE_PERCENT_MIN = 2;

  private final LongSupplier freeBytes;
  private long reportedBytes;
  private long dueAtMs = Long.MIN_VALUE;

  ReportedDisk(LongSupplier freeBytes) {
    this.freeBytes = freeBytes;
  }

  long freeBytes(long nowMs) {
    if (nowMs >= dueAtMs) {
      dueAtMs = nowMs + INTERVAL_MS;
      long bytes = freeBytes.getAsLong();
      if (Math.abs(bytes - reportedBytes) > reportedBytes / 100 * CHANGE_PERCENT_MIN) {
        reportedBytes = bytes;
      }
    }
    return reportedBytes;
  }
}
