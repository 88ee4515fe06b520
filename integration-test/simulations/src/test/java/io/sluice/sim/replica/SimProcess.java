package io.sluice.sim.replica;

import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.sim.SimWorld;
import io.sluice.sim.raft.RaftWorld;
import io.sluice.sim.raft.SimRaftServer;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** One run of a node's process, as its Raft server sees it. */
final class SimProcess implements RaftWorld {
  final SimRuntime runtime;
  final SimRaftServer raft;

  private final ReplicaCluster cluster;
  private final int id;

  SimProcess(ReplicaCluster cluster, int id) {
    this.cluster = cluster;
    this.id = id;
    this.runtime = new SimRuntime(cluster);
    this.raft = new SimRaftServer(id, this);
  }

  @Override
  public SimWorld<?> world() {
    return cluster.world;
  }

  @Override
  public boolean alive() {
    return runtime.alive();
  }

  @Override
  public boolean acceptsConnections() {
    return id == ConfigNodeModel.ID || !cluster.node(id).firewalled;
  }

  @Override
  public Optional<SimRaftServer> reach(int node) {
    return cluster.reach(id, node).map(other -> other.process.raft);
  }

  @Override
  public boolean await(BooleanSupplier done, long waitMs) {
    return runtime.await(done, waitMs);
  }

  @Override
  public boolean canApply(RaftGroup.Host host) {
    return !(host instanceof ReplicatedLog log)
        || log.regions().stream().allMatch(SimProcess::hasFlushed);
  }

  private static boolean hasFlushed(RegionReplica region) {
    try {
      return region.store().awaitFlusher(0);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public boolean rejects() {
    return cluster.world.strikes(ReplicaFault.REJECTED_ENTRY, 0.02);
  }

  @Override
  public void committed(UUID group, LogEntryProto entry) {
    if (group.equals(cluster.log)) {
      cluster.truth.committed(id, entry);
    } else {
      cluster.truth.committedAfterSplit(id, group, entry);
    }
  }

  @Override
  public void violated(String what) {
    cluster.truth.violated("node " + id + " " + what);
  }
}
