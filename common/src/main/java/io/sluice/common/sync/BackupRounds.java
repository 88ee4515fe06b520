package io.sluice.common.sync;

import java.util.UUID;

/**
 * How far the scheduled backups of a receiver have come. Every node learns of a round before any
 * node is copied for it. What a receiver has stored while it reports {@code begun} is therefore in
 * the backup of every later round.
 *
 * @param history changes when the receiver is restored
 */
public record BackupRounds(UUID history, long begun, long completed) {
  /** The receiver has no schedule. */
  public static final BackupRounds NONE = new BackupRounds(new UUID(0, 0), 0, 0);

  public boolean isScheduled() {
    return !equals(NONE);
  }
}
