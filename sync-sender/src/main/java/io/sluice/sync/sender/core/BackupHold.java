package io.sluice.sync.sender.core;

import io.sluice.common.sync.BackupRounds;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What a pipe knows about the part of its deliveries that its receiver has backed up. It compares
 * rounds, so no clock matters. Immutable.
 *
 * @param rounds the receiver's latest report
 * @param revision of the pipe's selection. A wider one delivers old files again.
 */
public record BackupHold(
    BackupRounds rounds, int revision, Map<UUID, Mark> marks, Optional<FormerDeliveries> former) {
  /** The receiver has a schedule, but has not answered a heartbeat. */
  public static final BackupHold EXPECTED =
      new BackupHold(BackupRounds.NONE, 0, Map.of(), Optional.empty());

  /**
   * Log indexes of a region. A backup has a position if its round is later than the one that the
   * receiver reported with that position. Only the latest round can be completed, so of all earlier
   * rounds, one position suffices.
   *
   * @param deliveredTo had arrived before the successor of {@code round} began
   * @param lastPosition the same for the round of the latest report
   */
  public record Mark(long backedUpTo, long deliveredTo, long round, long lastPosition) {
    private static final Mark NONE = new Mark(0, 0, 0, 0);

    private Mark after(long lastRound, BackupRounds now, long position) {
      long covered =
          now.completed() > lastRound ? lastPosition : now.completed() > round ? deliveredTo : 0;
      boolean nextRound = now.begun() > lastRound;
      long known = position == 0 ? lastPosition : position;
      return new Mark(
          Math.min(known, Math.max(backedUpTo, covered)),
          Math.min(known, nextRound ? lastPosition : deliveredTo),
          nextRound ? lastRound : round,
          known);
    }
  }

  /**
   * Returns whether the receiver may have lost deliveries since the last report, which makes the
   * pipe's positions worthless.
   */
  public boolean isOutdatedBy(BackupRounds now) {
    // A node can be late to learn that a round is complete, but then it knows no later one.
    return !now.history().equals(rounds.history())
        || (now.completed() < rounds.completed() && now.begun() != rounds.completed());
  }

  /**
   * Returns the knowledge after the answer to a heartbeat.
   *
   * @param positions of all regions, from before the heartbeat was sent; 0 where unknown
   */
  public BackupHold after(BackupRounds now, int selection, Map<UUID, Long> positions) {
    Map<UUID, Mark> next = new HashMap<>();
    if (!isOutdatedBy(now) && selection == revision) {
      positions.forEach(
          (region, position) ->
              next.put(
                  region,
                  marks.getOrDefault(region, Mark.NONE).after(rounds.begun(), now, position)));
    }
    return new BackupHold(
        now,
        selection,
        next,
        isOutdatedBy(now)
            ? restored(selection).former
            : formerAt(selection).flatMap(deliveries -> deliveries.after(now)));
  }

  /** Returns the knowledge about a receiver that has lost its latest deliveries. */
  public BackupHold restored(int selection) {
    return new BackupHold(
        BackupRounds.NONE, 0, Map.of(), formerAt(selection).map(FormerDeliveries::asLost));
  }

  /**
   * Returns the deliveries under selections before this one. The selection can change between two
   * heartbeats.
   */
  public Optional<FormerDeliveries> formerAt(int selection) {
    if (selection <= revision || rounds.equals(BackupRounds.NONE)) {
      return former;
    }
    return Optional.of(
        former
            .map(earlier -> earlier.inRound(FormerDeliveries.UNKNOWN))
            .orElseGet(
                () ->
                    new FormerDeliveries(
                        revision,
                        FormerDeliveries.UNKNOWN,
                        marks.keySet().stream()
                            .collect(Collectors.toMap(region -> region, this::backedUpTo)),
                        false)));
  }

  /** Returns the knowledge after the loss of the former deliveries has been recorded. */
  public BackupHold withoutFormer() {
    return new BackupHold(rounds, revision, marks, Optional.empty());
  }

  /** Returns the log index up to which a region is in a backup. */
  public long backedUpTo(UUID region) {
    return marks.getOrDefault(region, Mark.NONE).backedUpTo();
  }

  /** Returns the position that the receiver had at the last contact. */
  public long lastPosition(UUID region) {
    return marks.getOrDefault(region, Mark.NONE).lastPosition();
  }

  /**
   * Returns whether more has happened since an earlier state than that deliveries have advanced and
   * rounds have begun. A failing receiver begins a round every minute.
   */
  public boolean isWorthSaving(BackupHold earlier) {
    return !rounds.history().equals(earlier.rounds.history())
        || rounds.completed() != earlier.rounds.completed()
        || revision != earlier.revision
        || !former.equals(earlier.former)
        || !marks.keySet().equals(earlier.marks.keySet())
        || marks.keySet().stream()
            .anyMatch(region -> lastPosition(region) < earlier.lastPosition(region));
  }
}
