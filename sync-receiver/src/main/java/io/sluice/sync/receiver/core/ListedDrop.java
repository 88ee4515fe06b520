package io.sluice.sync.receiver.core;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.SourceCheckpoint;
import java.util.UUID;

/**
 * Decides where a drop that a pipe has delivered before must be repeated, and where that is safe
 * (ADR 78).
 *
 * @param index of the drop in the log of the sender's region
 */
public record ListedDrop(long pipeNumber, long index) {
  /** Returns whether a target may have points of the source that the drop has not removed. */
  public boolean isMissingIn(UUID target, SourceState state) {
    AppliedPosition applied = state.positions().get(target);
    if (applied == null || !isBefore(applied)) {
      return false;
    }
    SourceCheckpoint checkpoint = state.checkpoint();
    if (checkpoint == null || checkpoint.pipeNumber() < pipeNumber) {
      return true;
    }
    // A target without any deleted series keeps its earlier position.
    boolean passed =
        checkpoint.position() >= index
            && applied.equals(checkpoint.lastRecords().getOrDefault(target, applied));
    return checkpoint.pipeNumber() == pipeNumber && !passed;
  }

  private boolean isBefore(AppliedPosition applied) {
    if (applied.isDropped()) {
      // A handshake leaves the highest number when it resets the positions of a restored sender.
      return applied.pipeNumber() < pipeNumber || applied.pipeNumber() == Long.MAX_VALUE;
    }
    return applied.pipeNumber() < pipeNumber
        || (applied.pipeNumber() == pipeNumber && applied.index() < index);
  }

  /** Returns the sender of a log with these epochs that has ended with the drop. */
  public Claimant claimant(EpochHistory epochs, String address) {
    return new Claimant(new PipeId(pipeNumber, 0), epochs, Long.MAX_VALUE, address);
  }

  /**
   * Returns false if a copy of the sender, in which the region was not dropped, has fed the source.
   */
  public static boolean isOfSameLog(Claimant sender, SourceState state) {
    if (state.checkpoint() != null) {
      return sender.continues(Claimant.of(state.checkpoint()));
    }
    return state.positions().values().stream()
        .allMatch(
            applied ->
                applied.isDropped()
                    || sender.epochs().numberAt(applied.reach()) == applied.epoch());
  }

  /** Returns whether a region of a later database may have written to a target, or is about to. */
  public boolean isOvertakenIn(UUID target, SourceState successor) {
    AppliedPosition applied = successor.positions().get(target);
    // The notice of an earlier, dropped pipe marks regions that it has never sent.
    return successor.checkpoint() != null
        || (applied != null && !(applied.isDropped() && applied.pipeNumber() < pipeNumber));
  }

  /** Returns the position that the first delivery of the drop has set. */
  public AppliedPosition position(EpochHistory epochs) {
    return new AppliedPosition(pipeNumber, epochs.numberAt(index), index, index);
  }
}
