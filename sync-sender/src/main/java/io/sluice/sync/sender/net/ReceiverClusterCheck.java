package io.sluice.sync.sender.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import java.util.UUID;

/**
 * Replaces the GREETING by a refusal if it comes from another cluster than the expected one. It
 * precedes the exchange of credentials, so that the other cluster learns nothing about the sender.
 */
final class ReceiverClusterCheck extends ChannelInboundHandlerAdapter {
  private final HostPort address;
  private final UUID expected;

  ReceiverClusterCheck(HostPort address, UUID expected) {
    this.address = address;
    this.expected = expected;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on when the channel closes.
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Frame.Greeting greeting && !greeting.clusterId().equals(expected)) {
      ctx.fireChannelRead(
          new Frame.Refused(
              Refusal.CREDENTIALS,
              ("another cluster answers at %s: it is cluster %s, but the sink sends to cluster %s."
                      + " Correct the address with ALTER PIPESINK. To send all data to the other"
                      + " cluster, create another sink and pipe.")
                  .formatted(address, greeting.clusterId(), expected)));
      ctx.close();
    } else {
      ctx.fireChannelRead(message);
    }
  }
}
