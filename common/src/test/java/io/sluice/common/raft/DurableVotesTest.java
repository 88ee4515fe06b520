package io.sluice.common.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.NodeTls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections between two Ratis servers, of which one cannot sync the name of its vote's file. */
@Tag("slow")
class DurableVotesTest {
  private final RaftGroupId id = RaftGroupId.randomId();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final AtomicBoolean diskWorks = new AtomicBoolean();
  private final AtomicInteger failedSyncs = new AtomicInteger();

  @TempDir Path folder;

  @AfterEach
  void close() throws Exception {
    while (!resources.isEmpty()) {
      resources.pop().close();
    }
  }

  /** The failing server is either the only candidate or only a voter. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aVoteCountsOnlyOnceItIsDurable(boolean candidateFails) throws Exception {
    RaftServer candidate = server("candidate", 150, candidateFails);
    RaftServer voter = server("voter", 600_000, !candidateFails);
    RaftGroup group = RaftGroup.valueOf(id, peer(candidate), peer(voter));
    for (RaftServer server : List.of(voter, candidate)) {
      server.groupManagement(
          GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), 1, group, true));
    }
    DivisionInfo state = candidate.getDivision(id).getInfo();

    await().atMost(Duration.ofSeconds(30)).until(() -> failedSyncs.get() >= 3 || state.isLeader());
    assertThat(state.isLeader()).isFalse();

    diskWorks.set(true);
    await().atMost(Duration.ofSeconds(30)).until(state::isLeader);
  }

  private static RaftPeer peer(RaftServer server) {
    return RaftPeer.newBuilder()
        .setId(server.getId())
        .setAddress("127.0.0.1:" + server.getServerRpc().getInetSocketAddress().getPort())
        .build();
  }

  private RaftServer server(String name, long electionTimeoutMs, boolean fails) throws IOException {
    RaftTransport transport =
        new RaftTransport(
            peer -> Optional.empty(),
            NodeTls.OFF,
            directory -> {
              if (fails && !diskWorks.get()) {
                failedSyncs.incrementAndGet();
                throw new IOException("Input/output error");
              }
            });
    resources.push(transport);
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.resolve(name).toFile()));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
        properties, TimeDuration.valueOf(electionTimeoutMs, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, TimeDuration.valueOf(2 * electionTimeoutMs, TimeUnit.MILLISECONDS));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(name))
            .setParameters(NamedRpcType.use(properties, transport))
            .setProperties(properties)
            .setStateMachineRegistry(group -> new BaseStateMachine())
            .build();
    resources.push(server);
    server.start();
    return server;
  }
}
