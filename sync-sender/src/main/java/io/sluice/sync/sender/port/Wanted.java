package io.sluice.sync.sender.port;

import io.sluice.common.sync.PipeScope;
import java.util.Optional;
import java.util.UUID;

/**
 * What one pipe ships of a region.
 *
 * @param pipeNumber whose quarantined series are left out
 * @param scope what the pipe sends
 * @param deletions whether deletions are sent, each as a range of its own, and what is deleted
 *     already need not be; without it everything is sent as it was written
 * @param receiver the receiving cluster: data that came from there is not sent back
 * @param lostAfter deletions up to this log index are not sent, because the receiver has later
 *     points that the region has lost; 0 for none
 * @param rows empty if the receiver accepts only files
 * @param deliveredTo the receiver had data up to this log index when the session began
 * @param appliedTo the receiver has confirmed everything up to this log index. Later changesets may
 *     still be in flight.
 * @param typeChanges whether the receiver accepts changes of data types
 * @param destination is the same for a pipe and the one that it has replaced
 */
public record Wanted(
    long pipeNumber,
    PipeScope scope,
    boolean deletions,
    UUID receiver,
    long lostAfter,
    Optional<RowBounds> rows,
    long deliveredTo,
    long appliedTo,
    Pace pace,
    boolean typeChanges,
    long destination) {
  /** Asks for everything in the order of the log. */
  public Wanted(
      long pipeNumber,
      PipeScope scope,
      boolean deletions,
      UUID receiver,
      long lostAfter,
      Optional<RowBounds> rows) {
    this(
        pipeNumber,
        scope,
        deletions,
        receiver,
        lostAfter,
        rows,
        Long.MAX_VALUE,
        Long.MAX_VALUE,
        Pace.IN_ORDER,
        false,
        0);
  }

  /** Asks for the files of a region that has lost nothing. */
  public Wanted(long pipeNumber, PipeScope scope, boolean deletions, UUID receiver) {
    this(pipeNumber, scope, deletions, receiver, 0, Optional.empty());
  }

  /** Returns whether a Sluice receiver may have writes that follow a log index. */
  public boolean deliveredAfter(long index) {
    return index < deliveredTo && deliveredTo != Long.MAX_VALUE;
  }

  /** Returns this request for the time after the feed has acted on its lag. */
  public Wanted withoutLag() {
    return new Wanted(
        pipeNumber,
        scope,
        deletions,
        receiver,
        lostAfter,
        rows,
        deliveredTo,
        appliedTo,
        new Pace(
            pace.order(), pace.bulkPaused(), Pace.Lag.NONE, pace.sliceUrgency(), pace.burstBytes()),
        typeChanges,
        destination);
  }

  /** Returns this request for a receiver that accepts rows. */
  public Wanted with(RowBounds bounds) {
    return new Wanted(
        pipeNumber,
        scope,
        deletions,
        receiver,
        lostAfter,
        Optional.of(bounds),
        deliveredTo,
        appliedTo,
        pace,
        typeChanges,
        destination);
  }
}
