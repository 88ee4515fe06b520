package io.sluice.common.raft;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;

/**
 * Confirms that a member still leads its group in one term. Thread-safe.
 *
 * <p>A follower gives no vote for an election timeout after it has heard its leader. A confirmation
 * therefore needs a quorum's replies to requests that were sent at most a fraction of that time
 * ago, the lease. The check of Ratis 3.3 accepts any earlier reply at the same log index.
 */
final class LeaderTerm {
  /** A short lease also ends before a follower that has just replied can restart and vote. */
  private static final int LEASES_PER_ELECTION_TIMEOUT = 5;

  private record Waiter(Timestamp since, CompletableFuture<Void> confirmed) {}

  private final RaftServer.Division leader;
  private final LeaderState state;
  private final Map<RaftPeerId, LogAppender> appenders = new ConcurrentHashMap<>();

  /** The oldest comes first. */
  private final Deque<Waiter> waiters = new ArrayDeque<>();

  private volatile long leaseMs;

  LeaderTerm(RaftServer.Division leader, LeaderState state) {
    this.leader = leader;
    this.state = state;
    this.leaseMs = leader.properties().minRpcTimeoutMs() / LEASES_PER_ELECTION_TIMEOUT;
  }

  boolean isOf(LeaderState other) {
    return state.equals(other);
  }

  void add(LogAppender appender) {
    appenders.put(appender.getFollowerId(), appender);
  }

  /** Ratis stops all appenders at the end of a term, which fails the waiting confirmations. */
  void remove(LogAppender appender) {
    appenders.remove(appender.getFollowerId(), appender);
    completeWaiters();
  }

  boolean isClosed() {
    return !leader.getInfo().isAlive();
  }

  /** Followers vote at once for one that was asked to take over, however late it begins. */
  void giveUpLease() {
    leaseMs = 0;
  }

  /** Concurrent calls share their heartbeats. */
  CompletableFuture<Void> confirm() {
    Timestamp since = Timestamp.currentTime().addTimeMs(-leaseMs);
    if (!appenders.isEmpty() && hasQuorumSince(since)) {
      return CompletableFuture.completedFuture(null);
    }
    var confirmed = new CompletableFuture<Void>();
    synchronized (waiters) {
      waiters.add(new Waiter(since, confirmed));
    }
    appenders.values().forEach(LogAppender::triggerHeartbeat);
    completeWaiters();
    return confirmed;
  }

  /** Call it after each reply of a follower. */
  void completeWaiters() {
    List<Waiter> done = new ArrayList<>();
    boolean ended;
    synchronized (waiters) {
      ended = appenders.isEmpty();
      while (!waiters.isEmpty() && (ended || hasQuorumSince(waiters.element().since()))) {
        done.add(waiters.remove());
      }
    }
    for (Waiter waiter : done) {
      if (ended) {
        waiter.confirmed().completeExceptionally(notLeading(leader));
      } else {
        waiter.confirmed().complete(null);
      }
    }
  }

  static IOException notLeading(RaftServer.Division member) {
    return new IOException(member.getMemberId() + " is not the leader");
  }

  private boolean hasQuorumSince(Timestamp since) {
    RaftConfiguration members = leader.getRaftConf();
    Collection<RaftPeer> former = members.getPreviousPeers();
    return hasMajority(members.getCurrentPeers(), since)
        && (former.isEmpty() || hasMajority(former, since));
  }

  private boolean hasMajority(Collection<RaftPeer> peers, Timestamp since) {
    return peers.stream().filter(peer -> follows(peer.getId(), since)).count() > peers.size() / 2;
  }

  private boolean follows(RaftPeerId peer, Timestamp since) {
    LogAppender appender = appenders.get(peer);
    return appender == null
        ? peer.equals(leader.getId())
        : appender.getFollower().getLastRespondedAppendEntriesSendTime().compareTo(since) > 0;
  }
}
