package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ProtocolVersionCheckTest {
  private static final UUID RECEIVER = new UUID(1, 2);

  private final EmbeddedChannel channel = new EmbeddedChannel(new ProtocolVersionCheck());

  @Test
  void anOfferedVersionIsAccepted() {
    Frame greeting = new Frame.Greeting(Opening.VERSION_MIN, RECEIVER);
    channel.writeInbound(greeting);
    assertThat(channel.<Frame>readInbound()).isEqualTo(greeting);
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void anyOtherVersionEndsTheConnection() {
    channel.writeInbound(new Frame.Greeting(Opening.VERSION + 1, RECEIVER));
    assertThat(channel.<Frame.Refused>readInbound().code()).isEqualTo(Refusal.VERSION);
    assertThat(channel.isOpen()).isFalse();
  }
}
