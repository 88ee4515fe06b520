package io.sluice.datanode.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the PROXY header of a connection from a listed address, and then admits the connection. The
 * header is optional, because clients on the proxy's machine have the same address.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on when the channel closes.
final class ProxyHeader extends ByteToMessageDecoder {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyHeader.class);
  private static final long WAIT_SECONDS = 10;

  /**
   * The first bytes of versions 1 and 2. No client protocol begins with them, or with a shorter
   * message.
   */
  private static final Set<String> SIGNATURES = Set.of("PROXY", "\r\n\r\n\0");

  private static final int SIGNATURE_BYTES = 5;

  private final ProxiedChannel channel;
  private final Runnable admit;
  private final ScheduledFuture<?> deadline;

  ProxyHeader(ProxiedChannel channel, Runnable admit) {
    this.channel = channel;
    this.admit = admit;
    this.deadline =
        channel.eventLoop().schedule(() -> channel.close(), WAIT_SECONDS, TimeUnit.SECONDS);
  }

  /** Returns whether a header begins here. Five bytes must have arrived. */
  static boolean begins(ByteBuf in) {
    return SIGNATURES.contains(in.toString(in.readerIndex(), SIGNATURE_BYTES, ISO_8859_1));
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < SIGNATURE_BYTES) {
      return;
    }
    if (begins(in)) {
      ctx.pipeline().addLast(new HAProxyMessageDecoder(), new Peer());
    } else {
      admit();
    }
    ctx.pipeline().remove(this);
  }

  private void admit() {
    deadline.cancel(false);
    admit.run();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.debug("Cannot read the PROXY header of {}", channel.remoteAddress(), cause);
    ctx.close();
  }

  private final class Peer extends SimpleChannelInboundHandler<HAProxyMessage> {
    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HAProxyMessage header) {
      // A health check names no peer.
      Optional.ofNullable(header.sourceAddress())
          .map(NetUtil::createInetAddressFromIpAddressString)
          .ifPresent(
              address -> channel.comesFrom(new InetSocketAddress(address, header.sourcePort())));
      ctx.pipeline().remove(this);
      admit();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ProxyHeader.this.exceptionCaught(ctx, cause);
    }
  }
}
