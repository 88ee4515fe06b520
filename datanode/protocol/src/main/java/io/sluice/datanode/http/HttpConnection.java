package io.sluice.datanode.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.sluice.common.tls.TlsFailure;
import io.sluice.datanode.session.Session;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the requests of one connection through their states, one at a time. Event loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class HttpConnection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

  /**
   * A response is sent in pieces, so that it needs little direct memory and progress is visible.
   */
  private static final int PIECE_BYTES = 32 << 10;

  /** On average, a body must arrive at this rate or faster: 2 kbit/s. */
  private static final int MS_PER_BYTE_MAX = 4;

  private enum State {
    /** Between requests, or reading a head. */
    IDLE,
    LOGGING_IN,
    READING_BODY,
    RUNNING,
    RESPONDING,
    /** Discarding input after the last response, which an immediate close could destroy. */
    LINGERING
  }

  private final HttpServer.Shared server;
  private final InetAddress peer;
  private final String address;

  /** Decoded messages that wait for their turn. There are at most those of one read. */
  private final Queue<Object> pending = new ArrayDeque<>();

  private ChannelHandlerContext ctx;
  private State state = State.IDLE;
  private Exchange exchange;
  private HttpRequest request;
  private boolean requestComplete;
  private boolean headStarted;
  private boolean draining;
  private long bodyDeadlineMs;
  private Future<?> timeout;

  HttpConnection(HttpServer.Shared server, InetAddress peer) {
    this.server = server;
    this.peer = peer;
    this.address = peer.getHostAddress();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    this.ctx = ctx;
    timeout = ctx.executor().newSucceededFuture(null);
    expireIn(server.options().stallMs());
    server.idle().add(ctx.channel());
  }

  /** Called for all bytes before they are decoded, so that a stalled head is noticed. */
  void bytesArrived() {
    if (state == State.IDLE && !headStarted) {
      headStarted = true;
      expireIn(server.options().stallMs());
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    pending.add(message);
    drain();
  }

  private void drain() {
    if (draining) {
      return;
    }
    draining = true;
    while (!pending.isEmpty() && reading()) {
      Object message = pending.remove();
      try {
        if (state == State.IDLE && message instanceof HttpRequest head) {
          begin(head);
        } else if (state == State.READING_BODY && message instanceof HttpContent content) {
          receive(content);
        }
      } catch (HttpException | RuntimeException e) {
        respond(exchange.failure(e));
      } finally {
        ReferenceCountUtil.release(message);
      }
    }
    draining = false;
    // A client may close its sending side after the request, so nothing is read while it waits.
    ctx.channel().config().setAutoRead(reading());
  }

  private boolean reading() {
    return state == State.IDLE || state == State.READING_BODY || state == State.LINGERING;
  }

  private void begin(HttpRequest head) throws HttpException {
    timeout.cancel(false);
    server.idle().remove(ctx.channel());
    request = head;
    exchange = new Exchange(server, address);
    requestComplete =
        head.decoderResult().isSuccess()
            && !HttpUtil.isTransferEncodingChunked(head)
            && HttpUtil.getContentLength(head, 0L) == 0;
    exchange.begin(head, peer, ctx.pipeline().get(SslHandler.class) != null);
    if (exchange.route().authenticated()) {
      state = State.LOGGING_IN;
      server.logins().logIn(exchange.head()).whenCompleteAsync(this::loggedIn, ctx.executor());
    } else {
      readBody();
    }
  }

  private void loggedIn(Session session, Throwable failure) {
    exchange.setSession(session);
    if (failure != null) {
      respond(exchange.failure(failure));
    } else {
      readBody();
    }
    drain();
  }

  private void readBody() {
    state = State.READING_BODY;
    if (!ctx.channel().isActive()) {
      release();
      return;
    }
    if (HttpUtil.is100ContinueExpected(request)) {
      ctx.writeAndFlush(
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
    bodyDeadlineMs = server.clock().nowMs() + server.options().stallMs();
    expireIn(server.options().stallMs());
  }

  private void receive(HttpContent content) throws HttpException {
    Exchange.checkDecoded(content.decoderResult());
    long nowMs = server.clock().nowMs();
    bodyDeadlineMs =
        Math.min(
            nowMs + server.options().stallMs(),
            bodyDeadlineMs + (long) content.content().readableBytes() * MS_PER_BYTE_MAX);
    exchange.append(content.content());
    if (content instanceof LastHttpContent) {
      timeout.cancel(false);
      requestComplete = true;
      Exchange running = exchange;
      server.workers().execute(running.route().workload(), () -> run(running));
      state = State.RUNNING;
    }
  }

  /** Runs on a worker. */
  private void run(Exchange running) {
    Response response = running.run();
    if (!ctx.executor().isShuttingDown()) {
      ctx.executor().execute(() -> respond(response));
    }
  }

  private void respond(Response response) {
    state = State.RESPONDING;
    exchange.releaseRequest();
    server.log().answered(exchange.route(), response.status().code());
    boolean keepAlive = requestComplete && HttpUtil.isKeepAlive(request);
    HttpHeaders headers = response.headers();
    if (!headers.contains(HttpHeaderNames.CACHE_CONTROL)) {
      headers.set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
    }
    if (exchange.knowsLength()) {
      headers.setInt(HttpHeaderNames.CONTENT_LENGTH, response.body().readableBytes());
    }
    headers
        .set("x-content-type-options", "nosniff")
        .set(
            HttpHeaderNames.CONNECTION,
            keepAlive ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
    ctx.write(new DefaultHttpResponse(HttpVersion.HTTP_1_1, response.status(), headers));
    sendPiece(response.body(), keepAlive);
  }

  private void sendPiece(ByteBuf body, boolean keepAlive) {
    // The system wakes a sender only when much of the socket's buffer is free, which takes long on
    // a slow link.
    expireIn(4 * server.options().stallMs());
    ByteBuf piece = ctx.alloc().ioBuffer(Math.min(PIECE_BYTES, body.readableBytes()));
    piece.writeBytes(body, Math.min(PIECE_BYTES, body.readableBytes()));
    ChannelFuture sent =
        ctx.writeAndFlush(
            body.isReadable() ? new DefaultHttpContent(piece) : new DefaultLastHttpContent(piece));
    sent.addListener(
        result -> {
          if (!result.isSuccess()) {
            release();
            ctx.close();
          } else if (body.isReadable()) {
            ctx.executor().execute(() -> sendPiece(body, keepAlive));
          } else {
            responded(keepAlive);
          }
        });
  }

  private void responded(boolean keepAlive) {
    release();
    server.idle().add(ctx.channel());
    if (keepAlive) {
      state = State.IDLE;
      headStarted = false;
      expireIn(server.options().idleMs());
    } else if (requestComplete) {
      ctx.close();
    } else {
      expireIn(server.options().stallMs());
    }
    drain();
  }

  private void expireIn(long delayMs) {
    timeout.cancel(false);
    if (ctx.channel().isOpen()) {
      timeout = ctx.executor().schedule(this::expired, delayMs, TimeUnit.MILLISECONDS);
    }
  }

  private void expired() {
    long leftMs = bodyDeadlineMs - server.clock().nowMs();
    if (state == State.READING_BODY && leftMs > 0) {
      expireIn(leftMs);
    } else if (state == State.READING_BODY || (state == State.IDLE && headStarted)) {
      if (state == State.IDLE) {
        exchange = new Exchange(server, address);
      }
      requestComplete = false;
      String message =
          "The request has stalled for more than the limit of %d ms. Send it again."
              .formatted(server.options().stallMs());
      respond(exchange.failure(new HttpException(HttpResponseStatus.REQUEST_TIMEOUT, message)));
    } else {
      if (state == State.RESPONDING) {
        server.log().aborted(address, "the client has stopped reading its response");
      }
      ctx.close();
    }
  }

  /** Ends the current exchange. Further input is discarded unless the state is changed. */
  private void release() {
    state = State.LINGERING;
    timeout.cancel(false);
    if (exchange != null) {
      exchange.close();
      exchange = null;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    pending.forEach(ReferenceCountUtil::release);
    pending.clear();
    server.idle().remove(ctx.channel());
    // In the other states, a login, a handler or a write is under way and ends the exchange.
    if (reading()) {
      release();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
      server
          .log()
          .aborted(address, "the TLS handshake failed: " + TlsFailure.reason(handshake.cause()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    LOG.debug("The HTTP connection from {} broke", address, cause);
    ctx.close();
  }
}
