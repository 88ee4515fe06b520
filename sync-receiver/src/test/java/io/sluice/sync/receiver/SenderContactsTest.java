package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.config.HostPort;
import io.sluice.common.credential.PasswordKey;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.RefusedPeer;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SinkCredentials;
import io.sluice.sync.sender.config.SinkTerms;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.port.FakeSourceRegions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a receiver records of its senders, and how it answers heartbeats. */
@Tag("fleet")
@Tag("essential")
class SenderContactsTest {
  private static final UUID EDGE = new UUID(4, 4);
  private static final Frame INTRODUCTION =
      new Frame.Introduction(EDGE, "line\nbreak", "9", "p", 1, 0, "", HeartbeatInterval.DEFAULT);
  private static final Frame HEARTBEAT =
      new Frame.Heartbeat(new PipeCondition(PipeCondition.State.CURRENT, "", Optional.empty()));

  private final List<SenderContact> contacts = new ArrayList<>();
  private final List<RefusedPeer> refused = new ArrayList<>();
  private final FakeTargetCluster cluster = new FakeTargetCluster(1);
  private ReceiverServer server;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    var threeConnections = new SyncReceiverOptions(3, 10_000, 2, 20_000, 50, 3_000);
    server = new ReceiverServer(threeConnections, "127.0.0.1", folder, cluster);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private void eventually(ThrowingRunnable check) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () -> {
              server.receiver().contacts().take().ifPresent(this::collect);
              check.run();
            });
  }

  private void collect(SendersReport report) {
    contacts.addAll(report.getContacts());
    refused.addAll(report.getRefused());
  }

  private RawSender greeted(Opening opening) throws IOException {
    RawSender sender = new RawSender(server.port()).opening(opening);
    assertThat(sender.hear()).isInstanceOf(Frame.Greeting.class);
    return sender;
  }

  private static Frame hello() {
    var epochs = new EpochHistory(List.of(new EpochHistory.Span(1, 77)));
    return new Frame.Hello(new Source(EDGE, EDGE), "p", 1, 0, "root.a", 0, false, 1, epochs, 9);
  }

  private PipeSpec pipe(SinkCredentials credentials) {
    var terms =
        new SinkTerms(credentials, Compression.NONE, 0, Optional.empty(), new HeartbeatInterval(1));
    return new PipeSpec("p", 1, "127.0.0.1", server.port(), 0, PipeScope.from(0), false, terms);
  }

  private static SyncSender senderWithoutDatabases() {
    var sender =
        new SyncSender(SyncSenderOptions.DEFAULT, new FakeSourceRegions(), MonotonicClock.SYSTEM);
    sender.sendHeartbeats("site17", "0.3.0", new NodeProblems());
    return sender;
  }

  @Test
  void aPipeReportsItsWholeLifeOverOneConnection() {
    try (SyncSender sender = senderWithoutDatabases()) {
      sender.start(pipe(null));
      eventually(
          () ->
              assertThat(contacts)
                  .extracting(SenderContact::getState)
                  .contains(SenderState.ONLINE));
      sender.stop(pipe(null));
      eventually(
          () ->
              assertThat(contacts).extracting(SenderContact::getStatus).contains(PipeStatus.STOP));
      sender.drop(pipe(null));
      eventually(
          () ->
              assertThat(contacts).extracting(SenderContact::getStatus).contains(PipeStatus.DROP));
      eventually(() -> assertThat(server.connections()).isZero());
      assertThat(contacts)
          .extracting(SenderContact::getChannel)
          .containsOnly(contacts.get(0).getChannel());
    }
  }

  @Test
  void aWrongPasswordIsNoContactButTheSenderIsNamed() {
    try (SyncSender sender = senderWithoutDatabases()) {
      sender.start(pipe(new SinkCredentials("edge", PasswordKey.of("edge", "guess"))));
      eventually(() -> assertThat(refused).isNotEmpty());
      assertThat(refused.get(0).getClaimed().getClusterName()).isEqualTo("site17");
      assertThat(refused.get(0).getCause()).contains("wrong user name or password");
      assertThat(contacts).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0.1.0", "3, 0.2.0"})
  void aReleasedSenderIsRecordedWithItsVersion(int lowestProtocol, String version)
      throws IOException {
    try (RawSender sender = greeted(new Opening(lowestProtocol, 3))) {
      assertThat(sender.say(hello()).hear()).isInstanceOf(Frame.Welcome.class);
      eventually(() -> assertThat(contacts).isNotEmpty());
      assertThat(contacts.get(0).getPeer().getVersion()).isEqualTo(version);
      assertThat(contacts.get(0).isSetDataAtMs()).isFalse();
    }
  }

  @Test
  void aNodeThatMayHaveMissedABackupAnswersNoHeartbeat() throws IOException {
    try (RawSender sender = greeted(Opening.OURS)) {
      assertThat(sender.say(INTRODUCTION).say(HEARTBEAT).hear())
          .isInstanceOf(Frame.HeartbeatAck.class);
      cluster.missedBackup = true;

      assertThat(sender.say(HEARTBEAT).hearAny())
          .isInstanceOfSatisfying(
              Frame.Refused.class,
              refusal -> assertThat(refusal.code()).isEqualTo(Refusal.UNAVAILABLE));
    }
  }

  @Test
  void heartbeatsLeaveHalfOfTheConnectionsToDataAndCarryNone() throws IOException {
    try (RawSender first = greeted(Opening.OURS);
        RawSender second = greeted(Opening.OURS)) {
      assertThat(first.say(INTRODUCTION).say(HEARTBEAT).hear())
          .isInstanceOf(Frame.HeartbeatAck.class);
      assertThat(second.say(INTRODUCTION).say(HEARTBEAT).hear())
          .isInstanceOf(Frame.HeartbeatAck.class);
      assertThat(second.hear()).isNull();
      assertThat(first.say(HEARTBEAT).hearAny()).isEqualTo(new Frame.HeartbeatAck(List.of()));
      assertThat(((Frame.Refused) first.say(hello()).hear()).code()).isEqualTo(Refusal.PROTOCOL);
      eventually(() -> assertThat(contacts).hasSize(2));
      assertThat(contacts.get(0).getPipe().getClusterName()).isEqualTo("line?break");
    }
  }

  @Test
  void aHeartbeatNeedsAnIntroductionAndVersion4() throws IOException {
    try (RawSender nameless = greeted(Opening.OURS);
        RawSender old = greeted(new Opening(3, 3))) {
      assertThat(nameless.say(HEARTBEAT).hear()).isInstanceOf(Frame.Refused.class);
      assertThat(old.say(INTRODUCTION).hear()).isInstanceOf(Frame.Refused.class);
      assertThat(server.receiver().contacts().take()).isEmpty();
    }
  }

  @Test
  void aHeartbeatIsAnsweredWithTheNodesWhenTheyHaveChanged() throws IOException {
    List<HostPort> grown = List.of(new HostPort("a", 1), new HostPort("b", 1));
    cluster.nameNodes(grown.subList(0, 1));
    try (RawSender sender = greeted(Opening.OURS)) {
      assertThat(sender.say(INTRODUCTION).say(HEARTBEAT).hear())
          .isEqualTo(new Frame.HeartbeatAck(grown.subList(0, 1)));
      cluster.nameNodes(grown);
      assertThat(sender.say(HEARTBEAT).hearAny()).isEqualTo(new Frame.HeartbeatAck(grown));
      assertThat(sender.say(HEARTBEAT).hearAny()).isEqualTo(new Frame.HeartbeatAck(List.of()));
    }
  }
}
