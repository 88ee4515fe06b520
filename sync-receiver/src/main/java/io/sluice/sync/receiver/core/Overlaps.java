package io.sluice.sync.receiver.core;

import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Finds the {@link Overlap} of each changeset of a session, in the order of their announcement. */
final class Overlaps {
  private final long deliveredBefore;

  /** The files of different routes can cover the same indexes without repeating each other. */
  private final Map<Route, Long> deliveredByRoute = new HashMap<>();

  private long deliveredTo;
  private OptionalLong declared = OptionalLong.empty();

  /** Begins after the index that had been delivered at the handshake. */
  Overlaps(long deliveredBefore) {
    this.deliveredBefore = deliveredBefore;
    this.deliveredTo = deliveredBefore;
  }

  /** Records the WRITTEN_AFTER that precedes the next changeset. */
  void declare(long writtenAfter) {
    declared = OptionalLong.of(writtenAfter);
  }

  /** Returns the overlap of a file or of rows. */
  Overlap ofPoints(long start, long end, Route via) {
    if (declared.isPresent()) {
      return ofEntry(end);
    }
    boolean repeats = start < deliveredByRoute.getOrDefault(via, deliveredBefore);
    deliveredByRoute.put(via, Math.max(deliveredBefore, end));
    return next(repeats ? start : deliveredTo, end);
  }

  /** Returns the overlap of a changeset that stands for one log entry, such as a deletion. */
  Overlap ofEntry(long end) {
    return next(declared.orElse(end - 1), end);
  }

  private Overlap next(long writtenAfter, long end) {
    var overlap = new Overlap(deliveredTo, writtenAfter);
    deliveredTo = Math.max(deliveredTo, end);
    declared = OptionalLong.empty();
    return overlap;
  }
}
