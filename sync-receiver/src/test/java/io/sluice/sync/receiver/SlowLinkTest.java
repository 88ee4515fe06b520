package io.sluice.sync.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.port.FakeSourceRegion;
import io.sluice.sync.sender.report.FeedReport;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real sender and receiver with a link between them that the test opens a little at a time. */
@Tag("pipes")
@Tag("essential")
class SlowLinkTest extends LoopbackPair {
  private static final int BYTES_PER_STEP = 3_000;
  private static final long STEP_MS = 1_000;
  private static final Frame.Hello HELLO =
      new Frame.Hello(
          new Source(new UUID(1, 1), new UUID(2, 2)),
          "p",
          1,
          1_000,
          "root.a",
          0,
          false,
          TimePrecision.MILLISECOND.code(),
          EpochHistory.EMPTY.with(1, 77),
          10);

  /** The sender's clock, which advances only as the link passes bytes. */
  private final AtomicLong nowMs = new AtomicLong(1_000_000);

  @Test
  void aFileThatTakesLongerThanEveryTimeOutArrivesOverOneConnection() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 15_000);
    long fileBytes = region.backlog(1, 0, 0).bytes();
    assertThat(fileBytes).isGreaterThan(90 * BYTES_PER_STEP);
    ReceiverServer server = receiver("127.0.0.1/32");
    CuttingProxy link = new CuttingProxy(server::port, 1, 1);
    toClose.add(link);
    link.stopCutting();
    link.allowBytes(BYTES_PER_STEP);
    MonotonicClock clock = nowMs::get;
    SyncSender sender = new SyncSender(SyncSenderOptions.DEFAULT, regions, clock);
    toClose.add(sender);
    sender.start(pipe(1, link.port()));

    // Each step completes a chunk. A clock that ran ahead of the acknowledgements would make the
    // link look longer or faster, and the sender would enlarge its chunks beyond a step.
    long receivedBytes = 0;
    for (long allowed = BYTES_PER_STEP; allowed < fileBytes * 9 / 10; allowed += BYTES_PER_STEP) {
      long passedBytes = allowed;
      long earlierBytes = receivedBytes;
      receivedBytes =
          await()
              .atMost(PATIENCE)
              .pollInterval(Duration.ofMillis(5))
              .until(
                  () -> sender.reports().get(0).receivedBytes(),
                  bytes -> bytes > earlierBytes && link.bytesForwarded() >= passedBytes);
      nowMs.addAndGet(STEP_MS);
      link.allowBytes(allowed + BYTES_PER_STEP);
    }
    FeedReport report = sender.reports().get(0);
    link.allowBytes(Long.MAX_VALUE);

    awaitEqual(region);
    assertThat(report.bytesPerSecond()).isBetween(2_500L, 3_500L);
    assertThat(sender.reports().get(0).failures()).isEmpty();
    assertThat(link.bytesForwarded()).isLessThan(fileBytes * 105 / 100);
  }

  @Test
  void aSinkThatWasMovedToAnotherClusterStillShowsItsPosition() throws Exception {
    FakeSourceRegion region = regions.add("root.a", folder);
    fill(region, 0, 10);
    SyncSender sender = sender();
    PipeSpec pipe = pipe(1, receiver("127.0.0.1/32").port());
    sender.start(pipe);
    await().atMost(PATIENCE).until(() -> sender.reports().get(0).caughtUp());
    long position = sender.reports().get(0).position();
    var other =
        new ReceiverServer(
            ReceiverServer.OPTIONS,
            "127.0.0.1/32",
            folder.resolve("other"),
            new FakeTargetCluster(1));
    toClose.add(other);

    sender.start(
        new PipeSpec(
            pipe.name(),
            1,
            pipe.host(),
            other.port(),
            pipe.createdAtMs(),
            pipe.scope(),
            false,
            pipe.terms(),
            Optional.of(cluster.clusterId()),
            pipe.sinkName()));

    await().atMost(PATIENCE).until(() -> sender.health(1).cause().contains("another cluster"));
    assertThat(sender.reports().get(0).position()).isPositive().isEqualTo(position);
    assertThat(sender.reports().get(0).backlog().files()).isZero();
  }

  /**
   * Released senders depend on this, and so do frames that are too long to be acknowledged soon.
   */
  @Test
  void theReceiverAsksForPatienceWhileAFrameArrives() throws Exception {
    ReceiverServer server = receiver("127.0.0.1/32");
    try (RawSender sender = new RawSender(server.port()).opening(new Opening(3, 3))) {
      assertThat(sender.hear()).isInstanceOf(Frame.Greeting.class);
      assertThat(sender.say(HELLO).hear()).isInstanceOf(Frame.Welcome.class);
      assertThat(sender.hearAny()).isEqualTo(new Frame.Pong(0));

      sender.raw(Unpooled.wrappedBuffer(new byte[] {2, 0, 0}));

      await().atMost(PATIENCE).until(() -> sender.hearAny() instanceof Frame.Wait);
    }
  }
}
