package io.sluice.datanode.replication;

import io.sluice.common.raft.core.LogSupervisor;
import io.sluice.common.raft.core.RaftStatus;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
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

  private final HostedReplicas replicas;
  private final ReplicaLifecycle lifecycle;
  private final PeerReplicas peers;
  private final HostRuntime runtime;
  private final BooleanSupplier diskFull;
  private final Map<UUID, Supervised> logs = new ConcurrentHashMap<>();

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
  }

  /** See {@link LocalRegions#unservedRegions}. */
  int unservedRegions(UUID log) {
    if (replicas.running(log).isEmpty()) {
      return LocalRegions.NO_REPLICA;
    }
    Supervised supervised = logs.get(log);
    return supervised == null ? ALL_REGIONS : supervised.unservedRegions;
  }

  void tick(long nowMs) {
    List<UUID> ids = replicas.ids();
    logs.keySet().retainAll(new HashSet<>(ids));
    boolean full = diskFull.getAsBoolean();
    for (UUID id : ids) {
      Supervised supervised = logs.computeIfAbsent(id, first -> new Supervised());
      Optional<ReplicatedLog> log = replicas.running(id);
      RaftStatus status = log.map(ReplicatedLog::status).orElse(RaftStatus.CLOSED);
      LogSupervisor.Action action;
      synchronized (supervised) {
        supervised.unservedRegions =
            status.running()
                ? assess(log.get(), full || log.get().isDiskFull(), supervised.core.isStalled())
                : ALL_REGIONS;
        action = supervised.core.observe(status, supervised.unservedRegions > 0, nowMs);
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
  private static int assess(ReplicatedLog log, boolean diskFull, boolean stalled) {
    if (diskFull || stalled) {
      log.reportImpairment(
          diskFull ? "its disk is nearly full" : "its log has not advanced for seconds");
      return ALL_REGIONS;
    }
    Map<UUID, String> impaired = log.impairedRegions();
    log.reportImpairment(
        impaired.entrySet().stream()
            .findFirst()
            .map(first -> "region " + first.getKey() + ": " + first.getValue())
            .orElse(null));
    return impaired.size();
  }

  /**
   * Only a replica that can serve more takes over, so the lead does not circle among impaired ones.
   */
  private void handOver(ReplicatedLog log, int unservedHere) {
    for (int node : log.others()) {
      try {
        if (peers.unservedRegions(log.id(), node) < unservedHere) {
          String impairment = log.state().impairment();
          log.group().transferLeader(node);
          LOG.warn(
              "{}: DataNode {} leads now, because this node cannot serve: {}",
              log,
              node,
              impairment);
          return;
        }
      } catch (IOException e) {
        LOG.debug("{}: DataNode {} did not take over", log, node, e);
      }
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
