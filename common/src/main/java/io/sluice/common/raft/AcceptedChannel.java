package io.sluice.common.raft;

import io.sluice.common.net.NodeTls;
import io.sluice.common.tls.TlsFailure;
import java.net.InetSocketAddress;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufUtil;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFutureListener;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Error;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Settings;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.apache.ratis.thirdparty.io.netty.util.ReferenceCountUtil;

/**
 * The server's end of a Raft connection that may be protected or plain: its first byte tells. gRPC
 * hears of it once that is settled, and sees plain bytes either way.
 */
final class AcceptedChannel extends ByteToMessageDecoder {
  /** gRPC begins with this event. */
  private static final Object BEGIN = InternalProtocolNegotiationEvent.getDefault();

  private final NodeTls tls;
  private final ChannelHandler served;
  private boolean refused;

  /**
   * @param served gRPC's handler for a plain connection
   */
  AcceptedChannel(NodeTls tls, ChannelHandler served) {
    this.tls = tls;
    this.served = served;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event != BEGIN) {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.getByte(in.readerIndex()) == NodeTls.HANDSHAKE_BYTE) {
      SslHandler handshake =
          new SslHandler(RaftTls.forGrpc(tls.context().createSSLEngine(), false));
      handshake.setHandshakeTimeoutMillis(NodeTls.HANDSHAKE_MS_MAX);
      context.pipeline().addAfter(context.name(), null, new Handshake());
      context.pipeline().replace(this, null, handshake);
    } else if (tls.takesPlain()) {
      begin(context);
      context.pipeline().replace(this, null, new Plain());
    } else {
      in.skipBytes(in.readableBytes());
      if (!refused) {
        refused = true;
        refusePlain(context);
      }
    }
  }

  private void begin(ChannelHandlerContext context) {
    context.pipeline().addAfter(context.name(), null, served);
    context.fireUserEventTriggered(BEGIN);
  }

  /** In HTTP/2's words, which gRPC shows at the other end. */
  private void refusePlain(ChannelHandlerContext context) {
    refused(context, "a plain connection; " + NodeTls.PLAIN_REFUSED);
    try (DefaultHttp2FrameWriter writer = new DefaultHttp2FrameWriter()) {
      writer.writeSettings(context, new Http2Settings(), context.newPromise());
      writer.writeGoAway(
          context,
          0,
          Http2Error.INADEQUATE_SECURITY.code(),
          ByteBufUtil.writeAscii(context.alloc(), NodeTls.PLAIN_REFUSED),
          context.newPromise().addListener(ChannelFutureListener.CLOSE));
      context.flush();
    }
  }

  private void refused(ChannelHandlerContext context, String why) {
    InetSocketAddress peer = (InetSocketAddress) context.channel().remoteAddress();
    tls.refused("Raft: no connection from " + peer.getAddress().getHostAddress() + ": " + why);
  }

  /** Ends a plain connection once the node no longer takes any. */
  private final class Plain extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      if (tls.takesPlain()) {
        context.fireChannelRead(bytes);
      } else {
        ReferenceCountUtil.release(bytes);
        context.close();
      }
    }
  }

  private final class Handshake extends ChannelInboundHandlerAdapter {
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (!(event instanceof SslHandshakeCompletionEvent done)) {
        context.fireUserEventTriggered(event);
      } else if (done.isSuccess()) {
        begin(context);
        context.pipeline().remove(this);
      } else {
        refused(context, TlsFailure.reason(done.cause()));
        context.close();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      // Of the handshake, which has told.
      context.close();
    }
  }
}
