package io.sluice.common.sync;

import io.sluice.common.path.PathPattern;
import java.util.List;

/**
 * The order in which a pipe sends data while it is behind.
 *
 * @param liveFirst whether new rows overtake the backlog
 * @param priorities patterns of the series that overtake all others, the most urgent first
 */
public record BacklogOrder(boolean liveFirst, List<PathPattern> priorities) {
  public static final int PRIORITIES_MAX = 16;

  /** The default: everything travels in the order of writing. */
  public static final BacklogOrder IN_ORDER = new BacklogOrder(false, List.of());

  public BacklogOrder {
    priorities = List.copyOf(priorities);
  }
}
