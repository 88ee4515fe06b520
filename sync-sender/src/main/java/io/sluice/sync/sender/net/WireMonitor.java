package io.sluice.sync.sender.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.FileRegion;
import io.sluice.common.time.MonotonicClock;
import java.util.function.LongConsumer;

/**
 * Observes a connection's bytes before they are decrypted and decoded. On a slow link, one TLS
 * record or frame can take longer than a time-out. Runs on the channel's event loop.
 */
final class WireMonitor extends ChannelDuplexHandler {
  private final MonotonicClock clock;
  private final LongConsumer firstRoundTrip;
  private final Runnable partialProgress;
  private LongConsumer sentBytes = bytes -> {};
  private LongConsumer traffic = bytes -> {};
  private long firstSentAtMs;
  private boolean sent;
  private boolean answered;
  private boolean withinFrame;

  /**
   * Creates a monitor, which must be the first handler of its channel.
   *
   * @param firstRoundTrip gets the milliseconds between the first bytes sent and the first received
   * @param partialProgress runs when TCP has connected, and when bytes that complete no frame
   *     arrive
   */
  WireMonitor(MonotonicClock clock, LongConsumer firstRoundTrip, Runnable partialProgress) {
    this.clock = clock;
    this.firstRoundTrip = firstRoundTrip;
    this.partialProgress = partialProgress;
  }

  /** Records that the bytes being read have completed a frame. */
  void frameCompleted() {
    withinFrame = false;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    partialProgress.run();
    ctx.fireChannelActive();
  }

  void countSentBytes(LongConsumer counter) {
    sentBytes = counter;
  }

  /** Reports the length of everything that is written or read. */
  void countTraffic(LongConsumer counter) {
    traffic = counter;
  }

  private void wrote(long bytes) {
    sentBytes.accept(bytes);
    traffic.accept(bytes);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller has the promise.
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes) {
      wrote(bytes.readableBytes());
    } else if (message instanceof FileRegion file) {
      wrote(file.count());
    }
    ctx.write(message, promise);
  }

  @Override
  public void flush(ChannelHandlerContext ctx) {
    if (!sent) {
      sent = true;
      firstSentAtMs = clock.nowMs();
    }
    ctx.flush();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    if (bytes instanceof ByteBuf received) {
      traffic.accept(received.readableBytes());
    }
    if (sent && !answered) {
      answered = true;
      firstRoundTrip.accept(clock.nowMs() - firstSentAtMs);
    }
    withinFrame = true;
    ctx.fireChannelRead(bytes);
    if (withinFrame) {
      partialProgress.run();
    }
  }
}
