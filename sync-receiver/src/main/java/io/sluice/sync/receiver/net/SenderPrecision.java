package io.sluice.sync.receiver.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;

/**
 * Learns the unit of a sender's timestamps on one connection, and converts the times of the
 * directives that are sent to it.
 */
final class SenderPrecision extends ChannelDuplexHandler {
  private final TimePrecision own;
  private volatile TimePrecision senders = TimePrecision.MILLISECOND;

  /**
   * Whether a frame that can have timestamps has arrived, so that the unit cannot change anymore.
   */
  private boolean settled;

  /** Creates the handler for a receiver that stores timestamps in {@code own}. */
  SenderPrecision(TimePrecision own) {
    this.own = own;
  }

  TimePrecision get() {
    return senders;
  }

  /** Returns the conversion of the sender's timestamps. Fails if there is a {@link #refusal}. */
  TimeScale scale() {
    return new TimeScale(senders, own);
  }

  /** Returns why the sender's timestamps cannot be stored, or null. */
  Frame.Refused refusal() {
    return senders.isFinerThan(own) ? Refusal.tooFine(senders, own) : null;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Frame.Precision named && !settled) {
      senders = named.precision();
      settled = true;
      return;
    }
    settled |=
        message instanceof Frame.Hello
            || (message instanceof Frame.FromSender frame && ReceiverConnection.asks(frame));
    ctx.fireChannelRead(message);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller has the promise.
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    ctx.write(
        message instanceof Frame.Directives directives && own.isFinerThan(senders)
            ? new Frame.Directives(directives.open().stream().map(this::converted).toList())
            : message,
        promise);
  }

  private Directive converted(Directive directive) {
    return directive instanceof Directive.Request request && !request.kind().isInspection()
        ? request.withTimes(scale().toCoarse(request.selection().times()))
        : directive;
  }
}
