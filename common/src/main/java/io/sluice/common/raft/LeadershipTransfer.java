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
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;

/**
 * Transfers the leadership of a Raft group without blocking its writes for long.
 *
 * <p>Ratis rejects writes from the start of a transfer until the follower leads or the transfer
 * times out. So the leader first waits, while it still accepts writes, until the follower responds
 * and has caught up. The transfer itself is limited to one election timeout.
 */
public final class LeadershipTransfer {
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
