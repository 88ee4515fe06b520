package io.sluice.common.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.NodeTls;
import io.sluice.common.raft.core.RaftStatus;
import io.sluice.common.raft.log.Segment;
import io.sluice.common.raft.log.VoteAndMembers;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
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
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two Ratis servers, of which one has a disk that fails. */
@Tag("replicas")
@Tag("essential")
class DurableRepliesTest {

  private final RaftGroupId id = RaftGroupId.randomId();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final List<Callable<Void>> serverShutdowns = new ArrayList<>();
  private final Map<String, ReadBarrier> barriers = new HashMap<>();
  private final AtomicBoolean diskWorks = new AtomicBoolean();
  private final AtomicInteger failedSyncs = new AtomicInteger();

  /** What the log of the server named "voter" waits for before each fsync. */
  private volatile CompletableFuture<Void> votersDisk = CompletableFuture.completedFuture(null);

  @TempDir Path folder;

  @AfterEach
  void close() throws Exception {
    while (!resources.isEmpty()) {
      resources.pop().close();
    }
    // A gRPC server can miss a connection that arrives during its shutdown, and then waits until
    // the peer closes it. The servers must therefore close at the same time.
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Void> closed : threads.invokeAll(serverShutdowns)) {
        closed.get();
      }
    } finally {
      threads.shutdown();
      serverShutdowns.clear();
    }
  }

  /** The failing server is either the only candidate or only a voter. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aVoteCountsOnlyOnceItIsDurable(boolean candidateFails) throws Exception {
    RaftServer candidate = server("candidate", 150, candidateFails);
    RaftServer voter = server("voter", 600_000, !candidateFails);
    found(candidate, voter);
    DivisionInfo state = candidate.getDivision(id).getInfo();

    await().atMost(Duration.ofSeconds(30)).until(() -> failedSyncs.get() >= 3 || state.isLeader());
    assertThat(state.isLeader()).isFalse();

    diskWorks.set(true);
    await().atMost(Duration.ofSeconds(30)).until(state::isLeader);
  }

  @Test
  void aRepeatedEntryIsAcknowledgedOnlyOnceItIsDurable() throws Exception {
    RaftServer leader = server("candidate", 600_000, false);
    RaftServer voter = server("voter", 600_000, false);
    var first = appendWhileDiskHangs(leader, voter);

    AppendEntriesReplyProto repeated =
        appendFirstEntry(leader, peer(voter)).get(30, TimeUnit.SECONDS);

    assertThat(repeated.getResult()).isEqualTo(AppendResult.INCONSISTENCY);
    votersDisk.complete(null);
    assertThat(first.get(30, TimeUnit.SECONDS).getResult()).isEqualTo(AppendResult.SUCCESS);
  }

  @Test
  void aFollowerWithAnUnfinishedAppendReportsASilentLeader() throws Exception {
    RaftServer leader = server("candidate", 600_000, false);
    RaftServer voter = server("voter", 600_000, false);
    var reply = appendWhileDiskHangs(leader, voter);

    try (var transport = new RaftTransport(peer -> Optional.empty(), NodeTls.OFF)) {
      await().until(() -> transport.status(voter, id).role() == RaftStatus.Role.LEADERLESS);
    }
    assertThat(voter.getDivision(id).getInfo().getLeaderId()).isEqualTo(leader.getId());
    assertThat(reply).isNotDone();
  }

  private CompletableFuture<AppendEntriesReplyProto> appendFirstEntry(
      RaftServer from, RaftPeer to) {
    ManagedChannel channel = NettyChannelBuilder.forTarget(to.getAddress()).usePlaintext().build();
    resources.push(channel::shutdownNow);
    CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
    RaftServerProtocolServiceGrpc.newStub(channel)
        .appendEntries(
            new StreamObserver<>() {
              @Override
              public void onNext(AppendEntriesReplyProto value) {
                reply.complete(value);
              }

              @Override
              public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
              }

              @Override
              public void onCompleted() {}
            })
        .onNext(
            AppendEntriesRequestProto.newBuilder()
                .setServerRequest(
                    RaftRpcRequestProto.newBuilder()
                        .setRequestorId(from.getId().toByteString())
                        .setReplyId(to.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(id)))
                .setLeaderCommit(-1)
                .addEntries(
                    LogEntryProto.newBuilder()
                        .setIndex(0)
                        .setStateMachineLogEntry(
                            StateMachineLogEntryProto.newBuilder()
                                .setClientId(ClientId.randomId().toByteString())))
                .build());
    return reply;
  }

  @Test
  void aVoteOutlastsAFailedWriteOfItsFile() throws Exception {
    long term = elect().getDivision(id).getInfo().getCurrentTerm();
    close();
    Path log = folder.resolve("voter").resolve(id.getUuid().toString());
    Path vote = Files.write(Segment.folder(log).resolve("raft-meta"), new byte[0]);

    new VoteAndMembers(log).restore(0);

    assertThat(Files.readAllLines(vote)).contains("term=" + term, "votedFor=candidate");
  }

  @Test
  void anEntryForAnotherServerIsRejected() throws Exception {
    RaftServer leader = server("candidate", 600_000, false);
    RaftServer voter = server("voter", 600_000, false);
    found(leader, voter);
    assertThatThrownBy(
            () ->
                appendFirstEntry(leader, RaftPeer.newBuilder(peer(voter)).setId("moved").build())
                    .get(30, TimeUnit.SECONDS))
        .hasMessageContaining("is for moved");
    assertThat(voter.getDivision(id).getRaftLog().getNextIndex()).isZero();
  }

  @Test
  void aRefusalCannotConfirmADeposedLeader() throws Exception {
    RaftServer leader = server("candidate", 150, false);
    RaftServer voter = server("voter", 600_000, false);
    found(leader, voter);
    await().atMost(Duration.ofSeconds(30)).until(leader.getDivision(id).getInfo()::isLeaderReady);

    var ofTermZero = appendFirstEntry(leader, peer(voter)).get(30, TimeUnit.SECONDS);

    assertThat(ofTermZero.getResult()).isEqualTo(AppendResult.NOT_LEADER);
    assertThat(ofTermZero.getTerm()).isPositive();
    assertThat(ofTermZero.getServerReply().getCallId()).isNegative();
  }

  /** After a transfer has begun, not even the lease counts. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anEarlierConfirmationAtTheSameIndexAllowsNoRead(boolean transfer) throws Exception {
    RaftServer.Division leader = elect().getDivision(id);
    ReadBarrier barrier = barriers.get("candidate");
    if (transfer) {
      barrier.transferBegins(id);
    }
    barrier.await(leader).get(30, TimeUnit.SECONDS);

    resources.push(StalledFollower.begin("voter")::countDown);
    if (!transfer) {
      Duration afterLease = Duration.ofMillis(leader.properties().minRpcTimeoutMs() / 2);
      await().pollDelay(afterLease).until(() -> true);
    }

    assertThatThrownBy(() -> barrier.await(leader).get(30, TimeUnit.SECONDS))
        .hasRootCauseInstanceOf(IOException.class);
  }

  @Test
  void aTransferThatFailsAtItsStartEndsTheTerm() throws Exception {
    RaftServer.Division leader = elect().getDivision(id);
    long term = leader.getInfo().getCurrentTerm();
    assertThat(LeadershipTransfer.request(leader, RaftPeerId.valueOf("stranger")).isSuccess())
        .isFalse();
    assertThat(leader.getInfo().isLeader()).as("after a transfer that did not begin").isTrue();

    // For a moment, this is the state of a leader that restarts the appender of a follower.
    Object state = ((Optional<?>) call(call(leader, "getRole"), "getLeaderState")).orElseThrow();
    Method stop = state.getClass().getDeclaredMethod("stopAndRemoveSenders", Predicate.class);
    stop.setAccessible(true);
    stop.invoke(state, (Predicate<Object>) _ -> true);

    assertThatThrownBy(() -> LeadershipTransfer.request(leader, RaftPeerId.valueOf("voter")))
        .isInstanceOf(IOException.class);
    assertThat(leader.getInfo().isLeader() && leader.getInfo().getCurrentTerm() == term).isFalse();
  }

  private static Object call(Object target, String name) throws ReflectiveOperationException {
    Method method = target.getClass().getDeclaredMethod(name);
    method.setAccessible(true);
    return method.invoke(target);
  }

  private CompletableFuture<AppendEntriesReplyProto> appendWhileDiskHangs(
      RaftServer leader, RaftServer voter) throws IOException {
    found(leader, voter);
    votersDisk = new CompletableFuture<>();
    resources.push(() -> votersDisk.complete(null));
    var reply = appendFirstEntry(leader, peer(voter));
    await().until(() -> voter.getDivision(id).getRaftLog().getNextIndex() == 1);
    return reply;
  }

  private RaftServer elect() throws IOException {
    RaftServer candidate = server("candidate", 150, false);
    found(candidate, server("voter", 600_000, false));
    await()
        .atMost(Duration.ofSeconds(30))
        .until(candidate.getDivision(id).getInfo()::isLeaderReady);
    return candidate;
  }

  private void found(RaftServer candidate, RaftServer voter) throws IOException {
    RaftGroup group = RaftGroup.valueOf(id, peer(candidate), peer(voter));
    for (RaftServer server : List.of(voter, candidate)) {
      server.groupManagement(
          GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), 1, group, true));
    }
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
            files -> {
              if (fails && !diskWorks.get()) {
                failedSyncs.incrementAndGet();
                throw new IOException("Input/output error");
              }
              files.keepVote();
            });
    barriers.put(name, transport.readBarrier());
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
            .setStateMachineRegistry(
                group ->
                    new BaseStateMachine() {
                      @Override
                      public CompletableFuture<Void> flush(long index) {
                        return name.equals("voter")
                            ? votersDisk
                            : CompletableFuture.completedFuture(null);
                      }
                    })
            .build();
    serverShutdowns.add(
        () -> {
          try (transport) {
            server.close();
          }
          return null;
        });
    server.start();
    return server;
  }
}
