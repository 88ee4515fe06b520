package io.sluice.common.sync;

/**
 * How a changeset relates to what its source has delivered before (ADR 74). Both values are indexes
 * in the sender's log.
 *
 * @param deliveredTo the highest index that any pipe had delivered before this changeset
 * @param writtenAfter the changeset's content was written after this index
 */
public record Overlap(long deliveredTo, long writtenAfter) {
  /** Returns whether the receiver may have had some of the content before. */
  public boolean repeats() {
    return writtenAfter < deliveredTo;
  }
}
