package io.sluice.datanode.http;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.datanode.rpc.TcpListener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The HTTP port. It listens from its construction until it is closed. Thread-safe. */
public final class HttpServer implements AutoCloseable {
  /** The limit of the request line, and of all headers together. */
  static final int HEAD_BYTES_MAX = 16 << 10;

  private static final int CHUNK_BYTES_MAX = 64 << 10;
  private static final int LOGIN_THREADS = 8;

  private static final int STOP_WAIT_SECONDS = 5;

  private final EventLoopGroup loop;
  private final Lane loginThreads;
  private final Shared shared;
  private final AtomicInteger connections = new AtomicInteger();
  private final Channel listener;

  /** What all connections share. */
  record Shared(
      HttpOptions options,
      Router router,
      IdleConnections idle,
      Logins logins,
      Workers workers,
      MemoryBudget requestMemory,
      MemoryBudget responseMemory,
      Supplier<PortSecurity> security,
      RequestLog log,
      MonotonicClock clock) {}

  /**
   * Starts to listen, and registers the metrics of the port.
   *
   * @param security asked for each connection and request, since a reload can change it
   * @throws IOException if the address cannot be bound
   */
  public HttpServer(
      HttpOptions options,
      List<Route> routes,
      Authenticator authenticator,
      Supplier<PortSecurity> security,
      MeterRegistry registry,
      MonotonicClock clock)
      throws IOException {
    loop =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("http-io", true), NioIoHandler.newFactory());
    // A connection has at most one login at a time.
    loginThreads = Lane.of("http-login", LOGIN_THREADS, 2 * options.connectionsMax());
    shared =
        new Shared(
            options,
            new Router(routes),
            new IdleConnections(),
            new Logins(authenticator, loginThreads),
            new Workers(),
            requestMemory(options.requestMemoryBytes()),
            responseMemory(options.responseMemoryBytes()),
            security,
            new RequestLog(registry, clock),
            clock);
    registerGauges(registry);
    try {
      listener =
          TcpListener.bind(loop, options.host(), options.port(), shared.security(), this::admit);
    } catch (IOException e) {
      stopThreads();
      throw e;
    }
  }

  private static MemoryBudget requestMemory(long bytes) {
    String message =
        "The parsed request would exceed the limit of %d bytes of memory. Send smaller requests."
            .formatted(bytes);
    return new MemoryBudget(
        "requests",
        bytes,
        bytes,
        () -> new HttpException(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, message));
  }

  private static MemoryBudget responseMemory(long bytes) {
    String message =
        "The result exceeds the limit of %d bytes. Narrow the query, or use LIMIT and OFFSET."
            .formatted(bytes / 2);
    return new MemoryBudget(
        "responses",
        bytes,
        bytes / 2,
        () ->
            new HttpException(
                HttpResponseStatus.BAD_REQUEST, StatusCode.RESULT_TOO_LARGE, message));
  }

  private void registerGauges(MeterRegistry registry) {
    Gauge.builder("sluice.http.connections", connections::get)
        .description("Open HTTP connections")
        .register(registry);
    Gauge.builder("sluice.http.request.memory.bytes", shared.requestMemory()::usedBytes)
        .description("Memory that the bodies of HTTP requests occupy")
        .register(registry);
    Gauge.builder("sluice.http.response.memory.bytes", shared.responseMemory()::usedBytes)
        .description("Memory that query results occupy until they have been sent over HTTP")
        .register(registry);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a connection to close.
  private void admit(SocketChannel channel) {
    String address = channel.remoteAddress().getAddress().getHostAddress();
    channel.closeFuture().addListener(closed -> connections.decrementAndGet());
    if (connections.incrementAndGet() > shared.options().connectionsMax()) {
      Channel idle = shared.idle().takeOldest();
      if (idle == null) {
        shared
            .log()
            .aborted(
                address,
                shared.options().connectionsMax()
                    + " requests are in progress, which is the limit");
        channel.close();
        return;
      }
      idle.close();
    }
    HttpConnection connection = new HttpConnection(shared, channel.remoteAddress().getAddress());
    TlsIdentity identity = shared.security().get().identity();
    if (identity != null) {
      channel.pipeline().addLast(new OptionalSslHandler(identity.listening()));
    }
    channel
        .pipeline()
        .addLast(
            new ChannelInboundHandlerAdapter() {
              @Override
              public void channelRead(ChannelHandlerContext ctx, Object bytes) {
                connection.bytesArrived();
                ctx.fireChannelRead(bytes);
              }
            },
            new HttpServerCodec(
                new HttpDecoderConfig()
                    .setMaxInitialLineLength(HEAD_BYTES_MAX)
                    .setMaxHeaderSize(HEAD_BYTES_MAX)
                    .setMaxChunkSize(CHUNK_BYTES_MAX)),
            connection);
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /** Closes all connections, and gives running handlers a few seconds to end. */
  @Override
  public void close() {
    listener.close().awaitUninterruptibly();
    stopThreads();
  }

  private void stopThreads() {
    loop.shutdownGracefully(0, STOP_WAIT_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    loginThreads.shutdownNow();
    shared.workers().stop(STOP_WAIT_SECONDS, shared.clock());
  }
}
