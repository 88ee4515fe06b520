package io.sluice.sync.sender.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.time.TimePrecision;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PrecisionAnnouncementTest {
  private final EmbeddedChannel channel =
      new EmbeddedChannel(new PrecisionAnnouncement(TimePrecision.MICROSECOND));

  @Test
  void aReleasedReceiverIsAskedNothing() {
    channel.writeInbound(new Frame.Greeting(Opening.VERSION_4, new UUID(1, 2)));

    assertThat(channel.<Frame.Refused>readInbound().code()).isEqualTo(Refusal.PRECISION);
    assertThat(channel.outboundMessages()).isEmpty();
    assertThat(channel.isOpen()).isFalse();
  }
}
