package io.sluice.common.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.NodeTls;
import io.sluice.common.raft.core.RaftStatus;
import io.sluice.common.raft.log.VoteAndMembers;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one Raft server to its peers. It adds what Ratis 3.3 lacks: peers are found by
 * name, a silent connection is replaced, and votes and acknowledgements are durable before they
 * leave the node. Thread-safe.
 */
public final class RaftTransport implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftTransport.class);

  /**
   * Ratis offers neither keep-alive nor a limit for the back-off of gRPC and TCP, which reach two
   * minutes. Its streams leave a replaced connection after three seconds, so this must be longer.
   */
  private static final long SILENT_MS_MAX = 5_000;

  private final PeerAddresses addresses;
  private final NodeTls tls;
  private final VoteStore votes;
  private final ReadBarrier readBarrier = new ReadBarrier();
  private final Map<RaftGroupId, AtomicLong> voteRequests = new ConcurrentHashMap<>();

  /** Since when each peer has left requests for its vote unanswered. */
  private final Map<RaftPeerId, Long> unansweredSinceMs = new ConcurrentHashMap<>();

  private final Map<RaftPeerId, Long> replacedAtMs = new ConcurrentHashMap<>();

  /** Makes a vote durable. Tests let it fail. */
  @FunctionalInterface
  interface VoteStore {
    void keep(VoteAndMembers files) throws IOException;
  }

  /**
   * Creates the transport.
   *
   * @param known the address that the cluster has recorded for a peer; must not block
   */
  public RaftTransport(Function<RaftPeerId, Optional<HostPort>> known, NodeTls tls) {
    this(known, tls, VoteAndMembers::keepVote);
  }

  RaftTransport(Function<RaftPeerId, Optional<HostPort>> known, NodeTls tls, VoteStore votes) {
    this.addresses = PeerAddresses.open(known);
    this.tls = tls;
    this.votes = votes;
  }

  public PeerAddresses addresses() {
    return addresses;
  }

  public ReadBarrier readBarrier() {
    return readBarrier;
  }

  NodeTls tls() {
    return tls;
  }

  /** Describes this server's member of a group. */
  public RaftStatus status(RaftServer server, RaftGroupId group) {
    try {
      RaftServer.Division division = server.getDivision(group);
      DivisionInfo info = division.getInfo();
      if (!info.isAlive()) {
        return RaftStatus.CLOSED;
      }
      RaftLog log = division.getRaftLog();
      RaftStatus.Role following =
          info.isFollower() && hearsLeader(division)
              ? RaftStatus.Role.FOLLOWER
              : RaftStatus.Role.LEADERLESS;
      return new RaftStatus(
          true,
          votes(division.getRaftConf(), server.getId()),
          info.isLeader() ? RaftStatus.Role.LEADER : following,
          info.getCurrentTerm(),
          log.getNextIndex() - 1,
          log.getFlushIndex(),
          log.getLastCommittedIndex(),
          info.getLastAppliedIndex(),
          voteRequests(group).get());
    } catch (IOException | IllegalStateException e) {
      return RaftStatus.CLOSED;
    }
  }

  /**
   * While an append is unfinished, Ratis holds no election, and keeps the name of a dead leader.
   */
  private static boolean hearsLeader(RaftServer.Division division) {
    DivisionInfo info = division.getInfo();
    return info.getLeaderId() != null
        && info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
            <= division.properties().maxRpcTimeoutMs();
  }

  /** Ratis starts a member that is being added without an election timer. */
  private static boolean votes(RaftConfiguration members, RaftPeerId self) {
    Collection<RaftPeer> former = members.getPreviousPeers();
    return members.getCurrentPeers().stream().anyMatch(peer -> peer.getId().equals(self))
        && (former.isEmpty() || former.stream().anyMatch(peer -> peer.getId().equals(self)));
  }

  private AtomicLong voteRequests(RaftGroupId group) {
    return voteRequests.computeIfAbsent(group, first -> new AtomicLong());
  }

  /** Ratis renames {@code raft-meta} into place, but does not sync the directory. */
  void makeVoteDurable(RaftServer server, RaftGroupId group) throws IOException {
    RaftStorage storage = server.getDivision(group).getRaftStorage();
    // A candidate asks all peers at once.
    synchronized (storage) {
      votes.keep(new VoteAndMembers(storage.getStorageDir().getRoot().toPath()));
    }
  }

  void askingForVote(RaftGroupId group) {
    voteRequests(group).incrementAndGet();
  }

  void voteAnswered(RaftPeerId peer, boolean answered) {
    if (answered) {
      unansweredSinceMs.remove(peer);
    } else {
      unansweredSinceMs.putIfAbsent(peer, MonotonicClock.SYSTEM.nowMs());
    }
  }

  /**
   * Replaces the connections to peers that do not answer, and plain ones once the cluster has a
   * secret. Call it regularly; it does not block.
   */
  public void replaceSilentConnections(RaftServer server, long nowMs) {
    ((NamedRpc) server.getServerRpc()).switchToTls().forEach(peer -> reconnect(server, peer));
    Map<RaftPeerId, Long> silenceMs = followerSilenceMs(server);
    unansweredSinceMs.forEach(
        (peer, sinceMs) -> {
          if (nowMs - sinceMs >= SILENT_MS_MAX) {
            unansweredSinceMs.remove(peer);
            silenceMs.putIfAbsent(peer, nowMs - sinceMs);
          }
        });
    silenceMs.forEach(
        (peer, ms) -> {
          if (ms >= SILENT_MS_MAX
              && nowMs - replacedAtMs.getOrDefault(peer, nowMs - ms) >= SILENT_MS_MAX) {
            replacedAtMs.put(peer, nowMs);
            reconnect(server, peer);
          }
        });
  }

  private static void reconnect(RaftServer server, RaftPeerId peer) {
    LOG.debug("Connecting to {} again", peer);
    // Ratis waits for seconds until the old connection has closed.
    Lane.serial("raft-reconnect")
        .execute(
            () -> server.getServerRpc().handleException(peer, new IOException("no answer"), true));
  }

  /** Returns for each follower the time since its last answer in any group. */
  private static Map<RaftPeerId, Long> followerSilenceMs(RaftServer server) {
    Map<RaftPeerId, Long> silenceMs = new HashMap<>();
    for (RaftGroupId group : server.getGroupIds()) {
      try {
        DivisionInfo info = server.getDivision(group).getInfo();
        if (info.isLeader()) {
          for (ServerRpcProto follower :
              info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
            silenceMs.merge(
                RaftPeerId.valueOf(follower.getId().getId()),
                follower.getLastRpcElapsedTimeMs(),
                Math::min);
          }
        }
      } catch (IOException | IllegalStateException e) {
        LOG.debug("Group {} is being opened or closed", group, e);
      }
    }
    return silenceMs;
  }

  @Override
  public void close() {
    addresses.close();
  }
}
