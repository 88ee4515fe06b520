package io.sluice.sync.receiver.core;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Claimant;
import io.sluice.common.sync.Coverages;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the regions of a database have stored about one source, and how its history follows from
 * that (ADR 56).
 *
 * @param checkpoint null if there is none
 * @param positions by region; a region without an applied position is absent
 */
public record SourceState(
    SourceCheckpoint checkpoint, SourceHistory history, Map<UUID, AppliedPosition> positions) {
  /** The state in a database that has no regions. */
  public static final SourceState NONE = new SourceState(null, SourceHistory.NONE, Map.of());

  public SourceState {
    positions = Map.copyOf(positions);
  }

  /** Returns the session that a write must expect. */
  public long session() {
    return checkpoint == null ? 0 : checkpoint.session();
  }

  public FormerSenders formerSenders() {
    return new FormerSenders(history.formerSenders());
  }

  /**
   * Whether a sender continues a log that has fed the source. Epochs are random numbers, so only a
   * node with that log can do this.
   */
  public boolean recognizes(Claimant claimant) {
    return Stream.concat(
            Stream.ofNullable(checkpoint).map(Claimant::of), history.formerSenders().stream())
        .anyMatch(known -> !known.epochs().spans().isEmpty() && claimant.continues(known));
  }

  /** Returns the history after the checkpoint's pipe has been dropped. */
  public SourceHistory afterDrop() {
    return history
        .withFormerSenders(formerSenders().with(Claimant.of(checkpoint)).senders())
        .withIndexes(sentUpTo(), history.lostAfter())
        .withCoverages(storedCoverages());
  }

  /** Returns the index up to which pipes have delivered the log of a sender. */
  public long deliveredTo(Claimant claimant) {
    var log = new Timeline(claimant.pipe().number(), claimant.epochs(), claimant.reach());
    return positions.values().stream()
        .filter(log::holds)
        .mapToLong(AppliedPosition::index)
        .reduce(agreedUpTo(claimant), Math::max);
  }

  /** Returns where the next session of a pipe would start, if its sender has lost nothing. */
  public long startOf(long pipeNumber, List<UUID> targets) {
    if (checkpoint == null) {
      return 0;
    }
    var log = new Timeline(pipeNumber, checkpoint.epochs(), Long.MAX_VALUE);
    return Handshake.decide(log, checkpoint, targets, positions) instanceof Handshake.Start start
        ? start.position()
        : 0;
  }

  /** Returns what is known to be delivered of the log of a sender. */
  public Coverages coverages(Claimant claimant) {
    return hasLostEntries(claimant)
        ? storedCoverages().keptTo(agreedUpTo(claimant))
        : storedCoverages();
  }

  /** Returns whether a sender lacks log entries that were delivered before this handshake. */
  public boolean hasLostEntries(Claimant claimant) {
    return agreedUpTo(claimant) < sentUpTo();
  }

  /**
   * A backup copies regions at different times, so a restored target can lack what the coverages
   * record.
   */
  private Coverages storedCoverages() {
    if (checkpoint == null) {
      return positions.values().stream().allMatch(AppliedPosition::isDropped)
          ? history.coverages()
          : Coverages.NONE;
    }
    return checkpoint.lastRecords().entrySet().stream()
            .allMatch(last -> hasReached(positions.get(last.getKey()), last.getValue()))
        ? checkpoint.coverages()
        : Coverages.NONE;
  }

  private boolean hasReached(AppliedPosition actual, AppliedPosition known) {
    return known.equals(actual)
        || (actual != null
            && actual.pipeNumber() == known.pipeNumber()
            && isOnLog(actual)
            && (actual.index() >= known.index() || !isOnLog(known)));
  }

  private boolean isOnLog(AppliedPosition applied) {
    return checkpoint.epochs().numberAt(applied.reach()) == applied.epoch();
  }

  private long agreedUpTo(Claimant claimant) {
    return claimant.epochs().agreesUpTo(lastLog(), Math.min(sentUpTo(), claimant.reach()));
  }

  /** Returns the history with indexes that refer to the log of a newly admitted sender. */
  public SourceHistory continuedBy(Claimant claimant, long start) {
    if (hasLostEntries(claimant)) {
      long agreed = agreedUpTo(claimant);
      return history.withIndexes(agreed, agreed);
    }
    // The checkpoint has the progress of its own pipe, so a reconnection changes nothing.
    boolean samePipe = checkpoint != null && Claimant.of(checkpoint).pipe().equals(claimant.pipe());
    return samePipe && start > 0 && start >= checkpoint.position()
        ? history
        : history.withIndexes(deliveredTo(claimant), history.lostAfter());
  }

  /** Returns the log to which the stored indexes refer. */
  private EpochHistory lastLog() {
    if (checkpoint != null) {
      return checkpoint.epochs();
    }
    List<Claimant> former = history.formerSenders();
    return former.isEmpty() ? EpochHistory.EMPTY : former.get(former.size() - 1).epochs();
  }

  /** Includes the applied positions, because the checkpoint lags behind them. */
  private long sentUpTo() {
    if (checkpoint == null) {
      return history.sentUpTo();
    }
    return positions.values().stream()
        .filter(this::isOnLog)
        .mapToLong(AppliedPosition::index)
        .reduce(Math.max(checkpoint.position(), history.sentUpTo()), Math::max);
  }
}
