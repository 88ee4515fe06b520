package io.sluice.sync.sender.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Answers the GREETING on a heartbeat connection with the INTRODUCTION. It precedes the
 * credentials, so that the receiver can name a sender whose password is wrong.
 */
final class SenderIntroduction extends ChannelInboundHandlerAdapter {
  /** Replaces the GREETING of a receiver that is older than version 0.3.0. */
  static final Frame.Refused UNSUPPORTED =
      new Frame.Refused(Refusal.VERSION, "the receiver does not support heartbeats");

  private final Frame.Introduction introduction;
  private final Predicate<UUID> isReceiver;

  SenderIntroduction(Frame.Introduction introduction, Predicate<UUID> isReceiver) {
    this.introduction = introduction;
    this.isReceiver = isReceiver;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (!(message instanceof Frame.Greeting greeting)) {
      ctx.fireChannelRead(message);
    } else if (!isReceiver.test(greeting.clusterId())) {
      ctx.close();
    } else if (greeting.version() < Opening.VERSION_4) {
      ctx.fireChannelRead(UNSUPPORTED);
    } else {
      ctx.writeAndFlush(introduction, ctx.voidPromise());
      ctx.fireChannelRead(greeting);
    }
  }
}
