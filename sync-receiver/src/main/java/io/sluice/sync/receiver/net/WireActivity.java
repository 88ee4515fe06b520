package io.sluice.sync.receiver.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;

/**
 * Tells whether bytes move on a connection, before they are decrypted and decoded. On a slow link,
 * one TLS record, frame or chunk can take longer than a time-out. Must be the first handler of its
 * channel.
 */
final class WireActivity extends ChannelInboundHandlerAdapter {
  private ChannelHandlerContext context;
  private long unsentBytes;
  private volatile boolean unanswered;

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    unanswered = true;
    ctx.fireChannelRead(bytes);
  }

  /** Records that a frame was sent. Any thread. */
  void answered() {
    unanswered = false;
  }

  /** Returns whether bytes have arrived since the last frame was sent. */
  boolean unanswered() {
    return unanswered;
  }

  /** Returns whether the bytes that wait for the socket have become fewer since the last call. */
  boolean outputMoved() {
    ChannelOutboundBuffer output = context.channel().unsafe().outboundBuffer();
    long before = unsentBytes;
    unsentBytes = output == null ? 0 : output.totalPendingWriteBytes() - output.currentProgress();
    return unsentBytes < before;
  }
}
