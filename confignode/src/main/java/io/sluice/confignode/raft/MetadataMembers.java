package io.sluice.confignode.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.raft.LeadershipTransfer;
import io.sluice.common.raft.StalledJoin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members of the metadata's Raft group as this one knows them: who votes, who leads, and how
 * the leader changes both. Thread-safe.
 */
public final class MetadataMembers {
  private static final Logger LOG = LoggerFactory.getLogger(MetadataMembers.class);
  private static final String PEER_PREFIX = "confignode-";

  private final Supplier<RaftServer> server;
  private final RaftGroupId groupId;
  private final RaftPeerId self;
  private final MetadataProposals proposals;
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();

  /** {@code server}: the one that runs now; another after a failure. */
  MetadataMembers(
      Supplier<RaftServer> server,
      RaftGroupId groupId,
      RaftPeerId self,
      MetadataProposals proposals) {
    this.proposals = proposals;
    this.server = server;
    this.groupId = groupId;
    this.self = self;
  }

  private RaftServer.Division division() throws IOException {
    return server.get().getDivision(groupId);
  }

  /** Node id of the leader as last heard of. */
  public OptionalInt leaderNodeId() {
    try {
      RaftPeerId leader = division().getInfo().getLeaderId();
      return leader == null ? OptionalInt.empty() : OptionalInt.of(nodeId(leader));
    } catch (IOException e) {
      LOG.debug("no leader is known", e);
      return OptionalInt.empty();
    }
  }

  /** Node ids and Raft addresses of the voting members. */
  public Map<Integer, HostPort> voting() throws IOException {
    Map<Integer, HostPort> voting = new HashMap<>();
    for (RaftPeer peer : currentPeers()) {
      int colon = peer.getAddress().lastIndexOf(':');
      voting.put(
          nodeId(peer.getId()),
          new HostPort(
              peer.getAddress().substring(0, colon),
              Integer.parseInt(peer.getAddress().substring(colon + 1))));
    }
    return voting;
  }

  /** On the leader: milliseconds since each follower was last heard of, by node id. */
  public Map<Integer, Long> followerSilenceMs() throws IOException {
    Map<Integer, Long> silence = new HashMap<>();
    var role = division().getInfo().getRoleInfoProto();
    for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
      silence.put(
          nodeId(RaftPeerId.valueOf(follower.getId().getId())), follower.getLastRpcElapsedTimeMs());
    }
    return silence;
  }

  /**
   * Makes exactly these the voting members, at these addresses; returns once new ones have caught
   * up and the change is committed. Only the leader can.
   *
   * @throws IOException when it did not happen (yet): to be tried again
   */
  public void change(Map<Integer, HostPort> wanted, long timeoutMs)
      throws IOException, InterruptedException {
    Map<Integer, HostPort> present = voting();
    if (present.equals(wanted)) {
      return;
    }
    int priority = currentPeers().stream().mapToInt(RaftPeer::getPriority).max().orElse(0);
    if (present.keySet().equals(wanted.keySet())) {
      // Ratis takes a change of addresses alone for none: another priority, the same for all, is
      // one, and the addresses go with it.
      priority = 1 - Math.min(priority, 1);
    }
    List<RaftPeer> peers = new ArrayList<>();
    for (Map.Entry<Integer, HostPort> each : wanted.entrySet()) {
      peers.add(
          RaftPeer.newBuilder()
              .setId(peerId(each.getKey()))
              .setAddress(each.getValue().host() + ":" + each.getValue().port())
              .setPriority(priority)
              .build());
    }
    var request =
        new SetConfigurationRequest(clientId, self, groupId, callIds.incrementAndGet(), peers);
    try {
      await(
          server.get().setConfigurationAsync(request),
          timeoutMs,
          "the ConfigNodes that vote did not become " + wanted);
    } catch (IOException e) {
      if (StalledJoin.isPossible(e)) {
        proposals.appendNothing();
      }
      throw e;
    }
  }

  /**
   * Has another member lead; returns once it does. Only the leader can.
   *
   * @throws IOException when it did not happen
   */
  public void transferLeadership(int toNode) throws IOException {
    RaftClientReply reply = LeadershipTransfer.run(division(), peerId(toNode));
    if (!reply.isSuccess()) {
      throw new IOException(
          "ConfigNode " + toNode + " did not become the leader", reply.getException());
    }
  }

  private static void await(
      CompletableFuture<RaftClientReply> asked, long timeoutMs, String otherwise)
      throws IOException, InterruptedException {
    RaftClientReply reply;
    try {
      reply = asked.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(otherwise, e);
    }
    if (!reply.isSuccess()) {
      throw new IOException(otherwise, reply.getException());
    }
  }

  /**
   * Whether this member's vote counts, and no change of members is under way as far as it knows.
   * Until then the loss of one of the others may leave no majority.
   */
  public boolean votes() {
    try {
      RaftConfiguration now = division().getRaftConf();
      return now.getPreviousPeers().isEmpty()
          && now.getCurrentPeers().stream().anyMatch(peer -> peer.getId().equals(self));
    } catch (IOException e) {
      LOG.debug("the metadata group is not there yet", e);
      return false;
    }
  }

  /** Whether there are other members, as far as this one has heard. */
  boolean others() throws IOException {
    return currentPeers().size() > 1;
  }

  private Collection<RaftPeer> currentPeers() throws IOException {
    return division().getRaftConf().getAllPeers(RaftPeerRole.FOLLOWER);
  }

  static RaftPeerId peerId(int nodeId) {
    return RaftPeerId.valueOf(PEER_PREFIX + nodeId);
  }

  static int nodeId(RaftPeerId peer) {
    return Integer.parseInt(peer.toString().substring(PEER_PREFIX.length()));
  }
}
