package io.sluice.datanode.replication;

import io.sluice.common.raft.log.CorruptLogException;
import io.sluice.common.raft.log.LogEntries;
import io.sluice.common.raft.log.LogRecovery;
import io.sluice.common.raft.log.Segment;
import io.sluice.common.raft.log.VoteAndMembers;
import io.sluice.datanode.replication.group.LeftRegions;
import io.sluice.datanode.replication.group.LogRemedy;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.InitialMembers;
import io.sluice.datanode.replication.raft.RaftGroups;
import io.sluice.datanode.replication.replica.RegionStores;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a replica's stores and starts its log. It is the only way in which a log opens: at the
 * start of the process, after a fault, and after a copied image. What these have left in the log is
 * corrected first, because Raft would refuse it or take it for committed.
 */
record ReplicaOpener(
    RegionHostOptions options,
    DataDisks disks,
    Incarnations incarnations,
    RegionStores stores,
    RaftGroups raft,
    ReplicaContext shared) {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaOpener.class);

  /**
   * Creates a new log and starts it.
   *
   * @param database of its region; empty for a log that regions are to share
   * @param members none for one that waits to be taken in
   */
  ReplicatedLog create(UUID id, String database, List<RegionMember> members) throws IOException {
    Path folder = disks.of(id).folders().folder(id);
    stores.create(folder, id, database);
    if (!members.isEmpty()) {
      InitialMembers.write(folder, members);
    }
    incarnations.begin(id, folder);
    return start(id, true);
  }

  /** Writes a log that continues regions of another one. It can then be opened like any other. */
  void createFrom(UUID id, LeftRegions regions, List<RegionMember> members) throws IOException {
    ReplicaFolders folders = disks.of(id).folders();
    regions.linkInto(folders.folder(id), id, stores);
    InitialMembers.write(folders.folder(id), members);
    raft.format(folders.log(id), regions.last(), members);
    incarnations.draw(folders.folder(id));
  }

  /**
   * Finishes what an earlier process or the operator has requested: a reset or a removal.
   *
   * @return false if the replica is gone
   */
  boolean prepare(UUID id) throws IOException {
    // Port 0 stands for any free port. Members find each other by node id, not by a logged port.
    RegionMember self =
        new RegionMember(options.nodeId(), options.host(), Math.max(1, options.raftPort()));
    ReplicaFolders folders = disks.of(id).folders();
    new LogReset(folders, stores, incarnations, raft)
        .runIfRequested(id, self, shared.features().get());
    if (!folders.unfinished(id)) {
      return true;
    }
    LOG.info("Region {}: was never made whole or is removed; clearing it away", id);
    folders.removeLog(id);
    folders.removeFolder(id);
    return false;
  }

  /**
   * Opens what is on disk and starts it.
   *
   * @throws RegionRefusedException when the log is corrupt or contradicts a manifest
   */
  ReplicatedLog open(UUID id) throws IOException {
    return start(id, false);
  }

  private ReplicatedLog start(UUID id, boolean create) throws IOException {
    DataDisk disk = disks.of(id);
    var place =
        new ReplicatedLog.Place(
            id,
            options.nodeId(),
            disk.folders().folder(id),
            disk.folders().log(id),
            disk::isFull,
            () -> disks.space(disk).keptBytes());
    ReplicatedLog replica =
        new ReplicatedLog(
            place, raft.group(id, place.raftFolder()), stores, options.region(), shared);
    try {
      if (!create) {
        incarnations.requireLatest(id, place.folder());
        recoverLog(replica, place.raftFolder());
      }
      replica.start(InitialMembers.of(place.folder()), create);
      return replica;
    } catch (IOException | RuntimeException e) {
      try {
        var unused = replica.stop();
      } catch (IOException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      replica.close();
      throw e;
    }
  }

  private static void recoverLog(ReplicatedLog replica, Path log) throws IOException {
    try {
      Path meta = Segment.folder(log).resolve("raft-meta");
      if (!Files.isRegularFile(meta)) {
        // Ratis would create an empty log.
        throw new RegionRefusedException("There is no log: " + meta + " is missing.");
      }
      repair(replica.durable(), replica.folder(), log);
      new VoteAndMembers(log).restore(replica.durable().getTerm());
      LogConsistency.check(log, replica);
    } catch (CorruptLogException e) {
      throw new RegionRefusedException(e.damage() + " " + LogRemedy.of(replica.folder()), e);
    } catch (RegionRefusedException e) {
      throw new RegionRefusedException(e.getMessage() + " " + LogRemedy.of(replica.folder()), e);
    }
  }

  private static void repair(TermIndex durable, Path folder, Path log) throws IOException {
    long durableIndex = durable.getIndex();
    if (IncomingImage.installedIndex(folder).equals(OptionalLong.of(durableIndex))) {
      dropReplacedEntries(log, durable);
    }
    if (!LogRecovery.recover(log, durableIndex)) {
      // The replica is then as after a copied image: its log begins behind the manifest.
      IncomingImage.noteInstalled(folder, durableIndex);
      LogRecovery.dropUpTo(log, durableIndex);
    }
  }

  /**
   * A log that has the image's last entry stays, because it may have acknowledged later ones. One
   * that has another entry at that index was never committed from there on.
   */
  private static void dropReplacedEntries(Path log, TermIndex image) throws IOException {
    Set<Long> terms = new HashSet<>();
    LogEntries.forEach(
        log,
        (term, index, proto) -> {
          if (index == image.getIndex()) {
            terms.add(term);
          }
        });
    if (terms.isEmpty()) {
      LogRecovery.dropUpTo(log, image.getIndex());
    } else if (!terms.contains(image.getTerm())) {
      LogRecovery.dropAll(log);
    }
  }
}
