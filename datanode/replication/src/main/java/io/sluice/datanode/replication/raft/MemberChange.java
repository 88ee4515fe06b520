package io.sluice.datanode.replication.raft;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;

/**
 * Changes who takes part in a region, from its leader: first the new members one by one, each
 * having caught up, then the others leave one by one. A leader that is to leave hands over first;
 * the new leader goes on when it is asked the same.
 */
public final class MemberChange {
  private final RaftGroup raft;
  private final UUID id;
  private final int self;
  private final PeerReplicas peers;

  public MemberChange(UUID id, RaftGroup raft, int self, PeerReplicas peers) {
    this.peers = peers;
    this.id = id;
    this.raft = raft;
    this.self = self;
  }

  /**
   * Returns once exactly these take part, new ones having caught up; at once when they do already.
   *
   * @throws StatusException REGION_NOT_HERE when this node does not lead, or leads no more
   */
  public void to(List<RegionMember> wanted) throws StatusException {
    if (wanted.isEmpty()) {
      throw new StatusException(StatusCode.ILLEGAL_PARAMETER, "a region needs a member");
    }
    try {
      for (RegionMember member : wanted) {
        add(member);
      }
      for (RegionMember member : raft.members()) {
        if (member.nodeId() != self && !contains(wanted, member.nodeId())) {
          remove(member.nodeId());
        }
      }
      if (!contains(wanted, self)) {
        int heir = wanted.stream().map(RegionMember::nodeId).min(Comparator.naturalOrder()).get();
        raft.transferLeader(heir);
        throw new StatusException(
            StatusCode.REGION_NOT_HERE,
            "region " + id + " is led by DataNode " + heir + " now, which goes on with the change");
      }
      // Raft lists the new members before it has committed them, and fails this call until then.
      raft.setMembers(wanted);
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  private void add(RegionMember member) throws IOException {
    List<RegionMember> members = new ArrayList<>(raft.members());
    if (!contains(members, member.nodeId())) {
      members.add(member);
      raft.setMembers(members);
    }
  }

  /** Raft would begin a removal that it cannot commit, and then elect nobody. */
  private void remove(int nodeId) throws IOException, StatusException {
    List<RegionMember> members = new ArrayList<>(raft.members());
    members.removeIf(member -> member.nodeId() == nodeId);
    List<Integer> absent =
        members.stream().map(RegionMember::nodeId).filter(this::isAbsent).toList();
    if (2 * absent.size() >= members.size()) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "Cannot remove the replica of log %s on DataNode %d yet, because the replicas on DataNodes %s do not run and the others would have no majority."
              .formatted(id, nodeId, absent));
    }
    raft.setMembers(members);
  }

  private boolean isAbsent(int node) {
    try {
      return node != self && peers.unservedRegions(id, node) == LocalRegions.NO_REPLICA;
    } catch (IOException e) {
      return true;
    }
  }

  private static boolean contains(List<RegionMember> members, int nodeId) {
    return members.stream().anyMatch(member -> member.nodeId() == nodeId);
  }

  /** Returns once that member leads. */
  public void lead(int toNode) throws StatusException {
    if (contains(raft.members(), toNode) && isAbsent(toNode)) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          "DataNode "
              + toNode
              + " cannot lead log "
              + id
              + ", because it is stopping, does not respond or has not caught up");
    }
    try {
      raft.transferLeader(toNode);
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  private StatusException refusal(IOException e) {
    boolean elsewhere =
        e instanceof NotLeaderException
            || e instanceof LeaderNotReadyException
            || e instanceof LeaderSteppingDownException
            || e instanceof ServerNotReadyException;
    return elsewhere
        ? new StatusException(
            StatusCode.REGION_NOT_HERE, "region " + id + " is not led by this node now", e)
        : new StatusException(StatusCode.INTERNAL_ERROR, "region " + id + ": " + e, e);
  }
}
