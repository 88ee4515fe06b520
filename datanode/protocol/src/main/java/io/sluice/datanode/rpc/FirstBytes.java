package io.sluice.datanode.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.sluice.common.tls.BoxHello;
import io.sluice.common.tls.TlsFailure;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.datanode.rpc.call.ClientConnection;
import io.sluice.sync.receiver.ForeignSender;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides by its first five bytes what a connection is: one with TLS, of which the same is then
 * asked again; another cluster's sender (its magic); a client (a frame length and the first byte of
 * strict binary or compact Thrift); or neither, which is closed with one log line. Event loop only.
 */
final class FirstBytes extends ByteToMessageDecoder {
  private static final Logger LOG = LoggerFactory.getLogger(FirstBytes.class);
  private static final int NEEDED_BYTES = 5;
  private static final String HANDSHAKE_SILENCE = "handshake-silence";

  /** No frame that is taken is so long that its length begins with it. */
  private static final int TLS_HANDSHAKE = 0x16;

  /** A TLS handshake whose bytes keep coming may take this many times the wait for a login. */
  private static final int SLOW_HANDSHAKE_TIMES = 4;

  private final ClientServer.Connections connections;
  private final ProtocolSwitch other;
  private final boolean encrypted;
  private boolean refused;

  /**
   * @param encrypted whether what is read here came with TLS
   */
  FirstBytes(ClientServer.Connections connections, ProtocolSwitch other, boolean encrypted) {
    this.connections = connections;
    this.other = other;
    this.encrypted = encrypted;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    long waitMs = connections.options().loginWaitMs();
    ctx.executor()
        .schedule(
            () -> timedOut(ctx),
            encrypted ? SLOW_HANDSHAKE_TIMES * waitMs : waitMs,
            TimeUnit.MILLISECONDS);
  }

  private void timedOut(ChannelHandlerContext ctx) {
    if (!ctx.isRemoved()) {
      SslHandler tls = ctx.pipeline().get(SslHandler.class);
      refuse(
          ctx,
          tls != null && !tls.handshakeFuture().isDone()
              ? "did not finish a TLS handshake: it timed out"
              : "sent nothing that tells its protocol in time");
    }
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext ctx) {
    if (encrypted && ctx.pipeline().get(HANDSHAKE_SILENCE) != null) {
      ctx.pipeline().remove(HANDSHAKE_SILENCE);
    }
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < NEEDED_BYTES) {
      return;
    }
    int first = in.getInt(in.readerIndex());
    PortSecurity security = connections.security().get();
    if (!encrypted && security.identity() != null && first >>> 24 == TLS_HANDSHAKE) {
      if (security.forBoxes() == null) {
        decrypt(ctx, security.identity());
      } else if (BoxHello.isComplete(in)) {
        decrypt(ctx, BoxHello.isIn(in) ? security.forBoxes() : security.identity());
      }
      return;
    }
    if (other instanceof ProtocolSwitch.Sync sync && sync.protocolOf(first) != null) {
      sync.protocolOf(first).accept(ctx.channel());
      ctx.pipeline().remove(this);
      return;
    }
    int firstOfFrame = in.getUnsignedByte(in.readerIndex() + Integer.BYTES);
    if (first > 0
        && first <= connections.options().loginFrameBytesMax()
        && (firstOfFrame == ClientConnection.BINARY || firstOfFrame == ClientConnection.COMPACT)) {
      ForeignSender foreign =
          other instanceof ProtocolSwitch.Sync sync ? sync.foreign().apply(ctx.channel()) : null;
      InetAddress peer = ((InetSocketAddress) ctx.channel().remoteAddress()).getAddress();
      ctx.pipeline()
          .addLast(
              new FrameHandler(
                  connections,
                  (user, password, address, zone) -> {
                    connections.requireTls(peer, encrypted);
                    return connections.sessions().logIn(user, password, address, zone);
                  },
                  new IotdbSender(
                      foreign,
                      connections.sessions(),
                      connections.senders().memory(),
                      () -> connections.security().get().passwordRefusal(peer, encrypted)),
                  firstOfFrame == ClientConnection.COMPACT));
      ctx.pipeline().remove(this);
      return;
    }
    String what = describe(in, first);
    in.skipBytes(in.readableBytes());
    refuse(ctx, what);
  }

  private void decrypt(ChannelHandlerContext ctx, TlsIdentity identity) {
    SslHandler tls = identity.listening().newHandler(ctx.alloc());
    long waitMs = connections.options().loginWaitMs();
    tls.setHandshakeTimeoutMillis(SLOW_HANDSHAKE_TIMES * waitMs);
    ctx.pipeline()
        .addLast(HANDSHAKE_SILENCE, new IdleStateHandler(waitMs, 0, 0, TimeUnit.MILLISECONDS));
    ctx.pipeline().addLast(tls, new FirstBytes(connections, other, true));
    ctx.pipeline().remove(this);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
      refuse(ctx, "did not finish a TLS handshake: " + TlsFailure.reason(handshake.cause()));
    } else if (event instanceof IdleStateEvent) {
      timedOut(ctx);
    } else {
      ctx.fireUserEventTriggered(event);
    }
  }

  private static String describe(ByteBuf in, int first) {
    if (first == 0x47455420 || first == 0x504F5354 || first == 0x48454144 || first == 0x50555420) {
      return "speaks HTTP";
    }
    if (in.getUnsignedByte(in.readerIndex()) == TLS_HANDSHAKE) {
      return "speaks TLS, which this port does not (enable_thrift_ssl)";
    }
    if (ProxyHeader.begins(in)) {
      return "sent a PROXY header, but is not in proxy_protocol_addresses";
    }
    if (first <= 0) {
      return "sent bytes of no known protocol";
    }
    return "sent a frame of %d bytes of no known protocol before logging in".formatted(first);
  }

  private void refuse(ChannelHandlerContext ctx, String what) {
    if (!refused && connections.refusals().isNews(host(ctx) + " " + what)) {
      LOG.warn("Closed a connection: {} {}", ctx.channel().remoteAddress(), what);
    }
    refused = true;
    ctx.close();
  }

  /** Without the port, which is another one when the same client comes again. */
  private static String host(ChannelHandlerContext ctx) {
    return ctx.channel().remoteAddress() instanceof InetSocketAddress remote
        ? remote.getAddress().getHostAddress()
        : "";
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.debug("Connection {} broke", ctx.channel().remoteAddress(), cause);
    ctx.close();
  }
}
