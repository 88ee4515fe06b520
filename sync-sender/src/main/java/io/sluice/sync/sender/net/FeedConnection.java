package io.sluice.sync.sender.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;
import io.sluice.common.config.HostPort;
import io.sluice.common.net.NetworkBuffers;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.tls.TlsFailure;
import io.sluice.sync.sender.core.FeedEvent;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * One try at a connection to a receiver. Reports Connected, Received and, once, Lost; nothing after
 * {@link #close}. Runs on one event loop.
 */
final class FeedConnection {
  private final Consumer<FeedEvent> events;
  private final ChannelHandler[] greetingChecks;
  private Optional<UUID> expectedCluster = Optional.empty();
  private Channel channel;

  private boolean closed;
  private boolean lost;
  private Optional<CurrentTerms> terms = Optional.empty();
  private Optional<HandshakeRecovery> recovery = Optional.empty();
  private volatile int version;

  FeedConnection(Consumer<FeedEvent> events) {
    this(events, new ProtocolVersionCheck());
  }

  /**
   * @param greetingChecks see the GREETING before any credentials are exchanged
   */
  FeedConnection(Consumer<FeedEvent> events, ChannelHandler... greetingChecks) {
    this.events = events;
    this.greetingChecks = greetingChecks;
  }

  /** Connects with the TLS settings, the credentials and the expected cluster of a pipe. */
  void connect(EventLoop loop, HostPort address, int timeoutMs, CurrentTerms terms) {
    this.terms = Optional.of(terms);
    expectedCluster = terms.receiverCluster();
    connect(loop, address, timeoutMs, terms.tls(address, timeoutMs), terms.credentials());
  }

  /**
   * @param tls comes before everything else; null: the connection is plain
   * @param exchange comes before everything else that is said; null: nothing does
   */
  void connect(
      EventLoop loop,
      HostPort address,
      int timeoutMs,
      TlsOpening tls,
      CredentialsExchange exchange) {
    new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .option(ChannelOption.ALLOCATOR, NetworkBuffers.POOL)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs)
        .handler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel made) {
                channel = made;
                if (tls != null) {
                  made.pipeline().addLast(tls);
                }
                made.pipeline().addLast(new FrameDecoder(false), new FrameEncoder());
                expectedCluster.ifPresent(
                    id -> made.pipeline().addLast(new ReceiverClusterCheck(address, id)));
                made.pipeline().addLast(greetingChecks);
                if (exchange != null) {
                  made.pipeline().addLast(exchange);
                }
                made.pipeline().addLast(new Inbound());
              }
            })
        .connect(address.host(), address.port())
        .addListener(
            future -> {
              if (!future.isSuccess()) {
                lost(address.host() + ":" + address.port() + ": " + textOf(future.cause()));
              }
            });
  }

  Channel channel() {
    return channel;
  }

  /** Returns the negotiated protocol version, or 0 before the GREETING. Any thread. */
  int version() {
    return version;
  }

  void send(Frame.FromSender frame) {
    if (frame instanceof Frame.Hello hello) {
      recovery = terms.flatMap(pipe -> pipe.recovery(hello.source()));
      recovery.ifPresent(region -> region.beforeHello(this));
    } else if (frame instanceof Frame.Notice notice) {
      recovery = terms.flatMap(pipe -> pipe.recovery(notice.source()));
      recovery.ifPresent(region -> region.beforeNotice(this));
    }
    // A failed write closes the channel, and its end is told once all that came has been read.
    channel.writeAndFlush(frame, channel.voidPromise());
  }

  /** Reports nothing from here on. */
  void close() {
    closed = true;
    if (channel != null) {
      channel.close();
    }
  }

  private void lost(String text) {
    if (!closed && !lost) {
      lost = true;
      events.accept(new FeedEvent.Lost(text));
    }
  }

  private static String textOf(Throwable cause) {
    if (cause instanceof DecoderException && cause.getCause() instanceof SSLException) {
      return TlsFailure.reason(cause);
    }
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }

  private final class Inbound extends ChannelInboundHandlerAdapter {
    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      if (closed) {
        ctx.close();
        return;
      }
      ByteBuf opening = Unpooled.buffer(Opening.BYTES);
      FrameEncoder.write(Opening.OURS, opening);
      ctx.writeAndFlush(opening, ctx.voidPromise());
      events.accept(new FeedEvent.Connected());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      if (!closed && message instanceof Frame.FromReceiver frame) {
        if (frame instanceof Frame.Greeting greeting) {
          version = greeting.version();
        }
        recovery.ifPresent(region -> region.received(frame));
        events.accept(new FeedEvent.Received(frame));
        return;
      }
      ReferenceCountUtil.release(message);
      lost("the receiver sent a sender's frame");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      lost(textOf(cause));
      ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      lost("connection closed by the receiver");
    }
  }
}
