package io.sluice.sync.receiver.core;

import io.sluice.common.sync.Claimant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Those that fed a source before its present sender. They let an original take its source back from
 * a copy that arrived while it was idle or offline (ADR 53).
 *
 * @param senders the earliest first
 */
public record FormerSenders(List<Claimant> senders) {
  private static final int SENDERS_MAX = 4;

  public FormerSenders {
    senders = List.copyOf(senders);
  }

  /** Adds a sender that no longer feeds the source. */
  public FormerSenders with(Claimant former) {
    List<Claimant> all = new ArrayList<>(senders);
    // The earliest sender keeps its place, because it decides between two idle copies.
    int repeated = all.lastIndexOf(former);
    if (repeated > 0 || (repeated == 0 && all.size() == 1)) {
      all.remove(repeated);
    }
    all.add(former);
    if (all.size() > SENDERS_MAX) {
      all.remove(mostDispensable(all));
    }
    return new FormerSenders(all);
  }

  /** Prefers an intermediate state of one log, so that a copy cannot push out the original. */
  private static int mostDispensable(List<Claimant> all) {
    return IntStream.range(1, all.size() - 1)
        .filter(i -> all.get(i).continues(all.get(i - 1)) && all.get(i + 1).continues(all.get(i)))
        .max()
        .orElse(0);
  }

  /** Whether {@code claimant} fed the source before {@code present} did. */
  public boolean precedes(Claimant claimant, Claimant present) {
    return claimant.epochs().outlives(present.epochs(), claimant.reach())
        || senders.stream()
            .anyMatch(former -> claimant.continues(former) && !present.descendsFrom(former))
        || resemblesEarliest(claimant, present);
  }

  /** If both continue several former senders, the earliest one that resembles either decides. */
  private boolean resemblesEarliest(Claimant claimant, Claimant checkpoint) {
    // The position of a checkpoint says nothing about its log while that is being sent again.
    var present =
        new Claimant(checkpoint.pipe(), checkpoint.epochs(), Long.MAX_VALUE, checkpoint.address());
    return senders.stream()
        .filter(claimant::continues)
        .filter(
            former ->
                claimant.isSuccessorOf(former, present) || present.isSuccessorOf(former, claimant))
        .findFirst()
        .filter(former -> claimant.isSuccessorOf(former, present))
        .isPresent();
  }

  /** Adds a sender that has taken its source back, and removes those that came after it. */
  public FormerSenders returned(Claimant claimant) {
    return new FormerSenders(senders.stream().filter(claimant::continues).toList()).with(claimant);
  }

  /**
   * Whether {@code claimant} lacks entries that the present sender had when it returned. The
   * checkpoint shows that only after these entries have been sent.
   */
  public boolean contradicts(Claimant claimant, Claimant present) {
    return senders.stream()
        .anyMatch(seen -> seen.epochs().equals(present.epochs()) && !claimant.continues(seen));
  }
}
