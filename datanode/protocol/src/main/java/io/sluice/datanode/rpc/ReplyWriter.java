package io.sluice.datanode.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.handler.ssl.SslHandler;
import io.sluice.common.time.MonotonicClock;
import java.util.function.Consumer;

/**
 * Writes one connection's replies, one at a time, and knows when the client last took a part of
 * one. Belongs to the event loop, except {@link #takenMs} and {@link #giveUp}.
 */
final class ReplyWriter {
  private static final int TLS_PART_BYTES = 256 << 10;

  private final ChannelHandlerContext ctx;
  private final UnreadReplies unread;
  private final MonotonicClock clock;
  private final Consumer<String> close;
  private boolean writing;
  private volatile long takenMs;

  /**
   * @param close closes the connection for a reason; called on the event loop
   */
  ReplyWriter(
      ChannelHandlerContext ctx,
      UnreadReplies unread,
      MonotonicClock clock,
      Consumer<String> close) {
    this.ctx = ctx;
    this.unread = unread;
    this.clock = clock;
    this.close = close;
  }

  /** Takes over {@code reply}; {@code ended} runs when it is written or the connection is gone. */
  void write(ByteBuf reply, Runnable ended) {
    long bytes = reply.capacity();
    writing = true;
    takenMs = clock.nowMs();
    unread.add(this, bytes, takenMs);
    if (ctx.pipeline().get(SslHandler.class) != null) {
      writePart(reply, bytes, ended);
      return;
    }
    ctx.writeAndFlush(reply, ctx.newProgressivePromise())
        .addListener(
            new ChannelProgressiveFutureListener() {
              @Override
              public void operationProgressed(
                  ChannelProgressiveFuture future, long progress, long total) {
                takenMs = clock.nowMs();
              }

              @Override
              public void operationComplete(ChannelProgressiveFuture future) {
                written(bytes, ended);
              }
            });
  }

  /**
   * With TLS nothing is told of a write before its end, and what was encrypted stands in memory
   * beside the reply: one part after the other.
   */
  private void writePart(ByteBuf reply, long bytes, Runnable ended) {
    int part = Math.min(TLS_PART_BYTES, reply.readableBytes());
    ctx.writeAndFlush(reply.readRetainedSlice(part))
        .addListener(
            future -> {
              takenMs = clock.nowMs();
              if (future.isSuccess() && reply.isReadable()) {
                writePart(reply, bytes, ended);
              } else {
                reply.release();
                written(bytes, ended);
              }
            });
  }

  private void written(long bytes, Runnable ended) {
    writing = false;
    unread.remove(this, bytes);
    ended.run();
  }

  /** Whether a reply waits of which the client has taken nothing for so long. */
  boolean stalled(long forMs, long nowMs) {
    return writing && nowMs - takenMs > forMs;
  }

  boolean writing() {
    return writing;
  }

  /** When the client last took a part of a reply. */
  long takenMs() {
    return takenMs;
  }

  /** Closes the connection if its reply still waits. */
  void giveUp(String why) {
    ctx.executor()
        .execute(
            () -> {
              if (writing) {
                close.accept(why);
              }
            });
  }
}
