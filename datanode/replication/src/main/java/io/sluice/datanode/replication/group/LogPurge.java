package io.sluice.datanode.replication.group;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.raft.RaftGroupServer;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a replica's log follow the manifest, as far as nobody needs it any more. */
final class LogPurge {
  private static final Logger LOG = LoggerFactory.getLogger(LogPurge.class);

  private final UUID id;
  private final Supplier<RegionStore> store;
  private final LogRetention retention;
  private final long keptBytesMax;
  private final MonotonicClock clock;
  private volatile boolean closed;

  /**
   * @param keptBytesMax of the log behind the manifest that stays for slow members
   */
  LogPurge(
      UUID id,
      Supplier<RegionStore> store,
      LogRetention retention,
      long keptBytesMax,
      MonotonicClock clock) {
    this.id = id;
    this.store = store;
    this.retention = retention;
    this.keptBytesMax = keptBytesMax;
    this.clock = clock;
  }

  void close() {
    closed = true;
  }

  /** When it fails it is to be called again. */
  synchronized void run(RaftGroupServer raft) {
    if (!raft.runs(id)) {
      return; // told when it runs again
    }
    try {
      long durableIndex = store.get().durable().index();
      long purgeIndex =
          retention.purgeIndex(
              durableIndex,
              raft.members().slowestCommit(id),
              LogRetention.closed(raft.logs().folder(id)),
              keptBytesMax,
              clock.nowMs());
      raft.logs().followManifest(id, durableIndex, purgeIndex);
    } catch (IOException | RuntimeException | Error e) {
      if (!closed) {
        LOG.warn("Region {}: its log could not be purged and will be later", id, e);
      }
    }
  }
}
