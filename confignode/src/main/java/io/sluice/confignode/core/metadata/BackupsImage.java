package io.sluice.confignode.core.metadata;

import io.sluice.common.backup.cost.BackupCost;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of the scheduled backups. Immutable.
 *
 * @param restore chosen at random by the latest restore of the cluster
 * @param sinceMs when the schedule was switched on, or the restored backup began; 0 while it is off
 * @param begun the latest round. Each attempt at a backup has its own.
 * @param failure why the latest attempt has failed; empty if it has not
 */
public record BackupsImage(
    Optional<UUID> restore, long sinceMs, long begun, Optional<Completed> last, String failure) {
  public static final BackupsImage EMPTY =
      new BackupsImage(Optional.empty(), 0, 0, Optional.empty(), "");

  /**
   * The backup that has ended a round.
   *
   * @param soundRound the latest round whose backup has no corrupt file
   * @param access a fingerprint of its target and of who had access when it began
   * @param damage what it has found wrong in the target; empty for nothing
   * @param target the value of backup_target; empty if version 0.5.0 was among the nodes
   * @param holder the node whose home directory contains the target; normally empty
   */
  public record Completed(
      long round,
      long soundRound,
      int number,
      long startedAtMs,
      UUID access,
      long sizeBytes,
      long uploadedBytes,
      String damage,
      BackupCost cost,
      String target,
      String holder) {}

  public boolean isScheduled() {
    return sinceMs != 0;
  }

  /** Tells this cluster from the other copies that were restored from its backups. */
  public UUID history(UUID cluster) {
    return restore.orElse(cluster);
  }

  /** Returns whether this is a restored copy that has yet to continue the scheduled backups. */
  public boolean awaitsTakeOver() {
    return restore.isPresent() && isScheduled() && last.isEmpty();
  }

  /** Returns the last backup, unless it is known to be in another target than the present one. */
  public Optional<Completed> lastIn(String target) {
    return last.filter(
        backup -> target.isEmpty() || backup.target.isEmpty() || backup.target.equals(target));
  }

  public long completed() {
    return last.map(Completed::round).orElse(0L);
  }

  /** Returns the round that counts as completed for the senders. */
  public long soundRound() {
    return last.map(Completed::soundRound).orElse(0L);
  }

  /** Returns the time from which on writes may be in no backup. */
  public long unprotectedSinceMs() {
    return last.map(Completed::startedAtMs).orElse(sinceMs);
  }

  /** Returns the state of a cluster that was restored with this one. */
  public BackupsImage restored(UUID id, long backupMs) {
    return new BackupsImage(Optional.of(id), isScheduled() ? backupMs : 0, 0, Optional.empty(), "");
  }
}
