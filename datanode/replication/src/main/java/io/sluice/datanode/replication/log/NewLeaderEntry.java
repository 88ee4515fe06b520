package io.sluice.datanode.replication.log;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.store.RegionFolder;
import java.nio.file.Files;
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

  /**
   * Returns the encoded entry. After a restore, the indexes before it may have held entries of the
   * region that a receiver has seen. The epoch covers them, so that the receiver detects the loss.
   *
   * @param firstIndex the first index that the region has not used under an earlier leader
   */
  public static EntryEncoder.Prepared withNewEpoch(
      RegionFolder region, long firstIndex, ClusterFeatures cluster) {
    long first = cluster.supports(Feature.GAPLESS_EPOCHS) ? firstIndex : 0;
    boolean restored =
        cluster.supports(Feature.DELIVERY_RECORDS) && Files.exists(region.restoredMark());
    return EntryEncoder.prepareSmall(new LogEntry.NewLeader(draw().number(), first, restored));
  }
}
