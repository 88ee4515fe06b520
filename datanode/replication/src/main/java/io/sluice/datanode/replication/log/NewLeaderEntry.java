package io.sluice.datanode.replication.log;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.entry.LogEntry;
import java.util.concurrent.ThreadLocalRandom;

/**
 * What a new leader writes to a region before anything else: its epoch, a random number that tells
 * its part of the log from that of any other leader.
 */
public final class NewLeaderEntry {
  private NewLeaderEntry() {}

  /** Returns the entry with a new random epoch. */
  public static LogEntry.NewLeader draw() {
    return new LogEntry.NewLeader(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
  }

  public static EntryEncoder.Prepared withNewEpoch() {
    try {
      return EntryEncoder.prepare(draw()).get(0);
    } catch (StatusException e) {
      throw new IllegalStateException("a number can always be written", e);
    }
  }
}
