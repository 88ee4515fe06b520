package io.sluice.cli;

import io.sluice.cli.time.ElapsedClock;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Shows progress on the error stream: one line that is redrawn on a terminal, and a new line every
 * ten seconds elsewhere. Not thread-safe.
 */
final class ProgressLine implements AutoCloseable {
  private static final long REDRAW_MS = 100;
  private static final long REPEAT_MS = 10_000;
  private static final String CLEAR_LINE = "\r\u001b[K";

  private final PrintWriter err;
  private final boolean live;
  private final ElapsedClock clock;
  private final long beginMs;
  private long shownMs;
  private boolean drawn;

  /**
   * @param live whether the stream is a terminal
   */
  ProgressLine(PrintWriter err, boolean live, ElapsedClock clock) {
    this.err = err;
    this.live = live;
    this.clock = clock;
    this.beginMs = clock.nowMs();
    this.shownMs = beginMs;
  }

  /** Shows the state and the elapsed time, unless the previous state was shown too recently. */
  void show(Supplier<String> state) {
    long nowMs = clock.nowMs();
    if (nowMs - shownMs < (live ? REDRAW_MS : REPEAT_MS)) {
      return;
    }
    shownMs = nowMs;
    String line = String.format(Locale.ROOT, "%s  %.1fs", state.get(), (nowMs - beginMs) / 1000.0);
    if (live) {
      err.print(CLEAR_LINE + line);
      drawn = true;
    } else {
      err.println(line);
    }
    err.flush();
  }

  /** Removes the line from a terminal, so that other text can be printed. */
  void clear() {
    if (drawn) {
      err.print(CLEAR_LINE);
      err.flush();
      drawn = false;
    }
  }

  @Override
  public void close() {
    clear();
  }
}
