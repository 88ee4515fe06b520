package io.sluice.sync.sender.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.sluice.common.config.HostPort;
import io.sluice.common.thread.NodeRuntime;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.core.RateLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;

/**
 * A connection for calls whose requests and responses each begin with their length, as in Thrift.
 * It uses the TLS settings and the rate limit of a pipe. Calls block, and one thread makes them.
 * Any thread may close the connection.
 */
public final class CallConnection implements AutoCloseable {
  private static final int RESPONSE_BYTES_MAX = 16 << 20;

  /** A request may take as long as it would at this rate, in addition to the call's time-out. */
  private static final long SLOWEST_BYTES_PER_SECOND = 1_024;

  private static final long LIMIT_CHECK_MS = 250;

  private final HostPort address;
  private final CurrentTerms terms;
  private final MonotonicClock clock;
  private final LongAdder sentBytes = new LongAdder();
  private final LongAdder receivedBytes = new LongAdder();
  private final CompletableFuture<Void> connected = new CompletableFuture<>();

  /** Completes with the reason why the connection has ended. */
  private final CompletableFuture<String> ended = new CompletableFuture<>();

  private final Channel channel;
  private volatile CompletableFuture<byte[]> response = new CompletableFuture<>();

  /** Begins to connect. {@link #awaitConnected} must precede the first call. */
  public CallConnection(
      HostPort address, CurrentTerms terms, EventLoop loop, MonotonicClock clock) {
    this.address = address;
    this.terms = terms;
    this.clock = clock;
    var traffic = new TrafficCounter(terms::count, () -> 0);
    traffic.listen(
        (sent, received) -> {
          sentBytes.add(sent);
          receivedBytes.add(received);
        });
    this.channel = SinkChannel.open(loop, address, terms, traffic, this::addHandlers, this::end);
  }

  private void addHandlers(Channel made) {
    made.pipeline()
        .addLast(
            new LengthFieldBasedFrameDecoder(
                RESPONSE_BYTES_MAX, 0, Integer.BYTES, 0, Integer.BYTES),
            new Responses());
  }

  /** Waits until TCP and TLS are established. */
  public void awaitConnected(long timeoutMs) throws IOException {
    await(connected, timeoutMs);
  }

  /** Sends a request and returns the response. Any failure closes the connection. */
  @SuppressWarnings("FutureReturnValueIgnored") // A failed write reaches exceptionCaught.
  public byte[] call(byte[] request, long timeoutMs) throws IOException {
    awaitTurn(request.length);
    var answer = new CompletableFuture<byte[]>();
    response = answer;
    if (ended.isDone()) {
      throw new IOException(ended.join());
    }
    byte[] length = ByteBuffer.allocate(Integer.BYTES).putInt(request.length).array();
    channel.writeAndFlush(Unpooled.wrappedBuffer(length, request), channel.voidPromise());
    return await(answer, timeoutMs + request.length * 1_000L / SLOWEST_BYTES_PER_SECOND);
  }

  private void awaitTurn(int bytes) throws IOException {
    RateLimit.Turn turn = terms.limit().take(bytes, clock.nowMs());
    while (turn.atMs() > clock.nowMs() && terms.limit().holds(turn)) {
      pause(Math.min(LIMIT_CHECK_MS, turn.atMs() - clock.nowMs()));
    }
  }

  /** Waits for the given time, and fails as soon as the connection ends. */
  public void pause(long ms) throws IOException {
    var idle = new CompletableFuture<byte[]>();
    response = idle;
    if (ended.isDone()) {
      throw new IOException(ended.join());
    }
    await(NodeRuntime.orAfter(ms, null, idle), Long.MAX_VALUE);
  }

  private <T> T await(CompletableFuture<T> result, long timeoutMs) throws IOException {
    try {
      return result.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      close();
      throw new IOException(e.getCause().getMessage(), e);
    } catch (TimeoutException e) {
      close();
      throw new IOException(address + " has not answered for " + timeoutMs + " ms", e);
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw new IOException("this node is closing", e);
    }
  }

  public boolean isOpen() {
    return !ended.isDone();
  }

  /** Returns the number of bytes written so far, after encryption. */
  public long sentBytes() {
    return sentBytes.sum();
  }

  /** Returns the number of bytes read so far, before decryption. */
  public long receivedBytes() {
    return receivedBytes.sum();
  }

  private void end(String reason) {
    ended.complete(reason);
    var failure = new IOException(ended.join());
    connected.completeExceptionally(failure);
    response.completeExceptionally(failure);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on when the channel closes.
  public void close() {
    end("the connection was closed");
    if (channel.isOpen()) {
      channel.close();
    }
  }

  private final class Responses extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    public void channelActive(ChannelHandlerContext ctx) {
      connected.complete(null);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf frame) {
      response.complete(ByteBufUtil.getBytes(frame));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on when the channel closes.
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      end(FeedConnection.textOf(cause));
      ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      end("connection closed by the receiver");
    }
  }
}
