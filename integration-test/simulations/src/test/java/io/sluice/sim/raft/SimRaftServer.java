package io.sluice.sim.raft;

import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.datanode.replication.raft.RaftGroups;
import io.sluice.storage.region.RegionMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.server.protocol.TermIndex;

/** The Raft server of one simulated process. */
public final class SimRaftServer implements RaftGroups {
  final int id;
  final RaftWorld around;

  final Map<UUID, SimMember> members = new TreeMap<>();

  /** The last committed entry that each log had when it was closed. */
  final Map<UUID, Long> closedAt = new TreeMap<>();

  public SimRaftServer(int id, RaftWorld around) {
    this.id = id;

    this.around = around;
  }

  /** Returns the address by which a node is a member. */
  public static RegionMember member(int node) {
    return new RegionMember(node, "node-" + node, 1);
  }

  /** Returns the members in this server's log of a group. */
  public Optional<Membership> membership(UUID group) {
    return Optional.ofNullable(members.get(group))
        .filter(SimMember::runs)
        .map(SimMember::membership);
  }

  /** Calls the member of a group on another node. The request and the reply may be lost. */
  <R> void call(int node, UUID group, Function<SimMember, Optional<R>> request, Consumer<R> reply) {
    later(
        () ->
            around
                .reach(node)
                .filter(server -> server.around.acceptsConnections())
                .map(server -> server.members.get(group))
                .filter(SimMember::runs)
                .ifPresent(
                    member ->
                        request
                            .apply(member)
                            .ifPresent(
                                answer -> member.server.answer(id, () -> reply.accept(answer)))));
  }

  private void answer(int node, Runnable reply) {
    later(() -> around.reach(node).ifPresent(server -> reply.run()));
  }

  private void later(Runnable delivery) {
    if (around.alive()) {
      around.world().after(around.world().between(1, 12), delivery);
    }
  }

  @Override
  public void start() {}

  @Override
  public int port() {
    return 1;
  }

  @Override
  public RaftGroup group(UUID group, Path folder) {
    return new SimMember(this, group, folder);
  }

  @Override
  public void format(Path folder, TermIndex first, List<RegionMember> initial) throws IOException {
    var log = new SimLog(folder, first.getIndex() - 1, true);
    log.vote(first.getTerm(), SimLog.NOBODY);
    log.append(
        List.of(
            new Membership(SimMember.nodesOf(initial), Set.of())
                .entry()
                .setTerm(first.getTerm())
                .setIndex(first.getIndex())
                .build()));
  }

  @Override
  public int largeBuffers() {
    return 0;
  }

  @Override
  public void replaceSilentConnections(long nowMs) {}

  @Override
  public void close() {
    List.copyOf(members.values()).forEach(SimMember::close);
  }
}
