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

  public static EntryEncoder.Prepared withNewEpoch() {
    long epoch = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    try {
      return EntryEncoder.prepare(new LogEntry.NewLeader(epoch)).get(0);
    } catch (StatusException e) {
      throw new IllegalStateException("a number can always be written", e);
    }
  }
}
