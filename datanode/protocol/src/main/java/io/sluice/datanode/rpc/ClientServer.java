package io.sluice.datanode.rpc;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.internal.PlatformDependent;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.session.Sessions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client port. Binds on construction; closing stops listening, closes every connection and lets
 * running calls end for a short time. Thread-safe.
 */
public final class ClientServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClientServer.class);
  private static final int EVENT_LOOPS = 2;

  private static final int STOP_WAIT_SECONDS = 5;

  private static final String TLS_ONLY =
      "this DataNode accepts only TLS clients (enable_thrift_ssl=true,"
          + " thrift_ssl_accept_plain_clients=false)";

  /** Part of the direct memory that replies may take which nobody reads. */
  private static final int UNREAD_PART = 4;

  private final ClientServerOptions options;
  private final EventLoopGroup loops;
  private final Lane workers;
  private final InFlightBytes inFlight;
  private final SenderResources senders;
  private final UnreadReplies unread;
  private final AtomicInteger connections = new AtomicInteger();
  private final Channel listener;

  /** Of a port without TLS. */
  public ClientServer(
      ClientServerOptions options, Sessions sessions, ProtocolSwitch other, MonotonicClock clock)
      throws IOException {
    this(options, sessions, other, () -> PortSecurity.NONE, clock);
  }

  /**
   * @param sessions logs the clients in
   * @param other what else may arrive on the port
   * @param security asked for each new connection
   * @throws IOException naming host and port when the address cannot be bound
   */
  public ClientServer(
      ClientServerOptions options,
      Sessions sessions,
      ProtocolSwitch other,
      Supplier<PortSecurity> security,
      MonotonicClock clock)
      throws IOException {
    this.options = options;
    this.inFlight = new InFlightBytes(options.inFlightBytesMax());
    this.unread = new UnreadReplies(PlatformDependent.maxDirectMemory() / UNREAD_PART);
    this.loops =
        new MultiThreadIoEventLoopGroup(
            EVENT_LOOPS, new DefaultThreadFactory("client-io", true), NioIoHandler.newFactory());
    // A connection has at most one call and one clean-up with the workers.
    this.workers = Lane.of("client-call", options.workers(), 2 * options.connectionsMax());
    this.senders = SenderResources.of(options);
    AtomicLong sessionIds = new AtomicLong();
    Connections admitted =
        new Connections(
            options,
            sessions,
            inFlight,
            unread,
            workers,
            senders,
            security,
            new RefusalLog(clock),
            clock,
            sessionIds::incrementAndGet);
    try {
      this.listener =
          TcpListener.bind(
              loops,
              options.host(),
              options.port(),
              security,
              channel -> admit(channel, admitted, other));
    } catch (IOException e) {
      stopThreads();
      throw e;
    }
  }

  private void admit(SocketChannel channel, Connections admitted, ProtocolSwitch other) {
    if (connections.incrementAndGet() > options.connectionsMax()) {
      connections.decrementAndGet();
      LOG.warn(
          "Closed a connection from {}: {} are open already",
          channel.remoteAddress(),
          options.connectionsMax());
      channel.close();
      return;
    }
    channel.closeFuture().addListener(closed -> connections.decrementAndGet());
    channel.pipeline().addLast(new FirstBytes(admitted, other, false));
  }

  /** The port listened on. */
  public int port() {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /** Connections open now, senders' included. */
  public int connections() {
    return connections.get();
  }

  /** Bytes of client frames held now. */
  public long inFlightBytes() {
    return inFlight.used() + senders.inFlight().used();
  }

  /** Bytes of replies that clients have not taken whole. */
  long unreadBytes() {
    return unread.bytes();
  }

  @Override
  public void close() {
    listener.close().awaitUninterruptibly();
    stopThreads();
  }

  private void stopThreads() {
    loops.shutdownGracefully(0, STOP_WAIT_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    senders.workers().stop(TimeUnit.SECONDS.toMillis(STOP_WAIT_SECONDS));
    workers.stop(TimeUnit.SECONDS.toMillis(STOP_WAIT_SECONDS));
  }

  /** What every connection of this port shares. */
  record Connections(
      ClientServerOptions options,
      Sessions sessions,
      InFlightBytes inFlight,
      UnreadReplies unread,
      Lane workers,
      SenderResources senders,
      Supplier<PortSecurity> security,
      RefusalLog refusals,
      MonotonicClock clock,
      LongSupplier sessionIds) {
    /** Logs and throws the refusal if a client must use TLS to log in, and does not. */
    void requireTls(InetAddress peer, boolean encrypted) throws StatusException {
      PortSecurity port = security.get();
      Optional<String> refusal =
          encrypted || port.plainClients()
              ? port.passwordRefusal(peer, encrypted)
              : Optional.of(TLS_ONLY);
      if (refusal.isPresent()) {
        if (refusals.isNews(refusal.get())) {
          LOG.warn("Refused a login: {}", refusal.get());
        }
        throw new StatusException(StatusCode.EXECUTE_ERROR, refusal.get());
      }
    }
  }
}
