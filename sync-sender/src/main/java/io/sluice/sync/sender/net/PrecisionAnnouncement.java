package io.sluice.sync.sender.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.time.TimePrecision;

/**
 * Tells the receiver that timestamps are finer than milliseconds, or refuses one that cannot know
 * it.
 */
final class PrecisionAnnouncement extends ChannelInboundHandlerAdapter {
  private final TimePrecision precision;

  PrecisionAnnouncement(TimePrecision precision) {
    this.precision = precision;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Frame.Greeting greeting) {
      if (greeting.version() < Opening.VERSION_5) {
        ctx.fireChannelRead(Refusal.tooFine(precision, TimePrecision.MILLISECOND));
        ctx.close();
        return;
      }
      // The connection's first request flushes it.
      ctx.write(new Frame.Precision(precision), ctx.voidPromise());
    }
    ctx.fireChannelRead(message);
  }
}
