package io.sluice.datanode.replication.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.NodeTls;
import io.sluice.common.raft.LeadershipTransfer;
import io.sluice.common.raft.NamedRpcType;
import io.sluice.common.raft.PeerAddresses;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.image.WritePart;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's one Ratis server: starts and ends groups, and takes what is to be done in them.
 * {@link #members} tells who takes part, {@link #logs} has their logs. Thread-safe.
 */
public final class RaftGroupServer implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftGroupServer.class);
  private static final long STEP_DOWN_MS_MAX = 5_000;

  /** For the server to end: an election's or a snapshot's time, many times over. */
  private static final long CLOSE_MS_MAX = 20_000;

  private final RaftServer server;
  private final LogBuffers settings;
  private final PeerAddresses addresses;
  private final Path logFolder;
  private final GroupMembers members;
  private final GroupLogs logs;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /**
   * Starting it starts the groups found in the folder, all of them or, if one cannot, none.
   *
   * @param address to listen on; port 0 for any free one
   */
  public static RaftGroupServer withAllGroups(
      int nodeId,
      Path logFolder,
      HostPort address,
      NodeTls tls,
      PeerReplicas peers,
      Function<UUID, StateMachine> stateMachines)
      throws IOException {
    return new RaftGroupServer(nodeId, logFolder, address, tls, peers, stateMachines, true);
  }

  /** The groups found in the folder are started by {@link #revive}. */
  public static RaftGroupServer withoutGroups(
      int nodeId,
      Path logFolder,
      HostPort address,
      NodeTls tls,
      PeerReplicas peers,
      Function<UUID, StateMachine> stateMachines)
      throws IOException {
    return new RaftGroupServer(nodeId, logFolder, address, tls, peers, stateMachines, false);
  }

  private RaftGroupServer(
      int nodeId,
      Path logFolder,
      HostPort address,
      NodeTls tls,
      PeerReplicas peers,
      Function<UUID, StateMachine> stateMachines,
      boolean findsGroups)
      throws IOException {
    this.logFolder = logFolder;
    this.addresses = GroupMembers.addresses(peers);
    LogBuffers buffers = RatisSettings.of(logFolder, address.host(), address.port());
    if (!findsGroups) {
      // Ratis looks for groups while the server is built, and where a group's log is only later.
      RatisSettings.logsIn(buffers, logFolder.resolve("none"));
    }
    this.settings = buffers;
    this.server =
        RaftServer.newBuilder()
            .setParameters(NamedRpcType.use(buffers, addresses, tls))
            .setServerId(PeerNames.id(nodeId))
            .setProperties(buffers)
            .setStateMachineRegistry(group -> stateMachines.apply(group.getUuid()))
            .build();
    RatisSettings.logsIn(buffers, logFolder);
    this.members = new GroupMembers(server, addresses);
    this.logs = new GroupLogs(server, logFolder, buffers);
  }

  public GroupMembers members() {
    return members;
  }

  public GroupLogs logs() {
    return logs;
  }

  /** Before a group with these members starts. */
  public void expect(List<RegionMember> groupMembers) {
    if (groupMembers.size() != 1) {
      RatisSettings.electAmongOthers(settings);
    }
  }

  /**
   * @throws RegionRefusedException when a log cannot be read, or the port is taken
   */
  public void start() throws IOException {
    try {
      server.start();
    } catch (IOException | RuntimeException e) {
      throw new RegionRefusedException(
          "the regions' Raft server cannot start with the logs in "
              + logFolder
              + ": "
              + rootText(e),
          e);
    }
  }

  public int port() {
    return server.getServerRpc().getInetSocketAddress().getPort();
  }

  /**
   * Adds a new group with an empty log.
   *
   * @param members none for one that waits to be taken in
   */
  public void add(UUID id, List<RegionMember> members) throws IOException {
    expect(members);
    List<RaftPeer> peers = members.stream().map(PeerNames::peer).toList();
    RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(id), peers);
    check(
        server.groupManagement(
            GroupManagementRequest.newAdd(client, server.getId(), nextCall(), group)));
  }

  /**
   * Starts a group again whose server has ended, with the log and the members it had.
   *
   * @param initial members the members when none were logged yet
   */
  public void revive(UUID id, List<RegionMember> initialMembers) throws IOException {
    expect(initialMembers);
    List<RaftPeer> peers = initialMembers.stream().map(PeerNames::peer).toList();
    RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(id), peers);
    try {
      check(
          server.groupManagement(
              GroupManagementRequest.newAdd(client, server.getId(), nextCall(), group, false)));
    } catch (IOException | RuntimeException e) {
      throw new IOException(
          "its log in " + logs.folder(id) + " cannot be opened: " + rootText(e), e);
    }
  }

  /** Stops a group and removes its log; nothing happens when there is none. */
  public void remove(UUID id) throws IOException {
    remove(id, true);
  }

  /** Stops a group; its log stays. Nothing happens when there is none. */
  public void forget(UUID id) throws IOException {
    remove(id, false);
  }

  private void remove(UUID id, boolean withLog) throws IOException {
    logs.closed(id);
    RaftGroupId group = RaftGroupId.valueOf(id);
    for (RaftGroupId present : server.getGroupIds()) {
      if (present.equals(group)) {
        check(
            server.groupManagement(
                GroupManagementRequest.newRemove(
                    client, server.getId(), nextCall(), group, withLog, false)));
      }
    }
  }

  /**
   * Changes who takes part; returns when the new ones have caught up and the change is committed.
   *
   * @throws LeaderSteppingDownException when Ratis's books of the members are at odds: what feeds a
   *     member that left may stay behind in them (its restart raced with its end), and then no
   *     change goes through any more as long as this leader leads. So it begins a new term
   */
  void setMembers(UUID id, List<RegionMember> wanted) throws IOException {
    wanted.forEach(members::heard);
    List<RaftPeer> peers = wanted.stream().map(PeerNames::peer).toList();
    SetConfigurationRequest request =
        new SetConfigurationRequest(
            client, server.getId(), RaftGroupId.valueOf(id), nextCall(), peers);
    try {
      check(server.setConfiguration(request));
    } catch (IllegalStateException e) {
      LOG.warn("Region {}: Raft's books of the members are at odds; a new term begins", id, e);
      stepDown(id);
      throw new LeaderSteppingDownException("region " + id + " begins a new term");
    }
  }

  /** Returns when the other member leads. Fails soon if it has not caught up. */
  void transferLeader(UUID id, int toNode) throws IOException {
    check(
        LeadershipTransfer.run(server.getDivision(RaftGroupId.valueOf(id)), PeerNames.id(toNode)));
  }

  private void stepDown(UUID id) throws IOException {
    check(
        server.transferLeadership(
            new TransferLeadershipRequest(
                client,
                server.getId(),
                RaftGroupId.valueOf(id),
                nextCall(),
                null,
                STEP_DOWN_MS_MAX)));
  }

  /** Completes when a majority still takes this node for the leader and it has applied all. */
  public CompletableFuture<RaftClientReply> confirmLeader(UUID id) {
    return submit(id, Message.EMPTY, RaftClientRequest.readRequestType(), client, nextCall());
  }

  /**
   * Ends the group's server: first everybody who waits for an entry is answered, then what is being
   * applied is waited for.
   */
  public void stop(UUID id) throws IOException {
    server.getDivision(RaftGroupId.valueOf(id)).close();
  }

  private static void check(RaftClientReply reply) throws IOException {
    if (!reply.isSuccess()) {
      throw reply.getException() != null
          ? reply.getException()
          : new IOException("Raft answered " + reply);
    }
  }

  static String rootText(Throwable thrown) {
    Throwable root = thrown;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.toString();
  }

  /** Whether the group's server still runs: it closes itself when an entry cannot be applied. */
  public boolean runs(UUID id) {
    try {
      return server.getDivision(RaftGroupId.valueOf(id)).getInfo().isAlive();
    } catch (IOException e) {
      return false;
    }
  }

  /** Appends a message; completes when it is applied, on Ratis's applying thread. */
  public CompletableFuture<RaftClientReply> submit(UUID id, Message message) {
    return submit(id, message, RaftClientRequest.writeRequestType(), client, nextCall());
  }

  /**
   * The same for a part of a write: the log has its identity with the entry, see {@link WritePart}.
   */
  public CompletableFuture<RaftClientReply> submit(UUID id, Message message, WritePart part) {
    return submit(
        id,
        message,
        RaftClientRequest.writeRequestType(),
        ClientId.valueOf(part.writer()),
        part.callId());
  }

  private CompletableFuture<RaftClientReply> submit(
      UUID id, Message message, RaftClientRequest.Type type, ClientId by, long callId) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(by)
            .setServerId(server.getId())
            .setGroupId(RaftGroupId.valueOf(id))
            .setCallId(callId)
            .setMessage(message)
            .setType(type)
            .build();
    try {
      // As the server's own method does, but on this thread: what one thread submits stays in
      // order.
      RaftServer.Division group = server.getDivision(RaftGroupId.valueOf(id));
      return ((RaftClientAsynchronousProtocol) group).submitClientRequestAsync(request);
    } catch (IOException | RuntimeException | Error e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private long nextCall() {
    return calls.incrementAndGet();
  }

  /**
   * Ratis waits for its updaters, for ever for one that was told to stop just before its state
   * machine failed. What goes on then does nothing.
   */
  @Override
  public void close() throws IOException {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    DaemonThreads.named("raft-close")
        .newThread(
            () -> {
              try {
                server.close();
                closed.complete(null);
              } catch (IOException | RuntimeException e) {
                closed.completeExceptionally(e);
              }
            })
        .start();
    try {
      closed.get(CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.error("the Raft server has not ended within {} ms; it is left behind", CLOSE_MS_MAX);
    } catch (ExecutionException e) {
      throw new IOException("the Raft server could not be closed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      addresses.close();
    }
  }
}
