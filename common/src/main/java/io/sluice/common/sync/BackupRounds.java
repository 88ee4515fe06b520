package io.sluice.common.sync;

import java.util.UUID;

/**
 * How far the scheduled backups of a receiver have come. Before any node is copied for a round,
 * every node has learned of it or has stopped answering heartbeats. What a receiver has stored
 * while it reports {@code begun} is therefore in the backup of every later round.
 *
 * @param history changes when the receiver is restored
 */
public record BackupRounds(UUID history, long begun, long completed) {
  /** The receiver has no schedule. */
  public static final BackupRounds NONE = new BackupRounds(new UUID(0, 0), 0, 0);

  /** A node answers heartbeats for this long after it was last sure that its rounds are current. */
  public static final long CONFIRMED_MS_MAX = 15_000;

  public boolean isScheduled() {
    return !equals(NONE);
  }
}
