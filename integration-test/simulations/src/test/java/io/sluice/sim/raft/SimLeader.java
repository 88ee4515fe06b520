package io.sluice.sim.raft;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;

/** One term of a {@link SimMember} as the leader. */
final class SimLeader {
  private static final long HEARTBEAT_MS = 400;
  private static final long CHANGE_MS_MAX = 6_000;
  private static final int BATCH_ENTRIES_MAX = 16;

  private final SimMember member;
  private final SimLog log;
  private final int self;
  private final long firstIndex;
  private final Map<Integer, Follower> followers = new TreeMap<>();
  private final Map<Long, Proposal> proposals = new TreeMap<>();
  private boolean ready;
  private boolean changing;
  private int heir = SimLog.NOBODY;

  private record Proposal(Message message, CompletableFuture<Message> answer) {}

  private final class Follower {
    final int node;
    long nextIndex = log.nextIndex();
    long matchIndex = -1;
    long committed;
    long answeredAtMs = member.world.nowMs();
    boolean asked;

    Follower(int node) {
      this.node = node;
    }
  }

  SimLeader(SimMember member) {
    this.member = member;
    this.log = member.log;
    this.self = member.server.id;
    this.firstIndex = log.nextIndex();
  }

  void begin() {
    appendMembers(member.membership());
    heartbeat();
  }

  void end() {
    List.copyOf(proposals.values())
        .forEach(one -> one.answer().completeExceptionally(new IOException("not the leader")));
  }

  private void heartbeat() {
    if (!member.isLedBy(this)) {
      return;
    }
    long nowMs = member.world.nowMs();
    if (majority(follower -> follower.answeredAtMs, nowMs)
        < nowMs - SimMember.ELECTION_TIMEOUT_MS) {
      member.stepDown();
    } else {
      followers.values().forEach(this::send);
      member.after(HEARTBEAT_MS, this::heartbeat);
    }
  }

  private long majority(ToLongFunction<Follower> value, long own) {
    return member
        .membership()
        .majority(node -> node == self ? own : value.applyAsLong(followers.get(node)));
  }

  // ---------------------------------------------------------------- appending

  CompletableFuture<Message> submit(Message message) throws IOException {
    if (!ready || heir != SimLog.NOBODY || member.server.around.rejects()) {
      throw new IOException("the leader takes no entry now");
    }
    Proposal proposal = new Proposal(message, new CompletableFuture<>());
    proposals.put(log.nextIndex(), proposal);
    append(
        LogEntryProto.newBuilder()
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(message.getContent())));
    return proposal.answer();
  }

  private void appendMembers(Membership members) {
    member.trace("appends " + members);
    follow(members.all());
    append(members.entry());
  }

  private void follow(Set<Integer> members) {
    members.stream()
        .filter(node -> node != self)
        .forEach(node -> followers.computeIfAbsent(node, Follower::new));
  }

  private void append(LogEntryProto.Builder entry) {
    try {
      log.append(List.of(entry.setTerm(log.term).setIndex(log.nextIndex()).build()));
    } catch (IOException e) {
      member.fail("its log cannot be written", e);
      return;
    }
    followers.values().stream().filter(follower -> !follower.asked).forEach(this::send);
    advance();
  }

  private void send(Follower follower) {
    long term = log.term;
    Optional<TermIndex> previous =
        follower.nextIndex == 0
            ? Optional.of(TermIndex.valueOf(0, -1))
            : member.position(follower.nextIndex - 1);
    Function<SimMember, Optional<SimMember.Reply>> request;
    if (follower.nextIndex < log.startIndex() || previous.isEmpty()) {
      TermIndex first = member.position(log.startIndex()).orElseThrow();
      Optional<LogEntryProto> membership = log.stored();
      request = other -> other.leaderHasPurged(self, term, first, membership);
    } else {
      List<LogEntryProto> entries = log.from(follower.nextIndex, BATCH_ENTRIES_MAX);
      long committed = member.committed;
      request = other -> other.append(self, term, previous.get(), entries, committed);
    }
    follower.asked = true;
    member.server.call(follower.node, member.group, request, reply -> answered(follower, reply));
  }

  private void answered(Follower follower, SimMember.Reply reply) {
    if (!member.isLedBy(this) || !member.learn(reply.term()) || !member.isLedBy(this)) {
      return;
    }
    boolean moves = reply.nextIndex() != follower.nextIndex;
    follower.asked = false;
    follower.answeredAtMs = member.world.nowMs();
    follower.committed = reply.committed();
    follower.nextIndex = reply.nextIndex();
    follower.matchIndex =
        reply.matches()
            ? Math.max(follower.matchIndex, reply.nextIndex() - 1)
            : Math.min(follower.matchIndex, reply.nextIndex() - 1);
    advance();
    if (moves
        && follower.nextIndex < log.nextIndex()
        && follower.equals(followers.get(follower.node))) {
      send(follower);
    }
  }

  private void advance() {
    long index = majority(follower -> follower.matchIndex, log.nextIndex() - 1);
    if (index >= firstIndex) {
      member.commit(index);
    }
  }

  /** Returns the message of an entry if this leader has appended it, or null. */
  Message proposed(long index) {
    return proposals.containsKey(index) ? proposals.get(index).message() : null;
  }

  void applied(long index, Message answer) {
    if (index == firstIndex) {
      ready = true;
      member.host.ready();
    }
    if (index == log.membershipIndex() && !member.membership().isStable()) {
      appendMembers(new Membership(member.voters(), Set.of()));
    } else if (index == log.membershipIndex()) {
      followers.keySet().retainAll(member.voters());
    }
    Optional.ofNullable(proposals.remove(index)).ifPresent(one -> one.answer().complete(answer));
  }

  long slowestCommit() {
    return member.voters().stream()
        .filter(node -> node != self)
        .mapToLong(node -> followers.get(node).committed)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  // ---------------------------------------------------------------- members

  void setMembers(Set<Integer> wanted) throws IOException {
    if (!ready || changing || !member.hasSettledMembers()) {
      throw new IOException("a change of members is in progress");
    }
    if (wanted.equals(member.voters())) {
      return;
    }
    changing = true;
    try {
      long committed = member.committed;
      follow(wanted);
      await(
          () ->
              wanted.stream()
                  .allMatch(
                      node ->
                          member.voters().contains(node)
                              || followers.get(node).matchIndex >= committed));
      appendMembers(new Membership(wanted, member.voters()));
      await(member::hasSettledMembers);
    } finally {
      changing = false;
      followers.keySet().retainAll(member.membership().all());
    }
  }

  private void await(BooleanSupplier done) throws IOException {
    if (!member.server.around.await(
            () -> !member.isLedBy(this) || done.getAsBoolean(), CHANGE_MS_MAX)
        || !member.isLedBy(this)) {
      throw new IOException("the change of members has not finished");
    }
  }

  /** Rejects entries for a while, and asks a follower that has caught up to hold an election. */
  void transferTo(int node) throws IOException {
    if (heir != SimLog.NOBODY || !member.voters().contains(node) || node == self) {
      throw new IOException("DataNode " + node + " cannot take over now");
    }
    heir = node;
    Follower follower = followers.get(node);
    long term = log.term;
    member.after(
        60,
        () -> {
          if (member.isLedBy(this) && follower.matchIndex == log.nextIndex() - 1) {
            member.server.<Void>call(
                node,
                member.group,
                other -> {
                  if (other.log.term == term) {
                    other.takeOver();
                  }
                  return Optional.empty();
                },
                nothing -> {});
          }
        });
    member.after(SimMember.LEADER_SILENCE_MS_MIN / 2, () -> heir = SimLog.NOBODY);
  }
}
