package io.sluice.sim.replica;

import io.sluice.common.file.DiskReserve;
import io.sluice.common.raft.core.RaftStatus;
import io.sluice.common.raft.log.LogRecovery;
import io.sluice.confignode.raft.MetadataSupervisor;
import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.sim.disk.SimDisk;
import io.sluice.sim.raft.SimRaftServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;

/** The log of a single ConfigNode, under the production {@link MetadataSupervisor}. */
final class MetadataLog implements MetadataSupervisor.Log, RaftGroup.Host {
  private static final UUID GROUP = new UUID(3, 3);

  SimDisk.Hook diskFault = (access, path) -> {};
  final SimDisk disk = new SimDisk(true, (access, path) -> diskFault.before(access, path));

  private final SimProcess process;
  private RaftGroup member;

  MetadataLog(ReplicaCluster cluster) {
    this.process = new SimProcess(cluster, ConfigNodeModel.ID);
    try {
      open(true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var supervisor =
        new MetadataSupervisor(
            this,
            new DiskReserve(disk.folder(), SimNode.RESERVE_BYTES),
            RaftGroup.ELECTION_TIMEOUT_MS);
    process.runtime.repeat(
        MetadataSupervisor.OBSERVE_EVERY_MS,
        () -> supervisor.observe(false, cluster.world.nowMs()));
  }

  private void open(boolean create) throws IOException {
    member = process.raft.group(GROUP, disk.folder().resolve(GROUP.toString()));
    member.start(this, List.of(SimRaftServer.member(ConfigNodeModel.ID)), create);
  }

  /** Blocks until a decision is committed, and returns whether it is. */
  boolean commit() {
    CompletableFuture<Message> answer = member.submit(Message.valueOf("decision"), null);
    return process.runtime.await(answer, 100) && !answer.isCompletedExceptionally();
  }

  @Override
  public RaftStatus status() {
    return member.status();
  }

  @Override
  public void stop() throws IOException {
    member.close();
  }

  @Override
  public void reopen() throws IOException {
    LogRecovery.recover(disk.folder().resolve(GROUP.toString()), -1);
    open(false);
  }

  @Override
  public Set<Integer> followers() {
    return Set.of();
  }

  @Override
  public void transferLeadership(int node) throws IOException {
    member.transferLeader(node);
  }

  // ---------------------------------------------------------------- the decisions have no content

  @Override
  public TermIndex durable() {
    return TermIndex.valueOf(0, -1);
  }

  @Override
  public Optional<TermIndex> beforeLog() {
    return Optional.empty();
  }

  @Override
  public Message apply(TermIndex at, StateMachineLogEntryProto entry, Object proposed) {
    return Message.EMPTY;
  }

  @Override
  public void passed(TermIndex at) {}

  @Override
  public void ready() {}

  @Override
  public void lost() {}

  @Override
  public void failed(String what, Throwable cause) {}

  @Override
  public CompletableFuture<Void> needsImage(int leader, TermIndex first) {
    throw new IllegalStateException("there is no other member");
  }
}
