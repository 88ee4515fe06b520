package io.sluice.common.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.tls.TlsFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.ProtoUtils;

/** Ratis's gRPC services, told of peers by name instead of address; all else is passed on. */
final class NamedRpc implements GrpcServices {
  /** Ratis cancels the requests of an election that has timed out. */
  private static final Set<Status.Code> UNANSWERED =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED);

  private final GrpcServicesImpl wrapped;
  private final RaftServer server;
  private final RaftTransport transport;

  private final Runnable connectWithTls;
  private final Set<RaftPeerId> others = new HashSet<>();
  private boolean secure;

  NamedRpc(
      GrpcServicesImpl wrapped,
      RaftServer server,
      RaftTransport transport,
      Runnable connectWithTls) {
    this.connectWithTls = connectWithTls;
    this.wrapped = wrapped;
    this.server = server;
    this.transport = transport;
    switchToTls();
  }

  GrpcServicesImpl wrapped() {
    return wrapped;
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {
    note(peers);
    wrapped.addRaftPeers(peers.stream().map(this::named).toList());
  }

  private synchronized void note(Collection<RaftPeer> peers) {
    peers.forEach(peer -> others.add(peer.getId()));
    others.remove(server.getId());
  }

  /**
   * Switches to TLS if that has become due.
   *
   * @return the peers whose connections must be replaced
   */
  synchronized Set<RaftPeerId> switchToTls() {
    if (secure || !transport.tls().connectsWithTls()) {
      return Set.of();
    }
    connectWithTls.run();
    secure = true;
    return Set.copyOf(others);
  }

  private RaftPeer named(RaftPeer peer) {
    PeerAddresses addresses = transport.addresses();
    addresses.heard(peer.getId(), HostPort.parse(peer.getAddress()));
    return RaftPeer.newBuilder(peer).setAddress(addresses.target(peer.getId())).build();
  }

  @Override
  public void start() throws IOException {
    wrapped.start();
  }

  @Override
  public void close() throws IOException {
    wrapped.close();
  }

  @Override
  public RpcType getRpcType() {
    return wrapped.getRpcType();
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return wrapped.getInetSocketAddress();
  }

  @Override
  public InetSocketAddress getClientServerAddress() {
    return wrapped.getClientServerAddress();
  }

  @Override
  public InetSocketAddress getAdminServerAddress() {
    return wrapped.getAdminServerAddress();
  }

  @Override
  public void handleException(RaftPeerId serverId, Exception e, boolean reconnect) {
    wrapped.handleException(serverId, e, reconnect);
  }

  @Override
  public void notifyNotLeader(RaftGroupId groupId) {
    wrapped.notifyNotLeader(groupId);
  }

  @Override
  public RaftServerAsynchronousProtocol async() {
    return wrapped.async();
  }

  /**
   * Says why there is no connection, if for its protection: Ratis does not. A node that nobody
   * takes a connection from, or that takes none, always comes to ask for votes.
   */
  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    RaftPeerId peer = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
    RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
    transport.askingForVote(group);
    if (!request.getPreVote()) {
      transport.makeVoteDurable(server, group);
    }
    try {
      RequestVoteReplyProto reply = wrapped.requestVote(request);
      transport.voteAnswered(peer, true);
      return reply;
    } catch (StatusRuntimeException e) {
      Status.Code code = e.getStatus().getCode();
      transport.voteAnswered(peer, !UNANSWERED.contains(code));
      if (forItsProtection(e)) {
        transport.tls().refused("no Raft connection to node " + peer + ": " + TlsFailure.reason(e));
      }
      throw e;
    }
  }

  private static boolean forItsProtection(StatusRuntimeException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException) {
        return true;
      }
    }
    return false;
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    return wrapped.appendEntries(request);
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    return wrapped.installSnapshot(request);
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    transport
        .readBarrier()
        .transferBegins(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
    return wrapped.startLeaderElection(request);
  }
}
