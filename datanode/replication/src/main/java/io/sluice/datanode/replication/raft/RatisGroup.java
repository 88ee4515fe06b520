package io.sluice.datanode.replication.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.raft.GroupClosing;
import io.sluice.common.raft.LeadershipTransfer;
import io.sluice.common.raft.core.RaftStatus;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.image.WritePart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member of a Raft group in Ratis. */
final class RatisGroup implements RaftGroup {
  private static final Logger LOG = LoggerFactory.getLogger(RatisGroup.class);
  private static final long STEP_DOWN_MS_MAX = 5_000;

  private final UUID id;
  private final Path folder;
  private final RaftGroupId groupId;
  private final RaftGroupServer node;
  private final RaftServer server;
  private final GroupClosing closing;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /** False before the start and after the end, when the id may belong to another instance. */
  private volatile boolean current;

  /** Whether its next instance needs a large buffer for an entry that it could not write. */
  private volatile boolean needsLargeBuffer;

  /** The members of the changes that Ratis has not answered yet. */
  private final List<List<RaftPeer>> requested = new CopyOnWriteArrayList<>();

  RatisGroup(UUID id, Path folder, RaftGroupServer node) {
    this.folder = folder;
    this.id = id;
    this.groupId = RaftGroupId.valueOf(id);
    this.node = node;
    this.server = node.server;
    this.closing = new GroupClosing(server, groupId, this::leave);
  }

  @Override
  public void start(Host host, List<RegionMember> initialMembers, boolean create)
      throws IOException {
    if (initialMembers.size() != 1) {
      RatisSettings.electAmongOthers(node.settings);
    }

    if (LogBuffers.needsLarge(folder)) {
      node.largeEntries.add(id);
    }
    boolean large = node.largeEntries.contains(id);
    var machine =
        new LogStateMachine(
            host,
            initialMembers.size() == 2,
            () -> node.settings.opening(large),
            () -> {
              needsLargeBuffer = true;
              node.largeEntries.add(id);
            });
    node.starting.put(id, machine);
    var group =
        org.apache.ratis.protocol.RaftGroup.valueOf(
            groupId, initialMembers.stream().map(PeerNames::peer).toList());
    current = true;
    try {
      check(
          node.add(
              GroupManagementRequest.newAdd(client, server.getId(), nextCall(), group, create),
              folder));
    } catch (IOException | RuntimeException e) {
      // Ratis forgets such a member without closing it, and its directory would stay locked.
      machine.member().ifPresent(RaftServer.Division::close);
      throw new IOException(
          "its log in " + folder + " cannot be opened: " + RaftGroupServer.rootText(e), e);
    } finally {
      node.starting.remove(id);
    }
  }

  private RaftServer.Division division() throws IOException {
    if (!current) {
      throw new ServerNotReadyException("the log " + id + " is closed");
    }
    return server.getDivision(groupId);
  }

  @Override
  public RaftStatus status() {
    return current ? node.transport.status(server, groupId) : RaftStatus.CLOSED;
  }

  @Override
  public List<RegionMember> members() {
    try {
      return division().getRaftConf().getCurrentPeers().stream().map(this::member).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  @Override
  public List<Integer> formerMembers() {
    try {
      return division().getRaftConf().getPreviousPeers().stream()
          .map(peer -> PeerNames.nodeId(peer.getId()))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private RegionMember member(RaftPeer peer) {
    RegionMember logged = PeerNames.member(peer);
    return node.transport
        .addresses()
        .of(peer.getId())
        .map(now -> new RegionMember(logged.nodeId(), now.host(), now.port()))
        .orElse(logged);
  }

  @Override
  public OptionalInt leader() {
    try {
      RaftPeerId leader = division().getInfo().getLeaderId();
      return leader == null ? OptionalInt.empty() : OptionalInt.of(PeerNames.nodeId(leader));
    } catch (IOException e) {
      return OptionalInt.empty();
    }
  }

  @Override
  public long highestCommit() {
    try {
      return division().getCommitInfos().stream()
          .mapToLong(CommitInfoProto::getCommitIndex)
          .max()
          .orElse(-1);
    } catch (IOException closed) {
      return -1;
    }
  }

  @Override
  public long slowestCommit() throws IOException {
    RaftServer.Division division = division();
    long others = division.getRaftConf().getCurrentPeers().size() - 1L;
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

  @Override
  public CompletableFuture<Message> submit(Message message, WritePart part) {
    return part == null
        ? submit(message, client, nextCall())
        : submit(message, ClientId.valueOf(part.writer()), part.callId());
  }

  @Override
  public CompletableFuture<Void> confirmLeader() {
    try {
      return node.transport.readBarrier().await(division());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<Message> submit(Message message, ClientId by, long callId) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(by)
            .setServerId(server.getId())
            .setGroupId(groupId)
            .setCallId(callId)
            .setMessage(message)
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      // The server's own method would change threads, and lose the order of the messages.
      return ((RaftClientAsynchronousProtocol) division())
          .submitClientRequestAsync(request)
          .thenCompose(
              reply ->
                  reply.isSuccess()
                      ? CompletableFuture.completedFuture(reply.getMessage())
                      : CompletableFuture.failedFuture(failureOf(reply)));
    } catch (IOException | RuntimeException | Error e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public LogEntryProto entry(long index) throws IOException {
    LogEntryProto entry = division().getRaftLog().get(index);
    if (entry == null) {
      throw new IOException("the log of " + id + " has no entry " + index);
    }
    return entry;
  }

  @Override
  public OptionalLong term(long index) throws IOException {
    TermIndex at = division().getRaftLog().getTermIndex(index);
    return at == null ? OptionalLong.empty() : OptionalLong.of(at.getTerm());
  }

  @Override
  public void followManifest(long durableIndex, long purgeIndex) throws IOException {
    RaftLog log = division().getRaftLog();
    log.updateSnapshotIndex(durableIndex);
    if (purgeIndex >= 0 && purgeIndex >= log.getStartIndex()) {
      var unused = log.purge(purgeIndex);
    }
  }

  /**
   * Ratis can keep the appender of a member that has left, and then rejects every change for as
   * long as this leader leads. It also has no way to give up a newcomer that answers but never
   * catches up. In both cases, the leader begins a new term.
   */
  @Override
  public void setMembers(List<RegionMember> wanted) throws IOException {
    for (RegionMember member : wanted) {
      node.transport
          .addresses()
          .heard(PeerNames.id(member.nodeId()), new HostPort(member.host(), member.raftPort()));
    }
    List<RaftPeer> peers = wanted.stream().map(PeerNames::peer).toList();
    RaftConfiguration present = division().getRaftConf();
    if (requested.stream()
        .flatMap(List::stream)
        .anyMatch(peer -> !peers.contains(peer) && present.getPeer(peer.getId()) == null)) {
      LOG.info("Log {}: a new replica is given up, so a new term begins", id);
      throw stepDown();
    }
    requested.add(peers);
    try {
      check(
          server.setConfiguration(
              new SetConfigurationRequest(client, server.getId(), groupId, nextCall(), peers)));
    } catch (IllegalStateException e) {
      LOG.warn("Log {}: Raft rejects a change of members, so a new term begins", id, e);
      throw stepDown();
    } finally {
      requested.remove(peers);
    }
  }

  private LeaderSteppingDownException stepDown() throws IOException {
    requested.clear();
    check(
        server.transferLeadership(
            new TransferLeadershipRequest(
                client, server.getId(), groupId, nextCall(), null, STEP_DOWN_MS_MAX)));
    return new LeaderSteppingDownException("region " + id + " begins a new term");
  }

  @Override
  public void transferLeader(int toNode) throws IOException {
    check(LeadershipTransfer.run(division(), PeerNames.id(toNode)));
  }

  @Override
  public synchronized void close() throws IOException {
    if (!current) {
      return;
    }
    closing.run();
    current = false;
    if (!needsLargeBuffer) {
      node.largeEntries.remove(id);
    }
  }

  private void leave() throws IOException {
    for (RaftGroupId present : server.getGroupIds()) {
      if (present.equals(groupId)) {
        check(
            server.groupManagement(
                GroupManagementRequest.newRemove(
                    client, server.getId(), nextCall(), groupId, false, false)));
      }
    }
  }

  private long nextCall() {
    return calls.incrementAndGet();
  }

  private static void check(RaftClientReply reply) throws IOException {
    if (!reply.isSuccess()) {
      throw failureOf(reply);
    }
  }

  private static IOException failureOf(RaftClientReply reply) {
    return reply.getException() != null
        ? reply.getException()
        : new IOException("Raft answered " + reply);
  }
}
