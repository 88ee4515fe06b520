package io.sluice.sync.sender.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.sluice.common.sync.DeliveredDrop;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that the receiver has the drops that a pipe has delivered before (ADR 78). It holds
 * back a HELLO until the drops of overlapping databases are confirmed. A heartbeat waits for all
 * drops, but only for a short time. Each drop is confirmed once per connection. Runs on the
 * channel's event loop.
 */
final class DropExchange extends ChannelDuplexHandler {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** A busy receiver closes the connection after the heartbeat, which would end the exchange. */
  static final long HEARTBEAT_DELAY_MS_MAX = 5_000;

  private final PipeDrops drops;
  private final Set<UUID> confirmed = new HashSet<>();
  private final Queue<Frame.RepeatDrop> toRepeat = new ArrayDeque<>();
  private boolean supported;

  /** The drops of the exchange that is under way; empty if there is none. */
  private List<Frame.RepeatDrop> listed = List.of();

  /** Null unless a frame is held back. */
  private Held held;

  private record Held(Object frame, ChannelPromise promise) {}

  DropExchange(PipeDrops drops) {
    this.drops = drops;
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object frame, ChannelPromise promise) {
    List<Frame.RepeatDrop> due = supported && listed.isEmpty() ? dueBefore(frame) : List.of();
    if (due.isEmpty()) {
      var unused = ctx.write(frame, promise);
      return;
    }
    listed = due;
    Held waiting = new Held(frame, promise);
    held = waiting;
    if (frame instanceof Frame.Heartbeat) {
      var unused =
          ctx.executor()
              .schedule(() -> release(ctx, waiting), HEARTBEAT_DELAY_MS_MAX, TimeUnit.MILLISECONDS);
    }
    var unused = ctx.write(drops.list(due), ctx.voidPromise());
  }

  private List<Frame.RepeatDrop> dueBefore(Object frame) {
    if (frame instanceof Frame.Hello hello) {
      return unconfirmed()
          .filter(one -> DeliveredDrop.overlap(one.drop().database(), hello.database()))
          .toList();
    }
    return frame instanceof Frame.Heartbeat heartbeat && runs(heartbeat.condition().state())
        ? unconfirmed().toList()
        : List.of();
  }

  private static boolean runs(PipeCondition.State state) {
    return state != PipeCondition.State.STOPPED && state != PipeCondition.State.DROPPED;
  }

  private Stream<Frame.RepeatDrop> unconfirmed() {
    return drops.current().stream().filter(one -> !confirmed.contains(one.drop().region()));
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object frame) {
    if (frame instanceof Frame.DropsMissing answer && !listed.isEmpty()) {
      if (answer.failure().isEmpty()) {
        proceed(ctx, answer.regions());
      } else {
        failed(ctx, answer.failure());
      }
      return;
    }
    if (frame instanceof Frame.Greeting greeting) {
      supported = greeting.version() >= Opening.VERSION_5;
    }
    ctx.fireChannelRead(frame);
  }

  private void proceed(ChannelHandlerContext ctx, List<UUID> missing) {
    listed.stream().filter(one -> missing.contains(one.drop().region())).forEach(toRepeat::add);
    if (toRepeat.isEmpty()) {
      listed.forEach(one -> confirmed.add(one.drop().region()));
      listed = List.of();
      release(ctx, held);
    } else {
      var unused = ctx.writeAndFlush(toRepeat.remove(), ctx.voidPromise());
    }
  }

  /** The next handshake or heartbeat tries again. */
  private void failed(ChannelHandlerContext ctx, String failure) {
    String text = "cannot check or repeat the deletion of a database: " + failure;
    if (held != null && held.frame() instanceof Frame.Hello) {
      ctx.fireChannelRead(new Frame.Refused(Refusal.UNAVAILABLE, text));
      var unused = ctx.close();
      return;
    }
    LOG.info("pipe number {}: {}", drops.pipeNumber(), text);
    listed = List.of();
    toRepeat.clear();
    release(ctx, held);
  }

  @SuppressWarnings("ReferenceEquality") // An outdated timer must not release a later, equal frame.
  private void release(ChannelHandlerContext ctx, Held expected) {
    if (held != null && held == expected) {
      held = null;
      if (ctx.channel().isActive()) {
        var unused = ctx.writeAndFlush(expected.frame(), expected.promise());
      }
    }
  }
}
