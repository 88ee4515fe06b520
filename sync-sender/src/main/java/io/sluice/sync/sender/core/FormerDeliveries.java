package io.sluice.sync.sender.core;

import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What a pipe has delivered under earlier selections, as long as no backup has it. The pipe would
 * not send it to a restored receiver again.
 *
 * @param revision the oldest of these selections
 * @param round any later backup has the deliveries; {@link #UNKNOWN} until the receiver has named
 *     one
 * @param backedUpTo by region, the log index after which they begin
 * @param lost whether the receiver was restored before it had such a backup
 */
public record FormerDeliveries(int revision, long round, Map<UUID, Long> backedUpTo, boolean lost) {
  static final long UNKNOWN = Long.MAX_VALUE;

  /**
   * Returns the log index after which a region may have delivered points that are no longer
   * selected.
   */
  public OptionalLong unselectedAfter(UUID region, String database, PipeScope scope) {
    PipeSelection present = scope.selection();
    boolean narrowed =
        scope.formerSelections().stream()
            .skip(revision)
            .anyMatch(
                former ->
                    former.overlapsDatabase(database)
                        && !present.includesPointsOf(former, database));
    return narrowed ? OptionalLong.of(backedUpTo.getOrDefault(region, 0L)) : OptionalLong.empty();
  }

  FormerDeliveries inRound(long number) {
    return new FormerDeliveries(revision, number, backedUpTo, lost);
  }

  FormerDeliveries asLost() {
    return new FormerDeliveries(revision, round, backedUpTo, true);
  }

  /** Returns what remains after a report of the same receiver. */
  Optional<FormerDeliveries> after(BackupRounds now) {
    return !lost && now.completed() > round
        ? Optional.empty()
        : Optional.of(inRound(Math.min(round, now.begun())));
  }
}
