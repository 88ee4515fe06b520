package io.sluice.common.raft;

import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership of a Raft group without blocking its writes for long.
 *
 * <p>Ratis rejects writes from the start of a transfer until the follower leads or the transfer
 * times out. So the leader first waits, while it still accepts writes, until the follower responds
 * and has caught up. The transfer itself is limited to one election timeout.
 */
public final class LeadershipTransfer {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

  private static final long CATCH_UP_MS_MAX = 3_000;
  private static final long POLL_MS = 20;

  private LeadershipTransfer() {}

  /**
   * Transfers the leadership of this server's group to {@code follower}.
   *
   * @return the reply of Ratis, which is a success if the follower leads
   * @throws IOException if the follower does not respond or has not caught up; no write was
   *     rejected then
   */
  public static RaftClientReply run(RaftServer.Division group, RaftPeerId follower)
      throws IOException {
    if (!group.getId().equals(follower)) {
      awaitCaughtUp(group, follower);
    }
    return request(group, follower);
  }

  /**
   * If a transfer fails at its very start, Ratis 3.3 keeps it pending and rejects all writes until
   * the next election (RATIS-2834). The leader then steps down to cause one.
   */
  static RaftClientReply request(RaftServer.Division group, RaftPeerId follower)
      throws IOException {
    RaftClientReply reply = null;
    try {
      reply = transfer(group, follower);
      return reply;
    } catch (RuntimeException e) {
      // Ratis throws this if the follower has no appender at that moment.
      throw new IOException("leadership was not transferred to " + follower + ": " + e, e);
    } finally {
      if ((reply == null || !reply.isSuccess()) && isPending(group)) {
        LOG.warn("{} steps down, because a failed transfer blocks its writes", group.getMemberId());
        transfer(group, null);
      }
    }
  }

  /** Without a follower, the leader only steps down. */
  private static RaftClientReply transfer(RaftServer.Division group, RaftPeerId follower)
      throws IOException {
    return group
        .getRaftServer()
        .transferLeadership(
            new TransferLeadershipRequest(
                ClientId.randomId(),
                group.getId(),
                group.getMemberId().getGroupId(),
                0,
                follower,
                group.properties().maxRpcTimeoutMs()));
  }

  /** Ratis reveals a pending transfer only to a write, so this sends one that cannot succeed. */
  private static boolean isPending(RaftServer.Division group) {
    var ifThereAreNoMembers =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(List.of())
            .setServersInNewConf(List.of(group.getPeer()))
            .build();
    try {
      RaftClientReply reply =
          group
              .getRaftServer()
              .setConfiguration(
                  new SetConfigurationRequest(
                      ClientId.randomId(),
                      group.getId(),
                      group.getMemberId().getGroupId(),
                      0,
                      ifThereAreNoMembers));
      return reply.getException() instanceof LeaderSteppingDownException;
    } catch (IOException e) {
      return e instanceof LeaderSteppingDownException;
    }
  }

  /** Also returns if this server is not the leader, which Ratis then reports. */
  private static void awaitCaughtUp(RaftServer.Division group, RaftPeerId follower)
      throws IOException {
    Backoff backoff = Backoff.within(MonotonicClock.SYSTEM, CATCH_UP_MS_MAX, POLL_MS);
    long committed = group.getRaftLog().getLastCommittedIndex();
    while (group.getInfo().isLeader() && !hasReached(group, follower, committed)) {
      if (backoff.expired()) {
        throw new IOException(
            "leadership was not transferred because "
                + follower
                + " does not respond or has not caught up");
      }
      backoff.pause(
          e -> new InterruptedIOException("interrupted while " + follower + " was catching up"));
    }
  }

  private static boolean hasReached(RaftServer.Division group, RaftPeerId follower, long index) {
    // Ratis lists the followers in the same order in both.
    List<ServerRpcProto> followers =
        group.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    long[] matched = group.getInfo().getFollowerMatchIndices();
    if (matched == null || matched.length != followers.size()) {
      return false;
    }
    for (int i = 0; i < matched.length; i++) {
      ServerRpcProto one = followers.get(i);
      if (follower.equals(RaftPeerId.valueOf(one.getId().getId()))) {
        return matched[i] >= index
            && one.getLastRpcElapsedTimeMs() < group.properties().minRpcTimeoutMs();
      }
    }
    return false;
  }
}
