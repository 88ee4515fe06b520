package io.sluice.sync.sender.report;

import io.sluice.common.sync.PipeSelection;
import java.util.UUID;

/**
 * How far a pipe has shipped a region, as far as this process knows: it may be further, never less
 * far.
 *
 * @param pipeNumber of the pipe
 * @param pipe its name
 * @param position log index up to which the receiver has everything; 0 when it has not said
 * @param passedTo end of the last applied changeset; above the position while the pipe has a gap
 * @param begunTo end of the last range that was offered to it, at or above the position
 * @param deletions whether the pipe sends deletions
 * @param selection the points that the pipe sends
 * @param receiver the receiving cluster; null until it has named a position
 * @param checkpointedTo like the position, according to the receiver's source checkpoint
 */
public record Shipped(
    long pipeNumber,
    String pipe,
    long position,
    long passedTo,
    long begunTo,
    boolean deletions,
    PipeSelection selection,
    UUID receiver,
    long checkpointedTo) {
  /** Describes a pipe that knows no source checkpoint. */
  public Shipped(
      long pipeNumber,
      String pipe,
      long position,
      long passedTo,
      long begunTo,
      boolean deletions,
      PipeSelection selection,
      UUID receiver) {
    this(pipeNumber, pipe, position, passedTo, begunTo, deletions, selection, receiver, 0);
  }

  /**
   * Returns whether a region that was dropped at an index is done. The deletion also empties its
   * gaps.
   */
  public boolean hasDeliveredDrop(long index) {
    return (deletions ? passedTo : position) >= index;
  }
}
