package io.sluice.sim.raft;

import io.sluice.common.raft.core.RaftStatus;
import io.sluice.datanode.replication.raft.RaftGroup;
import io.sluice.sim.SimWorld;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.image.WritePart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A member of a Raft group, with pre-votes and joint consensus. It imitates these properties of
 * Ratis, on which the product's recovery depends:
 *
 * <ul>
 *   <li>After a failed write to the log it does nothing, and never answers pending messages.
 *   <li>After it has failed to store its own vote it holds no further election.
 *   <li>It never sends a snapshot, but tells the follower where its log begins.
 * </ul>
 */
final class SimMember implements RaftGroup {
  static final long LEADER_SILENCE_MS_MIN = ELECTION_TIMEOUT_MS / 2;

  final SimRaftServer server;
  final UUID group;
  final SimWorld<?> world;
  SimLog log;
  Host host;
  long committed;

  private final Path folder;
  private Membership initialMembers;
  private SimLeader leading;
  private int leader = SimLog.NOBODY;
  private long applied;
  private long heardAtMs = Long.MIN_VALUE;
  private long electionAtMs;
  private long elections;
  private boolean running;
  private boolean applying;
  private boolean stuck;
  private boolean copying;

  /** A follower's answer to its leader. */
  record Reply(long term, boolean matches, long nextIndex, long committed) {}

  private record Ballot(long term, boolean granted) {}

  private enum Election {
    PRE_VOTE,
    VOTE,
    TRANSFER
  }

  SimMember(SimRaftServer server, UUID group, Path folder) {
    this.folder = folder;
    this.server = server;
    this.group = group;
    this.world = server.around.world();
  }

  @Override
  public void start(Host driven, List<RegionMember> initial, boolean create) throws IOException {
    host = driven;
    initialMembers = new Membership(nodesOf(initial), Set.of());
    committed = host.durable().getIndex();
    applied = committed;
    log = new SimLog(folder, committed, create);
    if (!create && log.nextIndex() <= server.closedAt.getOrDefault(group, -1L)) {
      server.around.violated("has discarded the committed entry " + log.nextIndex());
    }
    running = true;
    server.members.put(group, this);
    electionAtMs = world.nowMs() + (voters().size() == 1 ? 10 : electionTimeoutMs());
    after(electionAtMs - world.nowMs(), this::checkLeader);
  }

  static Set<Integer> nodesOf(List<RegionMember> members) {
    return members.stream()
        .map(RegionMember::nodeId)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  boolean runs() {
    return running && server.around.alive();
  }

  void after(long delayMs, Runnable task) {
    world.after(
        delayMs,
        () -> {
          if (runs()) {
            task.run();
          }
        });
  }

  Membership membership() {
    return log.membership().orElse(initialMembers);
  }

  Set<Integer> voters() {
    return membership().members();
  }

  /** Returns whether the last change of members is complete. */
  boolean hasSettledMembers() {
    return membership().isStable() && log.membershipIndex() <= applied;
  }

  /** Returns an entry's position if the log or the host knows it. */
  Optional<TermIndex> position(long index) {
    TermIndex snapshot = host.beforeLog().filter(known -> leading != null).orElseGet(host::durable);
    return log.get(index)
        .map(TermIndex::valueOf)
        .or(() -> Optional.of(snapshot).filter(at -> at.getIndex() == index));
  }

  private TermIndex lastPosition() {
    return position(log.nextIndex() - 1).orElseThrow();
  }

  void fail(String what, Throwable cause) {
    trace(what + ": " + cause);
    running = false;
    host.failed(what, cause);
  }

  void trace(String what) {
    world.trace(() -> "raft " + server.id + " term " + log.term + ": " + what);
  }

  // ---------------------------------------------------------------- elections

  private long electionTimeoutMs() {
    return world.between(LEADER_SILENCE_MS_MIN, ELECTION_TIMEOUT_MS);
  }

  private void checkLeader() {
    if (world.nowMs() >= electionAtMs) {
      electionAtMs = world.nowMs() + electionTimeoutMs();
      if (leading == null) {
        leader = SimLog.NOBODY;
        elect(Election.PRE_VOTE);
      }
    }
    after(electionAtMs - world.nowMs(), this::checkLeader);
  }

  /** Begins an election at the request of the leader. */
  void takeOver() {
    elect(Election.TRANSFER);
  }

  private void elect(Election kind) {
    if (stuck || copying || !voters().contains(server.id)) {
      return;
    }
    long term = log.term + 1;
    if (kind != Election.PRE_VOTE && !vote(term, server.id)) {
      stuck = true;
      return;
    }
    long election = ++elections;
    long startMs = world.nowMs();
    TermIndex last = lastPosition();
    Set<Integer> granted = new TreeSet<>();
    IntConsumer count =
        node -> {
          boolean current =
              runs()
                  && election == elections
                  && heardAtMs <= startMs
                  && log.term == (kind == Election.PRE_VOTE ? term - 1 : term);
          if (current
              && granted.add(node)
              && membership().majority(voter -> granted.contains(voter) ? 1 : 0) == 1) {
            elections++;
            won(kind);
          }
        };
    for (int node : membership().all()) {
      if (node != server.id) {
        server.call(
            node,
            group,
            voter -> voter.ballot(kind, term, server.id, last),
            ballot -> {
              if (ballot.granted()) {
                count.accept(node);
              } else if (runs()) {
                learn(ballot.term());
              }
            });
      }
    }
    count.accept(server.id);
  }

  private void won(Election kind) {
    if (kind == Election.PRE_VOTE) {
      elect(Election.VOTE);
    } else {
      trace("leads " + membership());
      leader = server.id;
      leading = new SimLeader(this);
      leading.begin();
    }
  }

  private Optional<Ballot> ballot(Election kind, long term, int candidate, TermIndex last) {
    boolean led = leading != null || world.nowMs() - LEADER_SILENCE_MS_MIN < heardAtMs;
    if (!voters().contains(candidate) || term < log.term || (led && kind != Election.TRANSFER)) {
      return Optional.of(new Ballot(Math.min(term - 1, log.term), false));
    }
    boolean granted =
        last.compareTo(lastPosition()) >= 0 && (term > log.term || log.votedFor == SimLog.NOBODY);
    if (kind != Election.PRE_VOTE
        && (granted || term > log.term)
        && !vote(term, granted ? candidate : SimLog.NOBODY)) {
      return Optional.empty();
    }
    return Optional.of(new Ballot(log.term, granted));
  }

  /** Stops leading and stores a vote. Returns false if the disk has failed. */
  private boolean vote(long term, int candidate) {
    stepDown();
    try {
      log.vote(term, candidate);
      return true;
    } catch (IOException e) {
      trace("cannot store its vote: " + e);
      return false;
    }
  }

  /** Adopts a term if it is newer, and returns whether it is the current one. */
  boolean learn(long term) {
    return term == log.term || (term > log.term && vote(term, SimLog.NOBODY));
  }

  void stepDown() {
    leader = SimLog.NOBODY;
    if (leading != null) {
      trace("steps down");
      SimLeader former = leading;
      leading = null;
      host.lost();
      former.end();
    }
  }

  boolean isLedBy(SimLeader candidate) {
    return runs() && candidate.equals(leading);
  }

  // ---------------------------------------------------------------- following

  private boolean follows(int node, long term) {
    if (!learn(term)) {
      return false;
    }
    leader = node;
    stuck = false;
    heardAtMs = world.nowMs();
    electionAtMs = heardAtMs + electionTimeoutMs();
    return true;
  }

  private Optional<Reply> reply(boolean matches, long nextIndex) {
    return Optional.of(new Reply(log.term, matches, nextIndex, committed));
  }

  Optional<Reply> append(
      int from, long term, TermIndex previous, List<LogEntryProto> entries, long leaderCommit) {
    if (!follows(from, term) || copying) {
      return reply(false, Math.min(log.nextIndex(), previous.getIndex() + 1));
    }
    if (previous.getIndex() < committed) {
      return reply(true, committed + 1);
    }
    if (previous.getIndex() > committed
        && !position(previous.getIndex()).equals(Optional.of(previous))) {
      return reply(false, Math.min(log.nextIndex(), previous.getIndex()));
    }
    List<LogEntryProto> missing =
        entries.stream()
            .dropWhile(
                entry ->
                    log.get(entry.getIndex())
                        .filter(own -> own.getTerm() == entry.getTerm())
                        .isPresent())
            .toList();
    try {
      if (!missing.isEmpty()) {
        if (missing.get(0).getIndex() < log.nextIndex()) {
          log.truncate(missing.get(0).getIndex());
        }
        log.append(missing);
      }
    } catch (IOException e) {
      fail("its log cannot be written", e);
      return Optional.empty();
    }
    long last = previous.getIndex() + entries.size();
    commit(Math.min(leaderCommit, last));
    return reply(true, last + 1);
  }

  /** Learns that the leader cannot send the entries before {@code first}. */
  Optional<Reply> leaderHasPurged(
      int from, long term, TermIndex first, Optional<LogEntryProto> membership) {
    if (!follows(from, term)) {
      return reply(false, 0);
    }
    try {
      if (membership.isPresent()) {
        log.store(membership.get());
      }
    } catch (IOException e) {
      return Optional.empty();
    }
    long durableIndex = host.durable().getIndex();
    if (durableIndex >= 0 && durableIndex + 1 >= first.getIndex()) {
      return reply(true, durableIndex + 1);
    }
    if (!copying) {
      copying = true;
      var _ = host.needsImage(from, first).whenComplete((nothing, failure) -> copying = false);
    }
    boolean hasFirst = position(first.getIndex()).equals(Optional.of(first));
    return hasFirst ? reply(true, first.getIndex() + 1) : reply(false, 0);
  }

  // ---------------------------------------------------------------- applying

  void commit(long index) {
    committed = Math.max(committed, index);
    if (applied < committed && !applying) {
      applying = true;
      after(world.between(0, 4), this::applyNext);
    }
  }

  private void applyNext() {
    if (!server.around.canApply(host)) {
      after(50, this::applyNext);
      return;
    }
    LogEntryProto entry = log.get(applied + 1).orElseThrow();
    server.around.committed(group, entry);
    try {
      apply(entry);
    } catch (IOException | RuntimeException e) {
      fail("log entry " + entry.getIndex() + " cannot be applied", e);
    }
    applied++;
    applying = false;
    commit(committed);
  }

  private void apply(LogEntryProto entry) throws IOException {
    TermIndex at = TermIndex.valueOf(entry);
    Message answer = Message.EMPTY;
    if (entry.hasConfigurationEntry()) {
      log.store(entry);
      host.passed(at);
    } else {
      answer =
          host.apply(
              at,
              entry.getStateMachineLogEntry(),
              leading == null ? null : leading.proposed(at.getIndex()));
    }
    if (leading != null) {
      leading.applied(at.getIndex(), answer);
    }
  }

  // ---------------------------------------------------------------- the product's calls

  @Override
  public RaftStatus status() {
    if (!runs()) {
      return RaftStatus.CLOSED;
    }
    RaftStatus.Role following =
        leader == SimLog.NOBODY ? RaftStatus.Role.LEADERLESS : RaftStatus.Role.FOLLOWER;
    long last = log.nextIndex() - 1;
    return new RaftStatus(
        true,
        voters().contains(server.id),
        leading == null ? following : RaftStatus.Role.LEADER,
        log.term,
        last,
        last,
        committed,
        applied,
        elections);
  }

  @Override
  public List<RegionMember> members() {
    return equals(server.members.get(group))
        ? voters().stream().map(SimRaftServer::member).toList()
        : List.of();
  }

  @Override
  public List<Integer> formerMembers() {
    return runs() ? List.copyOf(membership().former()) : List.of();
  }

  @Override
  public OptionalInt leader() {
    return leader == SimLog.NOBODY ? OptionalInt.empty() : OptionalInt.of(leader);
  }

  private SimLeader leading() throws IOException {
    if (leading == null || !runs()) {
      throw new ServerNotReadyException("DataNode " + server.id + " does not lead");
    }
    return leading;
  }

  @Override
  public long highestCommit() {
    return status().committedIndex();
  }

  @Override
  public long slowestCommit() {
    return leading == null ? committed : leading.slowestCommit();
  }

  @Override
  public CompletableFuture<Message> submit(Message message, WritePart part) {
    try {
      return leading().submit(message);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletableFuture<Void> confirmLeader() {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("not simulated"));
  }

  @Override
  public LogEntryProto entry(long index) throws IOException {
    return log.get(index).orElseThrow(() -> new IOException("the log has no entry " + index));
  }

  @Override
  public OptionalLong term(long index) {
    return log.get(index).stream().mapToLong(LogEntryProto::getTerm).findFirst();
  }

  @Override
  public void followManifest(long durableIndex, long purgeIndex) {
    try {
      log.purge(purgeIndex);
    } catch (IOException e) {
      fail("its log cannot be written", e);
    }
  }

  @Override
  public void setMembers(List<RegionMember> wanted) throws IOException {
    leading().setMembers(nodesOf(wanted));
  }

  @Override
  public void transferLeader(int toNode) throws IOException {
    leading().transferTo(toNode);
    if (!server.around.await(() -> leader == toNode, LEADER_SILENCE_MS_MIN)) {
      throw new IOException("DataNode " + toNode + " has not taken over");
    }
  }

  @Override
  public void close() {
    if (server.members.remove(group, this)) {
      server.closedAt.put(group, committed);
      running = false;
      leader = SimLog.NOBODY;
      host.lost();
    }
  }
}
