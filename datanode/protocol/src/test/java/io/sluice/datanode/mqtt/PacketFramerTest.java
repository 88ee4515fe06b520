package io.sluice.datanode.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.datanode.rpc.InFlightBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that slowly sends a packet which takes the whole budget. */
class PacketFramerTest {
  private static final int PACKET_BYTES = 1 << 20;
  private static final long STALL_MS = 30_000;

  private final InFlightBytes budget = new InFlightBytes(PACKET_BYTES);
  private final List<Fault> faults = new ArrayList<>();
  private final EmbeddedChannel channel = new EmbeddedChannel();

  @BeforeEach
  void beginPacket() {
    var framer = new PacketFramer(budget, STALL_MS, (fault, cause) -> faults.add(fault));
    framer.open(PACKET_BYTES);
    channel.freezeTime();
    channel.pipeline().addLast(framer);
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {0x30, -128, -128, 0x40}));
  }

  private void sendInOneInterval(int bytes) {
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
    channel.advanceTimeBy(STALL_MS, TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
  }

  @Test
  void mayTrickleOnlyWhileNobodyWaitsForMemory() {
    sendInOneInterval(2_000);
    assertThat(faults).isEmpty();

    InFlightBytes.Reservation waiting = budget.reserve(20_000, () -> {});
    sendInOneInterval(PACKET_BYTES / 8);
    assertThat(faults).isEmpty();

    sendInOneInterval(2_000);
    assertThat(faults).containsExactly(Fault.TIMEOUT);
    channel.finishAndReleaseAll();
    assertThat(waiting.granted()).isTrue();
  }
}
