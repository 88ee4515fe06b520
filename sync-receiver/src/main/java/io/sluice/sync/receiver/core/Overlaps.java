package io.sluice.sync.receiver.core;

import io.sluice.common.sync.Coverages;
import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Finds the {@link Overlap} of each changeset of a session, in the order of their announcement. */
final class Overlaps {
  private final long deliveredBefore;
  private final Coverages coverages;

  /** The files of different routes can cover the same indexes without repeating each other. */
  private final Map<Route, Long> deliveredByRoute = new HashMap<>();

  private long deliveredTo;
  private OptionalLong declared = OptionalLong.empty();

  private OptionalLong declaredUpTo = OptionalLong.empty();

  /** Begins with what had been delivered at the handshake. */
  Overlaps(long deliveredBefore, Coverages coverages) {
    this.coverages = coverages;
    this.deliveredBefore = deliveredBefore;
    this.deliveredTo = deliveredBefore;
  }

  /** Records the WRITTEN_AFTER that precedes the next changeset. */
  void declare(long writtenAfter) {
    declared = OptionalLong.of(writtenAfter);
  }

  /** Records the WRITTEN_UP_TO that precedes the next changeset. */
  void declareUpTo(long writtenUpTo) {
    declaredUpTo = OptionalLong.of(writtenUpTo);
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
    var overlap =
        new Overlap(
            deliveredTo,
            writtenAfter,
            writtenAfter < deliveredTo ? coverages.reaching(declaredUpTo.orElse(end)) : List.of());
    deliveredTo = Math.max(deliveredTo, end);
    declared = OptionalLong.empty();
    declaredUpTo = OptionalLong.empty();
    return overlap;
  }
}
