package io.sluice.sync.sender.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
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

  private long firstSentAtMs;
  private boolean sent;
  private boolean answered;
  private boolean withinFrame;

  /**
   * Creates a monitor, which must precede the TLS handler of its channel.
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
