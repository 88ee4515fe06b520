package io.sluice.datanode.replication;

import io.sluice.common.raft.log.CorruptLogException;
import io.sluice.common.raft.log.LogEntries;
import io.sluice.common.raft.log.LogRecovery;
import io.sluice.common.raft.log.Segment;
import io.sluice.datanode.replication.group.LogRemedy;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.InitialMembers;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Opens a replica's store and readies its log for Raft. What a peer's image or a crash left behind
 * in the log is put right first: Raft would refuse it, or take it for what was agreed.
 */
final class ReplicaOpener {
  private final RegionStores stores;
  private final RegionOptions options;
  private final ReplicaFolders folders;
  private final ReplicaContext shared;

  ReplicaOpener(
      RegionStores stores, RegionOptions options, ReplicaFolders folders, ReplicaContext shared) {
    this.stores = stores;
    this.options = options;
    this.folders = folders;
    this.shared = shared;
  }

  /**
   * Makes the folder of a new log and opens it.
   *
   * @param database of its region; empty for a log that regions are to share
   * @param members none for one that waits to be taken in
   */
  ReplicatedLog create(UUID id, String database, List<RegionMember> members) throws IOException {
    Path folder = folders.folder(id);
    stores.create(folder, id, database);
    if (!members.isEmpty()) {
      InitialMembers.write(folder, members);
    }
    return opened(id);
  }

  /**
   * Resets the log if the operator has requested it. To be called before {@link #open}.
   *
   * @param self this node
   */
  void resetIfRequested(UUID id, RegionMember self) throws IOException {
    new LogReset(folders, stores).runIfRequested(id, self);
  }

  /**
   * Opens what an earlier run has left.
   *
   * @throws RegionRefusedException when the log is corrupt or contradicts a manifest
   */
  ReplicatedLog open(UUID id) throws IOException {
    Path log = folders.log(id);
    ReplicatedLog replica = opened(id);
    try {
      recoverLog(replica, log);
      return replica;
    } catch (IOException | RuntimeException e) {
      replica.close();
      throw e;
    }
  }

  /** Before a Raft server opens it. */
  void recoverLog(ReplicatedLog replica, Path log) throws IOException {
    Path meta = Segment.folder(log).resolve("raft-meta");
    if (!Files.isRegularFile(meta)) {
      // Ratis would create an empty log. A running node tries again, since a disk may come back.
      throw new IOException(
          "There is no log: " + meta + " is missing. " + LogRemedy.of(replica.folder()));
    }
    try {
      repair(replica, log);
      LogConsistency.check(log, replica);
    } catch (CorruptLogException e) {
      throw new RegionRefusedException(e.damage() + " " + LogRemedy.of(replica.folder()), e);
    } catch (RegionRefusedException e) {
      throw new RegionRefusedException(e.getMessage() + " " + LogRemedy.of(replica.folder()), e);
    }
  }

  private void repair(ReplicatedLog replica, Path log) throws IOException {
    long durableIndex = replica.durable().getIndex();
    if (installed(replica) && !contains(log, replica.durable())) {
      LogRecovery.dropUpTo(log, durableIndex);
    }
    if (!LogRecovery.recover(log, durableIndex)) {
      // The replica is then as after a copied image: its log begins behind the manifest.
      IncomingImage.noteInstalled(folders.folder(replica.id()), durableIndex);
      LogRecovery.dropUpTo(log, durableIndex);
    }
  }

  /** Whether the region is what a peer was, and nothing more is durable since. */
  private boolean installed(ReplicatedLog replica) throws IOException {
    OptionalLong index = IncomingImage.installedIndex(folders.folder(replica.id()));
    return index.isPresent() && index.getAsLong() == replica.durable().getIndex();
  }

  /** A log that has an image's last entry may have acknowledged later ones, so it must stay. */
  private static boolean contains(Path log, TermIndex entry) throws IOException {
    AtomicBoolean found = new AtomicBoolean();
    LogEntries.forEach(
        log,
        (term, index, proto) -> {
          if (term == entry.getTerm() && index == entry.getIndex()) {
            found.set(true);
          }
        });
    return found.get();
  }

  private ReplicatedLog opened(UUID id) throws IOException {
    return new ReplicatedLog(id, folders.folder(id), stores, options, shared);
  }

  /** The members a group begins with when its log has none. */
  List<RegionMember> initialMembers(UUID id) throws IOException {
    return InitialMembers.of(folders.folder(id));
  }
}
