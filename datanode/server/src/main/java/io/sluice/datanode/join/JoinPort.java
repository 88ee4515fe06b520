package io.sluice.datanode.join;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.common.thread.Lane;
import io.sluice.common.tls.PeerCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the join protocol on the client port: one request and one answer per connection. */
public final class JoinPort implements AutoCloseable {
  /** The first four bytes of a connection that speaks the join protocol. */
  public static final int MAGIC = JoinMessage.MAGIC;

  private static final Logger LOG = LoggerFactory.getLogger(JoinPort.class);
  private static final long CONNECTION_SECONDS_MAX = 60;

  private final JoinAnswers answers;

  /** Serial, so that parallel attempts cannot pass the rate limit together. */
  private final Lane lane = Lane.of("join-answers", 1, 200);

  /** Creates the port's side of the protocol. */
  public JoinPort(JoinAnswers answers) {
    this.answers = answers;
  }

  /** Adds the protocol's handlers to a connection, on its event loop. */
  public void attach(Channel channel) {
    channel
        .pipeline()
        .addLast(
            new LengthFieldBasedFrameDecoder(
                JoinMessage.HEADER_BYTES + JoinMessage.BODY_BYTES_MAX, Integer.BYTES, Short.BYTES),
            new Connection());
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on when the channel closes.
  private final class Connection extends SimpleChannelInboundHandler<ByteBuf> {
    private ScheduledFuture<?> deadline;
    private boolean asked;

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
      deadline =
          ctx.executor().schedule(() -> ctx.close(), CONNECTION_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
      deadline.cancel(false);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf bytes) throws IOException {
      if (asked) {
        return;
      }
      asked = true;
      JoinMessage request = JoinMessage.read(new ByteBufInputStream(bytes));
      SslHandler tls = ctx.pipeline().get(SslHandler.class);
      Optional<X509Certificate> peer =
          PeerCertificate.of(tls == null ? null : tls.engine().getSession());
      String address =
          ((InetSocketAddress) ctx.channel().remoteAddress()).getAddress().getHostAddress();
      Runnable task =
          () -> {
            // A box that has given up must not delay the others.
            if (ctx.channel().isActive()) {
              send(ctx, answers.answer(request, peer, address));
            }
          };
      if (!lane.offer(task)) {
        send(ctx, JoinMessage.of(JoinMessage.Type.RETRY, "The cloud is busy with other joins."));
      }
    }

    private void send(ChannelHandlerContext ctx, JoinMessage answer) {
      try {
        ctx.writeAndFlush(Unpooled.wrappedBuffer(answer.toBytes()))
            .addListener(ChannelFutureListener.CLOSE);
      } catch (IOException e) {
        exceptionCaught(ctx, e);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      LOG.debug("The join connection of {} has failed", ctx.channel().remoteAddress(), cause);
      ctx.close();
    }
  }
}
