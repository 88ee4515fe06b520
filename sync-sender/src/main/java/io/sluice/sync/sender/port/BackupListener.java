package io.sluice.sync.sender.port;

import io.sluice.common.sync.BackupRounds;
import java.util.function.Consumer;

/** Learns what the receivers of pipes say about their backups. */
public interface BackupListener {
  /** Ignores the backups. */
  BackupListener NONE = new BackupListener() {};

  /** A session begins with a receiver that has a schedule. Must not block. */
  default void expect(long pipeNumber, BackupRounds rounds) {}

  /**
   * A heartbeat is about to be sent, and the result is to get its answer. One thread calls both,
   * and may block.
   */
  default Consumer<BackupRounds> beforeHeartbeat(long pipeNumber, int selectionRevision) {
    return rounds -> {};
  }

  /** The pipe sends no more heartbeats. Must not block. */
  default void forget(long pipeNumber) {}
}
