package io.sluice.common.backup.cost;

/**
 * What a backup, or the copy of one node, has cost.
 *
 * @param month the total of the calendar month in UTC, with this backup and with failed attempts
 * @param checkDays how long the regular check takes to verify every object once
 */
public record BackupCost(BackupUsage own, BackupUsage month, int checkDays) {
  public static final BackupCost NONE = new BackupCost(BackupUsage.NONE, BackupUsage.NONE, 0);

  /** Adds the copy of the next node. */
  public BackupCost then(BackupCost next) {
    return new BackupCost(own.plus(next.own), next.month, next.checkDays);
  }
}
