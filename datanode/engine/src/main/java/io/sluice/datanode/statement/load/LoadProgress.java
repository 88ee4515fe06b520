package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.task.TaskProgress;
import java.util.Locale;

/** Tells the operator how far a LOAD has come, and lets STOP TASK end it. Not thread-safe. */
final class LoadProgress {
  /** Formatting a report for each of many small chunks would slow the load down. */
  private static final int REPORT_POINTS = 100_000;

  private final TaskProgress task;
  private final int files;
  private final long bytes;
  private int fileNumber;
  private long earlierBytes;
  private long fileBytes;
  private long points;
  private long reportedPoints;

  /** Creates the progress of loading {@code files} files of together {@code bytes} bytes. */
  LoadProgress(TaskProgress task, int files, long bytes) {
    this.task = task;
    this.files = files;
    this.bytes = bytes;
  }

  void startFile(long lengthBytes) throws StatusException {
    fileNumber++;
    earlierBytes += fileBytes;
    fileBytes = lengthBytes;
    report();
  }

  void add(long morePoints) throws StatusException {
    points += morePoints;
    if (points - reportedPoints >= REPORT_POINTS) {
      report();
    }
  }

  private void report() throws StatusException {
    reportedPoints = points;
    task.report(
        String.format(
            Locale.ROOT,
            "Loading file %,d of %,d; %d%% of %,d MB done; %,d points",
            fileNumber,
            files,
            100 * earlierBytes / Math.max(1, bytes),
            bytes >> 20,
            points));
  }
}
