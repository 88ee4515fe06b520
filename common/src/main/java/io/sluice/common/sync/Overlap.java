package io.sluice.common.sync;

import io.sluice.common.time.TimeScale;
import java.util.List;

/**
 * How a changeset relates to what its source has delivered before (ADR 74). The numbers are indexes
 * in the sender's log.
 *
 * @param deliveredTo the highest index that any pipe had delivered before this changeset
 * @param writtenAfter the changeset's content was written after this index
 * @param delivered the content that one of these covers is known to be a repeat
 */
public record Overlap(long deliveredTo, long writtenAfter, List<Coverage> delivered) {
  /** Describes a changeset of which no part is known to be a repeat. */
  public Overlap(long deliveredTo, long writtenAfter) {
    this(deliveredTo, writtenAfter, List.of());
  }

  /** Returns this overlap with the timestamps of a finer receiver. */
  public Overlap toFine(TimeScale scale) {
    return new Overlap(
        deliveredTo,
        writtenAfter,
        delivered.stream().map(coverage -> coverage.toFine(scale)).toList());
  }

  /** Returns whether the receiver may have had some of the content before. */
  public boolean repeats() {
    return writtenAfter < deliveredTo;
  }
}
