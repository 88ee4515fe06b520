package io.sluice.sync.sender.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.sluice.common.config.HostPort;
import io.sluice.common.config.SettingsException;
import io.sluice.common.tls.TlsFailure;
import io.sluice.sync.sender.port.TlsContexts;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Lets the handlers behind it know of a connection only when both ends have shaken hands with TLS:
 * nothing is said before. Runs on the channel's event loop, but for reading files.
 */
final class TlsOpening extends ChannelInboundHandlerAdapter {
  private final TlsContexts contexts;
  private final String trustStore;
  private final HostPort address;

  private final Executor slow;

  /**
   * @param trustStore see {@link TlsContexts#context}
   * @param address whom the receiver's certificate must name
   * @param slow reads files
   */
  TlsOpening(TlsContexts contexts, String trustStore, HostPort address, Executor slow) {
    this.contexts = contexts;
    this.trustStore = trustStore;
    this.address = address;

    this.slow = slow;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    try {
      slow.execute(() -> prepare(ctx));
    } catch (RejectedExecutionException e) {
      ctx.close();
    }
  }

  private void prepare(ChannelHandlerContext ctx) {
    try {
      SslContext context = contexts.context(trustStore);
      ctx.executor().execute(() -> shakeHands(ctx, context));
    } catch (SettingsException | IllegalStateException e) {
      ctx.executor().execute(() -> fail(ctx, e.getMessage()));
    }
  }

  private void shakeHands(ChannelHandlerContext ctx, SslContext context) {
    if (ctx.isRemoved() || !ctx.channel().isActive()) {
      return; // The other end has left meanwhile: nobody would let go of the engine.
    }
    SslHandler tls = context.newHandler(ctx.alloc(), address.host(), address.port());
    tls.setHandshakeTimeoutMillis(0); // The connection's owner knows whether bytes still move.
    tls.setWrapDataSize(0); // What is written at a time is encrypted at a time.
    ctx.pipeline().addBefore(ctx.name(), null, tls);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
      ctx.fireUserEventTriggered(event);
    } else if (handshake.isSuccess()) {
      ctx.fireChannelActive();
      ctx.pipeline().remove(this);
    } else {
      fail(ctx, TlsFailure.reason(handshake.cause()));
    }
  }

  private void fail(ChannelHandlerContext ctx, String why) {
    ctx.fireExceptionCaught(
        new IOException(
            "cannot establish TLS with %s:%d: %s".formatted(address.host(), address.port(), why)));
    ctx.close();
  }
}
