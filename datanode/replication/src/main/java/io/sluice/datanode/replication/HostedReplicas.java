package io.sluice.datanode.replication;

import io.sluice.common.config.HostPort;
import io.sluice.common.file.FileTrouble;
import io.sluice.datanode.replication.group.LogRemedy;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.LogStateMachine;
import io.sluice.datanode.replication.raft.RaftGroupServer;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.OtherClusterException;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.statemachine.StateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated logs of this node, with their regions: starts all of them when the node starts,
 * and one again whose group has ended. One that cannot be opened is given up, and the others go on.
 *
 * <p>A region's folder is made first, then its Raft group, and only when it leads the mark that it
 * is being made goes; it is removed in the reverse order under a mark of its own. So a crash leaves
 * either a whole region or something {@link #open} clears away.
 *
 * <p>Looking up is thread-safe; whatever changes something comes one at a time.
 */
final class HostedReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(HostedReplicas.class);

  /** A new group of one member leads within this, or something is wrong. */
  private static final long LEAD_WAIT_MS = 20_000;

  private static final long REPLAY_CHECK_MS = 200;

  /** Readers of a region that is removed have this long to finish. */
  private static final long READERS_WAIT_MS = 5_000;

  private final RegionHostOptions options;
  private final PeerReplicas peers;
  private final ReplicaFolders folders;
  private final ReplicaOpener opener;
  private final FailedReplicas failed;
  private final Map<UUID, ReplicatedLog> opened = new ConcurrentHashMap<>();
  private final Map<UUID, ReplicatedLog> running = new ConcurrentHashMap<>();
  private RaftGroupServer raft;

  HostedReplicas(
      RegionHostOptions options,
      PeerReplicas peers,
      ReplicaFolders folders,
      ReplicaOpener opener,
      FailedReplicas failed) {
    this.options = options;
    this.peers = peers;
    this.folders = folders;
    this.opener = opener;
    this.failed = failed;
  }

  /** All that have a store, also those that are yet to replay their logs. */
  Collection<ReplicatedLog> opened() {
    return opened.values();
  }

  /** Those that serve. */
  Collection<ReplicatedLog> running() {
    return running.values();
  }

  /** Null when it does not serve. */
  ReplicatedLog running(UUID id) {
    return running.get(id);
  }

  /** All regions that serve, whichever log they are in. */
  List<RegionReplica> regions() {
    List<RegionReplica> all = new ArrayList<>();
    running.values().forEach(log -> all.addAll(log.regions()));
    return all;
  }

  Optional<RegionReplica> region(UUID id) {
    ReplicatedLog own = running.get(id);
    if (own != null) {
      return own.region(id);
    }
    for (ReplicatedLog log : running.values()) {
      Optional<RegionReplica> region = log.region(id);
      if (region.isPresent()) {
        return region;
      }
    }
    return Optional.empty();
  }

  /** Whether there is a store here, of one that serves or not. */
  boolean has(UUID id) {
    return opened.containsKey(id);
  }

  /** Null before {@link #start}. */
  RaftGroupServer raft() {
    return raft;
  }

  /** Opens what earlier runs have left, and clears away what they left half done. */
  void open() throws IOException {
    // Port 0 stands for any free port. Members find each other by node id, not by a logged port.
    RegionMember self =
        new RegionMember(options.nodeId(), options.host(), Math.max(1, options.raftPort()));
    for (UUID id : folders.withFolder()) {
      try {
        opener.resetIfRequested(id, self);
        if (folders.unfinished(id)) {
          LOG.info("Region {}: was never made whole or is removed; clearing it away", id);
          folders.removeLog(id);
          folders.removeFolder(id);
        } else {
          opened.put(id, opener.open(id));
        }
      } catch (OtherClusterException e) {
        throw e;
      } catch (IOException | RuntimeException e) {
        failed.add(id, reason(e));
      }
    }
    failed.readReplaced();
    for (UUID id : folders.withLog()) {
      if (!opened.containsKey(id)) {
        failed.add(
            id,
            "its log is in %s, but it has no folder in %s. %s"
                .formatted(folders.log(id), folders.regions(), LogRemedy.of(folders.folder(id))));
      }
    }
  }

  private static String reason(Exception thrown) {
    return thrown instanceof IOException ? FileTrouble.textOf(thrown) : thrown.toString();
  }

  /** Starts the Raft server with the groups of all that were opened. */
  void start() throws IOException {
    startGroups();
    for (ReplicatedLog replica : opened.values()) {
      try {
        if (raft.members().memberless(replica.id())
            && !opener.initialMembers(replica.id()).isEmpty()) {
          restart(replica);
        }
        raft.logs().requireOpen(replica.id());
        replica.started();
      } catch (IOException | RuntimeException e) {
        fail(replica, e);
      }
    }
  }

  /** Returns when the regions of one member lead. All serve from then on. */
  void awaitLead() throws IOException, InterruptedException {
    for (ReplicatedLog replica : opened.values()) {
      if (!raft.members().single(replica.id())) {
        running.put(replica.id(), replica);
      }
    }
    for (ReplicatedLog replica : opened.values()) {
      try {
        awaitLead(replica);
        running.put(replica.id(), replica);
      } catch (IOException e) {
        fail(replica, e);
      }
    }
  }

  /**
   * All logs at once, which is quick. When one of them cannot be opened, Ratis opens none: then one
   * after the other, and those that can be run.
   */
  private void startGroups() throws IOException {
    if (failed.all().isEmpty()) {
      attach(
          RaftGroupServer.withAllGroups(
              options.nodeId(),
              folders.logs(),
              new HostPort(options.host(), options.raftPort()),
              options.tls(),
              peers,
              this::stateMachine));
      try {
        raft.start();
        return;
      } catch (RegionRefusedException e) {
        LOG.warn("The regions' logs are opened one after the other: {}", e.getMessage());
        raft.close();
      }
    }
    attach(
        RaftGroupServer.withoutGroups(
            options.nodeId(),
            folders.logs(),
            new HostPort(options.host(), options.raftPort()),
            options.tls(),
            peers,
            this::stateMachine));
    raft.start();
    for (ReplicatedLog replica : opened.values()) {
      try {
        restart(replica);
      } catch (IOException | RuntimeException e) {
        fail(replica, e);
      }
    }
  }

  private void attach(RaftGroupServer server) throws IOException {
    raft = server;
    for (ReplicatedLog replica : opened.values()) {
      server.expect(opener.initialMembers(replica.id()));
      replica.attach(server);
    }
  }

  /** The others go on without it. Its files stay as they are. */
  void fail(ReplicatedLog replica, Exception why) {
    UUID id = replica.id();
    failed.add(id, reason(why));
    running.remove(id);
    opened.remove(id);
    replica.beginClose();
    try {
      raft.forget(id);
    } catch (IOException e) {
      LOG.warn("Region {}: its Raft server could not be ended", id, e);
    }
    replica.close();
  }

  /** With what is on disk, after its group's server has ended. */
  void startAgain(ReplicatedLog replica) throws IOException {
    restart(replica);
    raft.logs().requireOpen(replica.id());
  }

  private void restart(ReplicatedLog replica) throws IOException {
    UUID id = replica.id();
    replica.release();
    raft.forget(id);
    replica.reopen();
    opener.recoverLog(replica, raft.logs().folder(id));
    raft.revive(id, opener.initialMembers(id));
  }

  /** A single member leads once it has replayed its log; with others somebody else may. */
  private void awaitLead(ReplicatedLog replica) throws IOException, InterruptedException {
    while (raft.members().single(replica.id()) && !replica.awaitLead(REPLAY_CHECK_MS)) {
      if (!raft.runs(replica.id())) {
        throw new RegionRefusedException(
            "region " + replica.id() + " could not replay its log; see the log file for the entry");
      }
    }
  }

  private StateMachine stateMachine(UUID id) {
    ReplicatedLog replica = opened.get(id);
    if (replica == null) {
      throw new IllegalStateException("no region " + id);
    }
    return new LogStateMachine(replica);
  }

  /**
   * Makes the replica of a new log and starts it. After a failure it is to be removed.
   *
   * @param database of its region; empty for a log that regions are to share
   * @param members none for one that waits to be taken in; a single one leads on return
   */
  ReplicatedLog make(UUID id, String database, List<RegionMember> members)
      throws IOException, InterruptedException {
    folders.begin(id);
    ReplicatedLog replica = opener.create(id, database, members);
    replica.attach(raft);
    opened.put(id, replica);
    raft.add(id, members);
    replica.started();
    if (members.size() == 1 && !replica.awaitLead(LEAD_WAIT_MS)) {
      throw new IOException("no leader after " + LEAD_WAIT_MS + " ms");
    }
    folders.finish(id);
    running.put(id, replica);
    return replica;
  }

  /** Stops the replica, if there is one, and removes its files and log. */
  void remove(UUID id) throws IOException {
    folders.begin(id);
    running.remove(id);
    ReplicatedLog replica = opened.get(id);
    if (replica != null) {
      replica.beginClose();
    }
    raft.remove(id);
    folders.removeLog(id);
    if (replica != null) {
      awaitReaders(replica);
      replica.close();
      opened.remove(id);
    }
    folders.removeFolder(id);
  }

  private static void awaitReaders(ReplicatedLog replica) {
    try {
      if (!replica.awaitReaders(READERS_WAIT_MS)) {
        LOG.warn("Region {}: removed under a reader", replica.id());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops all groups; what was acknowledged is in the logs. */
  void beginClose() {
    opened.values().forEach(ReplicatedLog::beginClose);
    if (raft != null) {
      try {
        raft.close();
      } catch (IOException e) {
        LOG.warn("Closing the regions' Raft server failed", e);
      }
    }
  }

  /** After whatever works for the replicas has ended. */
  void close() {
    opened.values().forEach(ReplicatedLog::close);
    running.clear();
    opened.clear();
  }
}
