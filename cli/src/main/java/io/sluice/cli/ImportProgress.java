package io.sluice.cli;

import io.sluice.cli.load.ImportWatcher;
import io.sluice.cli.time.ElapsedClock;
import java.io.PrintWriter;
import java.util.Locale;

/**
 * Shows how an import goes, on the error stream: a bar that is redrawn on a terminal, a line now
 * and then elsewhere; and the first of the bad lines. Confined to one thread.
 */
final class ImportProgress implements ImportWatcher {
  /** Bad lines that are shown; the others are counted. */
  static final int BAD_LINES_SHOWN_MAX = 20;

  private static final int BAR_COLUMNS = 30;

  private final PrintWriter err;
  private final String fileName;
  private final long fileBytes;
  private final ProgressLine progressLine;
  private long badLines;

  ImportProgress(
      PrintWriter err, boolean live, String fileName, long fileBytes, ElapsedClock clock) {
    this.err = err;
    this.fileName = fileName;
    this.fileBytes = fileBytes;
    this.progressLine = new ProgressLine(err, live, clock);
  }

  @Override
  public void progress(Pass pass, long bytesRead, long lines) {
    progressLine.show(() -> state(pass, bytesRead, lines));
  }

  private String state(Pass pass, long bytesRead, long lines) {
    double part = fileBytes == 0 ? 1 : Math.min(1.0, (double) bytesRead / fileBytes);
    int full = (int) (part * BAR_COLUMNS);
    String bar = "[" + "#".repeat(full) + " ".repeat(BAR_COLUMNS - full) + "]";
    String what =
        switch (pass) {
          case TYPES -> "looking at";
          case ROWS -> "importing";
          case REPLACED -> "comparing times of";
        };
    return String.format(
        Locale.ROOT, "%s %s %s %3d%%  %,d lines", what, fileName, bar, (int) (part * 100), lines);
  }

  @Override
  public void badLine(long line, String reason) {
    badLines++;
    if (badLines <= BAD_LINES_SHOWN_MAX) {
      progressLine.clear();
      err.println(fileName + ":" + line + ": " + reason);
      err.flush();
    }
  }

  /** Takes the bar away and says how many bad lines were not shown. */
  void end() {
    progressLine.clear();
    if (badLines > BAD_LINES_SHOWN_MAX) {
      err.println("... and " + (badLines - BAD_LINES_SHOWN_MAX) + " more bad lines");
    }
    err.flush();
  }
}
