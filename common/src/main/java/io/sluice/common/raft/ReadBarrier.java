package io.sluice.common.raft;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.LeaderState;

/** Lets the leaders of one Raft server read only what is current. Thread-safe. */
public final class ReadBarrier {
  private final ClientId client = ClientId.randomId();
  private final Map<RaftGroupId, LeaderTerm> terms = new ConcurrentHashMap<>();

  /** Ratis waits until the committed entries are applied, and {@link LeaderTerm} asks a quorum. */
  static void configure(RaftProperties properties) {
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    RaftServerConfigKeys.Read.setLeaderHeartbeatCheckEnabled(properties, false);
  }

  /**
   * Completes normally when a member has applied every entry that any leader had committed before
   * this call. It fails if the member does not lead.
   */
  public CompletableFuture<Void> await(RaftServer.Division member) {
    // In this order, so that the applied entries are not those of an earlier term.
    CompletableFuture<Void> confirmed = confirm(member);
    return confirmed.isCompletedExceptionally()
        ? confirmed
        : confirmed.thenAcceptBoth(applied(member), (first, second) -> {});
  }

  private CompletableFuture<Void> confirm(RaftServer.Division member) {
    RaftConfiguration members = member.getRaftConf();
    if (members.getCurrentPeers().size() == 1
        && members.getPreviousPeers().isEmpty()
        && member.getInfo().isLeader()) {
      return CompletableFuture.completedFuture(null);
    }
    LeaderTerm term = terms.get(member.getMemberId().getGroupId());
    return term == null
        ? CompletableFuture.failedFuture(LeaderTerm.notLeading(member))
        : term.confirm();
  }

  private CompletableFuture<Void> applied(RaftServer.Division member) {
    RaftClientRequest read =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(member.getId())
            .setGroupId(member.getMemberId().getGroupId())
            .setMessage(Message.EMPTY)
            .setType(RaftClientRequest.readRequestType())
            .build();
    try {
      return ((RaftClientAsynchronousProtocol) member)
          .submitClientRequestAsync(read)
          .thenCompose(
              reply ->
                  reply.isSuccess()
                      ? CompletableFuture.completedFuture(null)
                      : CompletableFuture.failedFuture(new IOException("Raft answered " + reply)));
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Call it before a leader asks a follower to start an election. */
  void transferBegins(RaftGroupId group) {
    Optional.ofNullable(terms.get(group)).ifPresent(LeaderTerm::giveUpLease);
  }

  /** Returns the term of a leader's state, which replaces the earlier term of its group. */
  LeaderTerm termOf(RaftServer.Division leader, LeaderState state) {
    terms.values().removeIf(LeaderTerm::isClosed);
    return terms.compute(
        leader.getMemberId().getGroupId(),
        (group, term) -> term != null && term.isOf(state) ? term : new LeaderTerm(leader, state));
  }
}
