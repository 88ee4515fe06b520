package io.sluice.datanode.replication.raft;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.NodeTls;
import io.sluice.common.raft.NamedRpcType;
import io.sluice.common.raft.RaftTransport;
import io.sluice.common.thread.Lane;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.replica.PeerReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.StateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Ratis server of a DataNode. */
public final class RaftGroupServer implements RaftGroups {
  private static final Logger LOG = LoggerFactory.getLogger(RaftGroupServer.class);

  /** For the server to end: an election's or a snapshot's time, many times over. */
  private static final long CLOSE_MS_MAX = 20_000;

  final RaftServer server;
  final RaftTransport transport;
  final LogBuffers settings;

  /** The state machines of the groups that are being started. */
  final Map<UUID, StateMachine> starting = new ConcurrentHashMap<>();

  /** The logs that have, or are to get, a large buffer. */
  final Set<UUID> largeEntries = ConcurrentHashMap.newKeySet();

  /**
   * Creates the server.
   *
   * @param address to listen on; port 0 for any free one
   */
  public RaftGroupServer(
      int nodeId, Path logFolder, HostPort address, NodeTls tls, PeerReplicas peers)
      throws IOException {

    this.transport =
        new RaftTransport(
            peer ->
                peers
                    .member(PeerNames.nodeId(peer))
                    .map(member -> new HostPort(member.host(), member.raftPort())),
            tls);
    this.settings = RatisSettings.of(logFolder, address.host(), address.port());
    // Ratis would start all groups that it finds while it is built, and fail if one of them fails.
    RatisSettings.logsIn(settings, logFolder.resolve("none"));
    this.server =
        RaftServer.newBuilder()
            .setParameters(NamedRpcType.use(settings, transport))
            .setServerId(PeerNames.id(nodeId))
            .setProperties(settings)
            .setStateMachineRegistry(group -> starting.get(group.getUuid()))
            .build();
  }

  @Override
  public void start() throws IOException {
    try {
      server.start();
    } catch (IOException | RuntimeException e) {
      throw new RegionRefusedException("the regions' Raft server cannot start: " + rootText(e), e);
    }
  }

  static String rootText(Throwable thrown) {
    Throwable root = thrown;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.toString();
  }

  @Override
  public int port() {
    return server.getServerRpc().getInetSocketAddress().getPort();
  }

  @Override
  public RaftGroup group(UUID id, Path folder) {
    return new RatisGroup(id, folder, this);
  }

  @Override
  public void format(Path folder, TermIndex first, List<RegionMember> members) throws IOException {
    FirstSegment.write(folder, first, members);
  }

  /** Starts a member. Ratis takes the place of its log from the settings that all groups share. */
  synchronized RaftClientReply add(GroupManagementRequest request, Path folder) throws IOException {
    RatisSettings.logsIn(settings, folder.getParent());
    return server.groupManagement(request);
  }

  @Override
  public int largeBuffers() {
    return largeEntries.size();
  }

  @Override
  public void replaceSilentConnections(long nowMs) {
    transport.replaceSilentConnections(server, nowMs);
  }

  /** Does not wait for Ratis without a limit, because the process must be able to end. */
  @Override
  public void close() throws IOException {
    Future<Void> closing =
        Lane.serial("raft-close")
            .submit(
                () -> {
                  server.close();
                  return null;
                });
    try {
      closing.get(CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.error("the Raft server has not ended within {} ms; it is left behind", CLOSE_MS_MAX);
    } catch (ExecutionException e) {
      throw new IOException("the Raft server could not be closed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      transport.close();
    }
  }
}
