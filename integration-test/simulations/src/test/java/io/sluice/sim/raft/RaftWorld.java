package io.sluice.sim.raft;

import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.sim.SimWorld;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** What the simulated Raft server of one process needs from the simulation. */
public interface RaftWorld {
  SimWorld<?> world();

  /** Returns whether the process is still running. */
  boolean alive();

  /** Returns the running server of a node, if a message from this node reaches it now. */
  Optional<SimRaftServer> reach(int node);

  /**
   * Returns whether requests arrive here. The replies to this node's own requests arrive in any
   * case.
   */
  boolean acceptsConnections();

  /** Blocks the caller while the simulation continues, and returns the condition. */
  boolean await(BooleanSupplier done, long waitMs);

  /** Returns false if the host would block the applying thread, which a simulation cannot do. */
  boolean canApply(RaftGroup.Host host);

  /** Returns whether the leader rejects the next message, as it does when it is overloaded. */
  boolean rejects();

  /** Receives each committed entry from each member, before the member applies it. */
  void committed(UUID group, LogEntryProto entry);

  /** Records that the product has broken a rule of Raft. */
  void violated(String what);
}
