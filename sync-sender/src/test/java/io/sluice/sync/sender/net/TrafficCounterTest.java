package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficCounterTest {
  @ParameterizedTest
  @CsvSource({"0, 1010", "700, 610"})
  void bytesThatNeverCrossedTheLinkAreRefunded(long queuedBytes, long charged) {
    var budget = new LongAdder();
    var channel = new EmbeddedChannel(new TrafficCounter(budget::add, () -> queuedBytes));
    channel.writeOutbound(Unpooled.wrappedBuffer(new byte[1_000]));
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[10]));
    channel.writeOutbound(Unpooled.wrappedBuffer(new byte[300]));
    assertThat(budget.sum()).isEqualTo(1_310);
    channel.finishAndReleaseAll();
    assertThat(budget.sum()).isEqualTo(charged);
  }
}
