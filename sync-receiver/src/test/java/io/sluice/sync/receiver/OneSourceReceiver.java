package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A receiver on the loopback interface, for tests in which several senders claim one source. */
abstract class OneSourceReceiver {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;
  final FakeTargetCluster cluster = new FakeTargetCluster(2);
  final Source source = new Source(UUID.randomUUID(), UUID.randomUUID());
  ReceiverServer server;

  @BeforeEach
  final void start() throws Exception {
    server =
        new ReceiverServer(ReceiverServer.OPTIONS, "127.0.0.1", folder.resolve("staging"), cluster);
  }

  @AfterEach
  final void stop() {
    server.close();
  }

  final RawSender connect() throws Exception {
    RawSender sender = new RawSender(server.port()).opening(Opening.OURS);
    assertThat(sender.hear()).isInstanceOf(Frame.Greeting.class);
    return sender;
  }

  /** Expects a WELCOME, which LOST_AFTER and DELIVERED_TO may precede. */
  static Frame.Welcome welcome(RawSender sender) throws Exception {
    Frame answer = sender.hear();
    while (answer instanceof Frame.LostAfter || answer instanceof Frame.DeliveredTo) {
      answer = sender.hear();
    }
    assertThat(answer).isInstanceOf(Frame.Welcome.class);
    return (Frame.Welcome) answer;
  }

  /** Sends an empty range and waits for its checkpoint. */
  final void passes(RawSender sender, long from, long to, EpochHistory epochs) throws Exception {
    sender.say(new Frame.Passed(from, to, epochs.numberAt(to)));
    assertThat(sender.hear()).isEqualTo(new Frame.Applied(to));
    await().atMost(PATIENCE).until(() -> cluster.checkpoints().get(0).position() == to);
  }
}
