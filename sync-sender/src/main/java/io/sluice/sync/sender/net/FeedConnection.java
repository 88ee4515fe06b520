package io.sluice.sync.sender.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.PingToken;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.tls.TlsFailure;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.core.SendWindow;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * One try at a connection to a receiver. Reports Connected, Received, its progress and, once, Lost;
 * nothing after {@link #close}. It has no time-outs: its owner closes it. Runs on one event loop.
 */
final class FeedConnection {
  private final CurrentTerms terms;
  private final MonotonicClock clock;
  private final Consumer<FeedEvent> events;
  private final WireMonitor wire;
  private final TrafficCounter traffic;
  private final SendWindow window = new SendWindow();
  private Runnable whenAcknowledged = () -> {};
  private BooleanSupplier mayStream = () -> true;
  private long reportedCapacityBytes;
  private final ChannelHandler[] greetingChecks;

  private Channel channel;

  private boolean closed;
  private boolean lost;

  private Optional<HandshakeRecovery> recovery = Optional.empty();
  private volatile int version;

  FeedConnection(CurrentTerms terms, MonotonicClock clock, Consumer<FeedEvent> events) {
    this(terms, clock, events, new ProtocolVersionCheck());
  }

  /**
   * @param greetingChecks see the GREETING before any credentials are exchanged
   */
  FeedConnection(
      CurrentTerms terms,
      MonotonicClock clock,
      Consumer<FeedEvent> events,
      ChannelHandler... greetingChecks) {
    this.terms = terms;
    this.clock = clock;
    this.wire = new WireMonitor(clock, this::firstRoundTrip, () -> report(new FeedEvent.Heard()));
    this.traffic = new TrafficCounter(terms::count, () -> window.queuedBytes(clock.nowMs()));
    this.events = events;
    this.greetingChecks = greetingChecks;
  }

  /** Connects with the TLS settings, the credentials and the expected cluster of a pipe. */
  void connect(EventLoop loop, HostPort address) {
    connect(loop, address, terms.receiverCluster(), terms.credentials());
  }

  /** Connects without credentials, to whichever cluster answers. */
  void connectAnonymously(EventLoop loop, HostPort address) {
    connect(loop, address, Optional.empty(), null);
  }

  /**
   * @param exchange comes before everything else that is said; null: nothing does
   */
  private void connect(
      EventLoop loop,
      HostPort address,
      Optional<UUID> expectedCluster,
      CredentialsExchange exchange) {
    SinkChannel.open(
        loop,
        address,
        terms,
        traffic,
        made -> {
          channel = made;
          made.pipeline().addBefore(made.pipeline().context(traffic).name(), null, wire);
          made.pipeline().addLast(new FrameDecoder(false), new FrameEncoder());
          expectedCluster.ifPresent(
              id -> made.pipeline().addLast(new ReceiverClusterCheck(address, id)));
          made.pipeline().addLast(greetingChecks);
          if (exchange != null) {
            made.pipeline().addLast(exchange);
          }
          terms.process().ifPresent(own -> made.pipeline().addLast(own.newHandler()));
          if (terms.precision() != TimePrecision.MILLISECOND) {
            made.pipeline().addLast(new PrecisionAnnouncement(terms.precision()));
          }
          terms.drops().ifPresent(drops -> made.pipeline().addLast(new DropExchange(drops)));
          made.pipeline().addLast(new Inbound(address));
        },
        this::lost);
  }

  /** Reports the length of everything that is written or read from now on, after encryption. */
  void countBytes(TrafficCounter.Listener listener) {
    traffic.listen(listener);
  }

  Channel channel() {
    return channel;
  }

  /** Returns the negotiated protocol version, or 0 before the GREETING. Any thread. */
  int version() {
    return version;
  }

  SendWindow window() {
    return window;
  }

  /** Sets what runs whenever the window may have room again. */
  void whenAcknowledged(Runnable task) {
    whenAcknowledged = task;
  }

  /** Sets the condition without which the next chunk of a file waits. */
  void streamOnlyWhile(BooleanSupplier condition) {
    mayStream = condition;
  }

  boolean mayStream() {
    return mayStream.getAsBoolean();
  }

  /** Flushes what was written, and reports {@code delivery} once the receiver has read it. */
  void track(FeedEvent.Delivered delivery, long wireBytes) {
    ping(Optional.of(delivery), wireBytes);
  }

  /** Shows the receiver that this end is alive, and measures the round trip. */
  void keepAlive() {
    if (window.needsKeepAlive(clock.nowMs())) {
      ping(Optional.empty(), 0);
    }
  }

  private void ping(Optional<FeedEvent.Delivered> delivery, long wireBytes) {
    long token = window.sent(delivery, wireBytes, clock.nowMs());
    channel.writeAndFlush(new Frame.Ping(token), channel.voidPromise());
  }

  private void firstRoundTrip(long ms) {
    terms.roundTrip().addFirstExchange(ms, clock.nowMs());
    window.opened(ms);
  }

  private void acknowledged(SendWindow.Mark mark) {
    long nowMs = clock.nowMs();
    terms.roundTrip().add(nowMs - mark.sentAtMs(), nowMs);
    if (mark.delivery().isPresent()) {
      report(mark.delivery().get());
      reportCapacity();
      whenAcknowledged.run();
    }
  }

  private void reportCapacity() {
    if (reportedCapacityBytes != window.announcedBytes()) {
      reportedCapacityBytes = window.announcedBytes();
      report(new FeedEvent.Capacity(reportedCapacityBytes));
    }
  }

  private void report(FeedEvent event) {
    if (!closed) {
      events.accept(event);
    }
  }

  /** Writes a frame that shares a TLS record and a segment with the next one. */
  void prefix(Frame.FromSender frame) {
    channel.write(frame, channel.voidPromise());
  }

  void send(Frame.FromSender frame) {
    if (frame instanceof Frame.CutBy || frame instanceof Frame.Via) {
      prefix(frame);
      return;
    }
    if (frame instanceof Frame.Ping ping) {
      if (PingToken.asksForSilence(ping.token())) {
        channel.writeAndFlush(
            new Frame.Ping(window.sentForSilence(clock.nowMs())), channel.voidPromise());
      } else {
        keepAlive();
      }
      return;
    }
    if (frame instanceof Frame.Hello hello) {
      recovery = terms.recovery(hello.source().regionId());
      recovery.ifPresent(region -> region.beforeHello(this));
    } else if (frame instanceof Frame.Notice notice) {
      recovery = terms.recovery(notice.source().regionId());
      recovery.ifPresent(region -> region.beforeNotice(this));
    }
    // A failed write closes the channel, and its end is told once all that came has been read.
    channel.writeAndFlush(frame, channel.voidPromise());
  }

  /** Reports nothing from here on. */
  void close() {
    closed = true;
    if (channel != null) {
      if (window.inFlightBytes() > 0 && channel.isActive()) {
        // Otherwise the kernel would go on sending bytes that the next connection sends again.
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
      }
      channel.close();
    }
  }

  private void lost(String text) {
    if (!closed && !lost) {
      lost = true;
      events.accept(new FeedEvent.Lost(text));
    }
  }

  static String textOf(Throwable cause) {
    if (cause instanceof DecoderException && cause.getCause() instanceof SSLException) {
      return TlsFailure.reason(cause);
    }
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }

  private final class Inbound extends ChannelInboundHandlerAdapter {
    private final HostPort address;
    private boolean awaitsAnswer;

    Inbound(HostPort address) {
      this.address = address;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      if (closed) {
        ctx.close();
        return;
      }
      ByteBuf opening = Unpooled.buffer(Opening.BYTES);
      FrameEncoder.write(Opening.OURS, opening);
      ctx.writeAndFlush(opening, ctx.voidPromise());
      awaitsAnswer = true;
      events.accept(new FeedEvent.Connected());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      awaitsAnswer = false;
      if (!closed && message instanceof Frame.FromReceiver frame) {
        if (frame instanceof Frame.Greeting greeting) {
          version = greeting.version();
        }
        recovery.ifPresent(region -> region.received(frame));
        wire.frameCompleted();
        if (!(frame instanceof Frame.LostAfter || frame instanceof Frame.DeliveredTo)) {
          events.accept(new FeedEvent.Received(frame));
        }
        if (frame instanceof Frame.Pong pong) {
          window
              .acknowledged(pong.token(), clock.nowMs())
              .ifPresent(FeedConnection.this::acknowledged);
        } else if (frame instanceof Frame.Welcome) {
          terms.sessionAccepted();
          reportCapacity();
        }
        return;
      }
      ReferenceCountUtil.release(message);
      lost("the receiver sent a sender's frame");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      ended(textOf(cause));
      ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      ended("connection closed by the receiver");
    }

    private void ended(String text) {
      if (awaitsAnswer && !closed && !lost) {
        terms.openingIgnored(address);
      }
      lost(text);
    }
  }
}
