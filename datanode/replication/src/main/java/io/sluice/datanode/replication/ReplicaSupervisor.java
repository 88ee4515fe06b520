package io.sluice.datanode.replication;

import io.sluice.common.raft.InboundWatch;
import io.sluice.common.raft.core.LogSupervisor;
import io.sluice.common.raft.core.RaftStatus;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the decisions of a {@link LogSupervisor} for each log of this node. {@link #tick}
 * belongs to the chores thread; the rest is thread-safe.
 */
final class ReplicaSupervisor {
  /** A node that cannot serve any region of a log. */
  static final int ALL_REGIONS = LocalRegions.NO_REPLICA - 1;

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaSupervisor.class);

  private static final long HAND_OVER_ALL_MS_MAX = 5_000;

  private final HostedReplicas replicas;
  private final ReplicaLifecycle lifecycle;
  private final PeerReplicas peers;
  private final HostRuntime runtime;
  private final BooleanSupplier diskFull;
  private final Map<UUID, Supervised> logs = new ConcurrentHashMap<>();
  private final InboundWatch inbound;
  private final FirstCatchUp catchUp = new FirstCatchUp();
  private volatile boolean stopping;

  private static final class Supervised {
    final LogSupervisor core = new LogSupervisor(RaftGroup.ELECTION_TIMEOUT_MS);
    volatile int unservedRegions = ALL_REGIONS;
  }

  /**
   * Creates the supervisor of a node.
   *
   * @param diskFull whether the node refuses writes for lack of space
   */
  ReplicaSupervisor(
      HostedReplicas replicas,
      ReplicaLifecycle lifecycle,
      PeerReplicas peers,
      HostRuntime runtime,
      BooleanSupplier diskFull) {
    this.replicas = replicas;
    this.lifecycle = lifecycle;
    this.peers = peers;
    this.runtime = runtime;
    this.diskFull = diskFull;
    this.inbound = new InboundWatch(peers::callBack);
  }

  /** See {@link LocalRegions#unservedRegions}. */
  int unservedRegions(UUID log) {
    if (stopping || replicas.running(log).isEmpty()) {
      return LocalRegions.NO_REPLICA;
    }
    Supervised supervised = logs.get(log);
    return supervised == null ? ALL_REGIONS : supervised.unservedRegions;
  }

  void tick(long nowMs) {
    List<UUID> ids = replicas.ids();
    logs.keySet().retainAll(new HashSet<>(ids));
    boolean full = diskFull.getAsBoolean();
    inbound.tick(
        replicas.running().stream()
            .flatMap(log -> log.others().stream())
            .collect(Collectors.toSet()),
        nowMs);
    catchUp.observe(ids, replicas::running, nowMs);
    for (UUID id : ids) {
      Supervised supervised = logs.computeIfAbsent(id, first -> new Supervised());
      Optional<ReplicatedLog> log = replicas.running(id);
      RaftStatus status = log.map(ReplicatedLog::status).orElse(RaftStatus.CLOSED);
      LogSupervisor.Action action;
      synchronized (supervised) {
        supervised.unservedRegions =
            status.running()
                ? assess(log.get(), full || log.get().isDiskFull(), supervised.core)
                : ALL_REGIONS;
        action =
            supervised.core.observe(status, supervised.unservedRegions > 0 && !stopping, nowMs);
      }
      switch (action) {
        case REOPEN -> execute(supervised, runtime.restarts(), () -> lifecycle.reopen(id));
        case HAND_OVER ->
            execute(
                supervised,
                runtime.copies(),
                () -> handOver(log.get(), supervised.unservedRegions));
        case NONE -> {}
      }
    }
  }

  /** Reports the log's impairment, and returns how many of its regions are affected. */
  private int assess(ReplicatedLog log, boolean diskFull, LogSupervisor core) {
    Optional<String> ofAll = impairmentOfAll(log, diskFull, core);
    if (ofAll.isPresent()) {
      log.reportImpairment(ofAll.get());
      return core.isLeftOut() ? LocalRegions.NO_REPLICA : ALL_REGIONS;
    }
    Map<UUID, String> impaired = log.impairedRegions();
    log.reportImpairment(
        impaired.entrySet().stream()
            .findFirst()
            .map(first -> "region " + first.getKey() + ": " + first.getValue())
            .orElse(null));
    return impaired.size();
  }

  private Optional<String> impairmentOfAll(
      ReplicatedLog log, boolean diskFull, LogSupervisor core) {
    if (diskFull) {
      return Optional.of("its disk is nearly full");
    } else if (core.isStalled()) {
      return Optional.of("its log has not advanced for seconds");
    } else if (stopping) {
      return Optional.of("its node is stopping");
    } else if (inbound.isCutOffFrom(log.others())) {
      return Optional.of("the other DataNodes cannot connect to its node");
    }
    return core.isLeftOut() ? Optional.of("it hears from no leader") : Optional.empty();
  }

  /** See {@link RegionHost#unreadiness}. */
  Optional<String> unreadiness() {
    if (replicas.running().stream().anyMatch(log -> inbound.isCutOffFrom(log.others()))) {
      return Optional.of("the other DataNodes cannot connect to this one");
    }
    return catchUp.isOver() ? Optional.empty() : Optional.of("the replicas are catching up");
  }

  /** See {@link RegionHost#handOverAll}. */
  void handOverAll(Executor executor) throws InterruptedException {
    stopping = true;
    List<CompletableFuture<Void>> transfers = new ArrayList<>();
    for (ReplicatedLog log : replicas.running()) {
      if (log.status().role() == RaftStatus.Role.LEADER && log.others().size() > 1) {
        int turn = transfers.size();
        transfers.add(CompletableFuture.runAsync(() -> retire(log, turn), executor));
      }
    }
    runtime.await(
        CompletableFuture.allOf(transfers.toArray(CompletableFuture[]::new)), HAND_OVER_ALL_MS_MAX);
  }

  /**
   * Equally good successors take turns. Without a quorum of others, the node keeps the log, so that
   * it can still seal it.
   */
  private void retire(ReplicatedLog log, int turn) {
    List<Integer> heirs = new ArrayList<>(log.others());
    int members = heirs.size() + 1;
    Map<Integer, Integer> unserved =
        heirs.stream().collect(Collectors.toMap(node -> node, node -> unservedAt(log, node)));
    heirs.removeIf(node -> unserved.get(node) == LocalRegions.NO_REPLICA);
    Collections.rotate(heirs, turn);
    heirs.sort(Comparator.comparing(unserved::get));
    if (2 * heirs.size() > members && heirs.stream().anyMatch(node -> transfer(log, node))) {
      LOG.info("{}: another DataNode leads now, because this one is stopping", log);
    }
  }

  /**
   * Only a replica that can serve more takes over, so the lead does not circle among impaired ones.
   */
  private void handOver(ReplicatedLog log, int unservedHere) {
    String impairment = log.state().impairment();
    for (int node : log.others()) {
      if (unservedAt(log, node) < unservedHere && transfer(log, node)) {
        LOG.warn(
            "{}: DataNode {} leads now, because this node cannot serve: {}", log, node, impairment);
        return;
      }
    }
  }

  private int unservedAt(ReplicatedLog log, int node) {
    try {
      return peers.unservedRegions(log.id(), node);
    } catch (IOException unanswered) {
      return LocalRegions.NO_REPLICA;
    }
  }

  private static boolean transfer(ReplicatedLog log, int node) {
    try {
      log.group().transferLeader(node);
      return true;
    } catch (IOException e) {
      LOG.debug("{}: DataNode {} did not take over", log, node, e);
      return false;
    }
  }

  private interface Task {
    void run() throws InterruptedException;
  }

  private static void execute(Supervised supervised, Executor executor, Task task) {
    try {
      executor.execute(
          () -> {
            try {
              task.run();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            } finally {
              done(supervised);
            }
          });
    } catch (RejectedExecutionException e) {
      LOG.debug("The host is closing, or has no thread now", e);
      done(supervised);
    }
  }

  private static void done(Supervised supervised) {
    synchronized (supervised) {
      supervised.core.done();
    }
  }
}
