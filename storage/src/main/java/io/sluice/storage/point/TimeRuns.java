package io.sluice.storage.point;

import io.sluice.common.time.TimeRange;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the points to omit from an ascending sequence, as ranges that contain no other point of
 * it.
 */
public final class TimeRuns {
  private final List<TimeRange> runs = new ArrayList<>();
  private boolean open;
  private long first;
  private long last;

  /** Adds the next point of the sequence. */
  public void add(long time, boolean omitted) {
    if (omitted) {
      first = open ? first : time;
      last = time;
    } else if (open) {
      runs.add(new TimeRange(first, last));
    }
    open = omitted;
  }

  /** Ends the sequence, and returns the ranges. */
  public List<TimeRange> finish() {
    add(last, false);
    return runs;
  }
}
