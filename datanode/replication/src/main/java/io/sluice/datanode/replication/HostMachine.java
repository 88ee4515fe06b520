package io.sluice.datanode.replication;

import io.sluice.common.config.HostPort;
import io.sluice.common.file.DiskReserve;
import io.sluice.datanode.replication.raft.RaftGroupServer;
import io.sluice.datanode.replication.raft.RaftGroups;
import io.sluice.datanode.replication.replica.HostRuntime;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;

/** What the regions of a node run on. The simulation replaces the threads and the Raft server. */
public record HostMachine(HostRuntime runtime, RaftGroups raft, int reserveBytes) {

  /** Returns real threads and a Ratis server, which has not started. */
  static HostMachine of(RegionHostOptions options, PeerReplicas peers) throws IOException {
    RaftGroups raft =
        new RaftGroupServer(
            options.nodeId(),
            ReplicaFolders.in(options.folders().get(0)).logs(),
            new HostPort(options.host(), options.raftPort()),
            options.tls(),
            peers);
    return new HostMachine(new HostThreads(), raft, DiskReserve.NODE_BYTES);
  }
}
