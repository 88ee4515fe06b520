package io.sluice.datanode.replication.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.raft.PeerAddresses;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Who takes part in the groups of this node, who leads them and how far they are, as this node's
 * server knows it. Thread-safe.
 */
public final class GroupMembers {
  private final RaftServer server;
  private final PeerAddresses addresses;
  private final int self;

  /**
   * @param addresses where the members are now; stays the caller's
   */
  GroupMembers(RaftServer server, PeerAddresses addresses) {
    this.server = server;
    this.addresses = addresses;
    this.self = PeerNames.nodeId(server.getId());
  }

  /** Where Ratis is to find the members, at whatever address one was when it was logged. */
  static PeerAddresses addresses(PeerReplicas peers) {
    return PeerAddresses.open(
        peer -> peers.member(PeerNames.nodeId(peer)).map(GroupMembers::raftAt));
  }

  private static HostPort raftAt(RegionMember member) {
    return new HostPort(member.host(), member.raftPort());
  }

  /** A member may be at another address than it was. */
  void heard(RegionMember member) {
    addresses.heard(PeerNames.id(member.nodeId()), raftAt(member));
  }

  /**
   * Whether the group's server knows no members at all: it belongs to nobody and votes for nobody.
   */
  public boolean memberless(UUID id) throws IOException {
    return server.getDivision(RaftGroupId.valueOf(id)).getRaftConf().getCurrentPeers().isEmpty();
  }

  /** Whether this node is the group's only member. */
  public boolean single(UUID id) throws IOException {
    var peers = server.getDivision(RaftGroupId.valueOf(id)).getRaftConf().getCurrentPeers();
    return peers.size() == 1 && peers.iterator().next().getId().equals(server.getId());
  }

  /** Whether this node is one of the group's members. */
  public boolean takesPart(UUID id) {
    return seen(id).members().stream().anyMatch(member -> member.nodeId() == self);
  }

  /**
   * The nodes that take part besides this one, the leader first; empty when the group's server has
   * ended.
   */
  public List<Integer> others(UUID id) {
    int leads = leader(id).orElse(self);
    return seen(id).members().stream()
        .map(RegionMember::nodeId)
        .filter(node -> node != self)
        .sorted(Comparator.comparing(node -> node != leads))
        .toList();
  }

  /**
   * A group as its server here sees it.
   *
   * @param members empty while it waits to be taken in
   */
  public record Seen(boolean running, long term, List<RegionMember> members) {}

  public Seen seen(UUID id) {
    try {
      RaftServer.Division division = server.getDivision(RaftGroupId.valueOf(id));
      return new Seen(
          division.getInfo().isAlive(),
          division.getInfo().getCurrentTerm(),
          division.getRaftConf().getCurrentPeers().stream().map(this::member).toList());
    } catch (IOException e) {
      return new Seen(false, 0, List.of());
    }
  }

  private RegionMember member(RaftPeer peer) {
    RegionMember written = PeerNames.member(peer);
    return addresses
        .of(peer.getId())
        .map(now -> new RegionMember(written.nodeId(), now.host(), now.port()))
        .orElse(written);
  }

  /** Empty while none is known. */
  public OptionalInt leader(UUID id) {
    try {
      RaftPeerId leader = server.getDivision(RaftGroupId.valueOf(id)).getInfo().getLeaderId();
      return leader == null ? OptionalInt.empty() : OptionalInt.of(PeerNames.nodeId(leader));
    } catch (IOException e) {
      return OptionalInt.empty();
    }
  }

  /**
   * What every other member has committed, as far as is known here; Long.MAX_VALUE without others.
   */
  public long slowestCommit(UUID id) throws IOException {
    RaftServer.Division division = server.getDivision(RaftGroupId.valueOf(id));
    long others = division.getRaftConf().getCurrentPeers().size() - 1;
    long slowest = Long.MAX_VALUE;
    for (CommitInfoProto info : division.getCommitInfos()) {
      RaftPeerId peer = RaftPeerId.valueOf(info.getServer().getId());
      if (!peer.equals(server.getId()) && division.getRaftConf().getPeer(peer) != null) {
        slowest = Math.min(slowest, info.getCommitIndex());
        others--;
      }
    }
    return others > 0 ? 0 : slowest;
  }
}
