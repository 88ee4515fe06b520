package io.sluice.sync.sender.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;

/** Replaces the GREETING by a refusal if the receiver chose a version that was not offered. */
final class ProtocolVersionCheck extends ChannelInboundHandlerAdapter {
  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on when the channel closes.
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Frame.Greeting greeting && !Opening.OURS.supports(greeting.version())) {
      ctx.fireChannelRead(
          new Frame.Refused(
              Refusal.VERSION,
              "the receiver chose sync protocol version %d, but the sender supports %s. Upgrade the older cluster."
                  .formatted(greeting.version(), Opening.OURS.versions())));
      ctx.close();
    } else {
      ctx.fireChannelRead(message);
    }
  }
}
