package io.sluice.datanode.collector.core;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Values of one series may be missing before a reading.
 *
 * @param from the earliest source time that they can have
 */
record Loss(ItemValue value, long from) {
  /**
   * Returns the loss that precedes a reading.
   *
   * @param advances whether its own time follows that of its predecessor
   * @param stored whether the series already has it at its own time
   */
  static Optional<Loss> before(
      ItemValue value, long own, boolean advances, boolean stored, Window window) {
    long inGap = window.lossBefore(value);
    boolean changedInGap = inGap != Ticks.NONE && (own == Ticks.NONE || (own >= inGap && !stored));
    if (!window.overflowedBefore(value)) {
      return changedInGap ? Optional.of(new Loss(value, inGap)) : Optional.empty();
    }
    long from = changedInGap ? inGap : window.settled() - value.lag();
    // This may be the first value that shows how late its source is.
    return Optional.of(
        new Loss(
            value,
            own == Ticks.NONE || value.initial() || !advances
                ? from
                : Math.min(from, 2 * own - window.published())));
  }

  /**
   * Marks the time up to the reading. No provisional point of a late source may end the mark.
   *
   * @param lastTime of the previous point of this connection, or NONE
   */
  void markUntil(long until, SeriesTail tail, long lastTime, Window window, Batch batch) {
    // A variable that is known to be late has no recent repetitions. Those of any other stay valid.
    Set<Long> outdated =
        window
            .restatements(from, until)
            .filter(time -> until < window.settled() || (value.lag() > 0 && window.startsAt(time)))
            .filter(time -> !tail.hasReadingFrom(time))
            .boxed()
            .collect(Collectors.toSet());
    // An overflow can have discarded anything since the previous point.
    long start = value.followsOverflow() ? Math.min(from, value.item().since()) : from;
    var hole = new Batch.Hole(value.variable(), start, until, outdated);
    List<Long> earlier = tail.timesBefore(until);
    if (earlier.isEmpty() && lastTime != Ticks.NONE && lastTime < until) {
      earlier = List.of(lastTime);
    }
    if (outdated.containsAll(earlier)) {
      batch.holes().add(hole);
    } else {
      batch.samples().addAll(hole.marks(earlier, window.step()));
    }
  }
}
