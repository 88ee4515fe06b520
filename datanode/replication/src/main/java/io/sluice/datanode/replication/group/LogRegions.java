package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.catchup.LogRetention;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.ApplyResult;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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

  /** See {@link io.sluice.datanode.replication.raft.RaftGroup.Host#apply}. */
  Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed) throws IOException;

  /** An index of the log has nothing for any of them. */
  void passed(TermIndex at);

  /** This node leads the log; completes when an entry of its term is applied. */
  CompletableFuture<ApplyResult> beginTerm();

  /** Appends an entry without effect. */
  CompletableFuture<ApplyResult> appendNothing();

  /** Returns why regions do not serve although their log does. */
  Map<UUID, String> failed();

  /** Copies their files from the leader, without making it keep its log. */
  void copyAhead(int leader) throws IOException;

  /** Copies what is left, so that the next opening of the log installs the leader's state. */
  void copyAndPublish(int leader) throws IOException;

  /** Now and then, on the chores thread. */
  void tick(long nowMs);

  /** Before the log is purged: its manifest is to say up to where they need no more of it. */
  void passDurably(List<LogRetention.Closed> segments) throws IOException;

  void close();
}
