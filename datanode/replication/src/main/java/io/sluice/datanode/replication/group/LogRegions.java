package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.ApplyResult;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;

/** The regions whose entries a log has: one, of a log of its own, or all that share it. */
interface LogRegions {
  Collection<RegionReplica> all();

  Optional<RegionReplica> find(UUID region);

  /** See {@link io.sluice.datanode.replication.raft.LogStateMachine.Host#apply}. */
  Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed) throws IOException;

  /** An index of the log has nothing for any of them. */
  void passed(TermIndex at);

  /** This node leads the log; completes when an entry of its term is applied. */
  CompletableFuture<ApplyResult> beginTerm();

  /** Copies what a peer has beside the log's own image, to be put in place by {@link #reopen}. */
  void copyFrom(int leader) throws IOException;

  /** Opens them as they are on disk. */
  void reopen() throws IOException;

  /** Releases threads that wait in them, so that the log's server can end. */
  void release();

  /** Now and then, on the chores thread. */
  void tick(long nowMs);

  /** Before the log is purged: its manifest is to say up to where they need no more of it. */
  void passDurably();
}
