package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import java.nio.file.Path;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a receiver forgets when it hears that a pipe was dropped. */
@Tag("pipes")
@Tag("essential")
class ReceiverNoticesTest {
  private static final long PIPE = 7;
  private static final byte[] FIRST_HALF = "first half, ".getBytes();

  @TempDir Path folder;
  private final FakeTargetCluster cluster = new FakeTargetCluster(1);
  private final Source source = new Source(UUID.randomUUID(), UUID.randomUUID());
  private ReceiverServer server;

  @BeforeEach
  void start() throws Exception {
    server =
        new ReceiverServer(
            SyncReceiverOptions.DEFAULT, "127.0.0.1", folder.resolve("staging"), cluster);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private RawSender greeted() throws Exception {
    RawSender sender = new RawSender(server.port()).opening(Opening.OURS);
    assertThat(sender.hear()).isInstanceOf(Frame.Greeting.class);
    return sender;
  }

  /** Begins a file of the running pipe. */
  private long offsetOfItsFile(RawSender sender) throws Exception {
    EpochHistory epochs = EpochHistory.EMPTY.with(1, 77);
    sender.say(new Frame.Hello(source, "p", PIPE, 5, "root.a", 0, false, 1, epochs, 100));
    assertThat(sender.hear()).isInstanceOf(Frame.Welcome.class);
    sender.say(new Frame.FileBegin(0, 50, 77, 2L * FIRST_HALF.length, 0));
    return ((Frame.FileAccept) sender.hear()).offset();
  }

  private void sendHalf() throws Exception {
    CRC32C crc = new CRC32C();
    crc.update(FIRST_HALF);
    try (RawSender sender = greeted()) {
      assertThat(offsetOfItsFile(sender)).isZero();
      sender
          .say(new Frame.Chunk(50, 0, FIRST_HALF.length, (int) crc.getValue()))
          .raw(Unpooled.wrappedBuffer(FIRST_HALF));
    }
    await().until(() -> server.connections() == 0);
  }

  private void drop(long pipe) throws Exception {
    try (RawSender sender = greeted()) {
      sender.say(new Frame.Notice(source, pipe, "root.a", Frame.Notice.What.DROP));
      assertThat(sender.hear()).isEqualTo(new Frame.NoticeDone(pipe));
    }
  }

  /** A leader that comes late may tell of an old pipe hours after it was dropped. */
  @Test
  void theFileOfTheRunningPipeGoesOnAfterAnOlderOneWasDropped() throws Exception {
    sendHalf();
    drop(PIPE - 2);
    try (RawSender sender = greeted()) {
      assertThat(offsetOfItsFile(sender)).isEqualTo(FIRST_HALF.length);
    }
  }

  @Test
  void theFileOfADroppedPipeGoes() throws Exception {
    sendHalf();
    drop(PIPE);
    assertThat(folder.resolve("staging")).isEmptyDirectory();
  }
}
