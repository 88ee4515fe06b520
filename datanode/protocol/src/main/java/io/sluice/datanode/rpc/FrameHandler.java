package io.sluice.datanode.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.util.concurrent.Future;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.datanode.rpc.call.ClientConnection;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: has each frame that {@link FrameReader} gathers answered on the workers,
 * and writes the reply before the next is started. State belongs to the event loop; only {@link
 * #answer} runs on a worker.
 */
final class FrameHandler extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(FrameHandler.class);

  private static final long CHECK_EVERY_MS = 1_000;

  /** An IoTDB sender with a rate limit may pause for a long time between two pieces of a file. */
  private static final long PARTIAL_FILE_IDLE_MS = TimeUnit.HOURS.toMillis(1);

  private final ClientServerOptions options;
  private final ClientServer.Connections connections;
  private final ClientConnection connection;
  private final IotdbSender sender;
  private final MonotonicClock clock;

  private boolean busy;
  private boolean closed;
  private long lastCallMs;
  private Future<?> check;

  /** Whether queries are looked after beside a reply that is being written. */
  private final AtomicBoolean tending = new AtomicBoolean();

  /** These two from {@link #handlerAdded} on. */
  private FrameReader frames;

  private ReplyWriter replies;

  FrameHandler(
      ClientServer.Connections connections,
      ClientConnection.Login login,
      IotdbSender sender,
      boolean compact) {
    this.options = connections.options();
    this.connections = connections;
    this.clock = connections.clock();
    this.sender = sender;
    this.connection =
        new ClientConnection(
            login,
            sender,
            connections.sessions(),
            connections.workers(),
            connections.sessionIds(),
            clock,
            compact);
    this.lastCallMs = clock.nowMs();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    connection.from(ctx.channel().remoteAddress());
    frames =
        new FrameReader(
            ctx,
            () -> sender.admitted() ? connections.senders().inFlight() : connections.inFlight(),
            clock,
            () -> connection.loggedIn() ? options.frameBytesMax() : options.loginFrameBytesMax(),
            () -> startNext(ctx),
            why -> refuse(ctx, why));
    replies = new ReplyWriter(ctx, connections.unread(), clock, why -> refuse(ctx, why));
    watch(ctx);
  }

  /** Looks at times soon, and again until nothing has one: an idle session has no timer. */
  private void watch(ChannelHandlerContext ctx) {
    if (check == null) {
      long inMs = Math.max(1, Math.min(CHECK_EVERY_MS, options.frameStallMs()));
      check =
          ctx.executor()
              .schedule(
                  () -> {
                    check = null;
                    checkTimes(ctx);
                    if (!closed && !idle()) {
                      watch(ctx);
                    }
                  },
                  inMs,
                  TimeUnit.MILLISECONDS);
    }
  }

  private boolean idle() {
    return connection.loggedIn()
        && !busy
        && frames.isEmpty()
        && !connection.hasQueries()
        && !sender.hasPartialFiles()
        && options.sessionIdleMs() == 0;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (closed) {
      bytes.release();
      return;
    }
    watch(ctx);
    if (sender.admitted()) {
      // A pipe must make progress on any link, however slow.
      frames.restartDeadline();
    }
    frames.add(bytes);
  }

  private void startNext(ChannelHandlerContext ctx) {
    if (busy || closed || !frames.hasNext()) {
      return;
    }
    FrameReader.Frame next = frames.next();
    busy = true;
    try {
      Executor workers =
          sender.admitted() ? connections.senders().workers() : connections.workers();
      workers.execute(() -> answer(ctx, next));
    } catch (RejectedExecutionException e) {
      next.reservation().release();
      busy = false;
      refuse(ctx, "no worker is free, the node is stopping");
    }
  }

  /** Worker thread. */
  private void answer(ChannelHandlerContext ctx, FrameReader.Frame call) {
    ClientConnection.Reply reply = new ClientConnection.Reply.Close("an error of this node");
    try {
      reply = connection.answer(call.bytes(), ctx.alloc());
    } finally {
      // Also after an error that could not even be logged: else the client would wait for ever.
      if (reply instanceof ClientConnection.Reply.Later later) {
        later
            .reply()
            .exceptionally(e -> new ClientConnection.Reply.Close("an error of this node"))
            .thenAccept(now -> handBack(ctx, call, now));
      } else {
        handBack(ctx, call, reply);
      }
    }
  }

  private void handBack(
      ChannelHandlerContext ctx, FrameReader.Frame call, ClientConnection.Reply reply) {
    try {
      ctx.executor()
          .execute(
              () -> {
                call.reservation().release();
                answered(ctx, reply);
              });
    } catch (RejectedExecutionException e) {
      LOG.debug("The port was closed during a call", e);
      call.reservation().release();
      if (reply instanceof ClientConnection.Reply.Send send) {
        send.bytes().release();
      }
      connection.end();
    }
  }

  private void answered(ChannelHandlerContext ctx, ClientConnection.Reply reply) {
    if (reply instanceof ClientConnection.Reply.Close close) {
      if (closed) {
        finished(ctx);
      } else {
        busy = false;
        refuse(ctx, close.why());
      }
      return;
    }
    ByteBuf bytes = ((ClientConnection.Reply.Send) reply).bytes();
    if (closed) {
      bytes.release();
      finished(ctx);
      return;
    }
    replies.write(
        bytes,
        () -> {
          connection.replyTaken();
          finished(ctx);
        });
  }

  private void finished(ChannelHandlerContext ctx) {
    busy = false;
    lastCallMs = clock.nowMs();
    if (closed) {
      endSession();
      return;
    }
    startNext(ctx);
    frames.read();
  }

  private void checkTimes(ChannelHandlerContext ctx) {
    long nowMs = clock.nowMs();
    if (closed) {
      return;
    }
    frames.refuseStalled(nowMs, options.frameStallMs());
    if (closed) {
      return;
    }
    if (replies.stalled(options.queryIdleMs(), nowMs)) {
      refuse(ctx, "nothing of its reply was taken for " + options.queryIdleMs() + " ms");
      return;
    }
    if (replies.writing() && connection.hasIdleQueries()) {
      tendBesideReply();
      return;
    }
    if (busy || frames.hasNext()) {
      return;
    }
    if (!connection.loggedIn() && nowMs - lastCallMs > options.loginWaitMs()) {
      refuse(ctx, "no session within " + options.loginWaitMs() + " ms");
    } else if (options.sessionIdleMs() > 0 && nowMs - lastCallMs > options.sessionIdleMs()) {
      refuse(ctx, "the session was idle for " + options.sessionIdleMs() + " ms");
    } else if (sender.hasPartialFiles()
        && nowMs - lastCallMs > PARTIAL_FILE_IDLE_MS
        && frames.isEmpty()) {
      refuse(ctx, "the rest of a file did not come within " + PARTIAL_FILE_IDLE_MS + " ms");
    } else if (connection.hasIdleQueries()) {
      onWorkers(ctx, connection::tendQueries);
    }
  }

  /** A client that stops in the middle of a reply may go on for minutes. */
  private void tendBesideReply() {
    if (tending.compareAndSet(false, true)) {
      try {
        connections
            .workers()
            .execute(
                () -> {
                  connection.tendQueries();
                  tending.set(false);
                });
      } catch (RejectedExecutionException e) {
        tending.set(false);
        LOG.debug("no worker is free to pause a query", e);
      }
    }
  }

  private void onWorkers(ChannelHandlerContext ctx, Runnable cleanUp) {
    busy = true;
    long lastBeforeMs = lastCallMs;
    try {
      connections.workers().execute(() -> cleaned(ctx, cleanUp, lastBeforeMs));
    } catch (RejectedExecutionException e) {
      busy = false;
      refuse(ctx, "no worker is free, the node is stopping");
    }
  }

  /** Worker thread. */
  private void cleaned(ChannelHandlerContext ctx, Runnable cleanUp, long lastBeforeMs) {
    cleanUp.run();
    try {
      ctx.executor()
          .execute(
              () -> {
                finished(ctx);
                lastCallMs = lastBeforeMs;
              });
    } catch (RejectedExecutionException e) {
      LOG.debug("The port was closed during a clean-up", e);
      connection.end();
    }
  }

  private void refuse(ChannelHandlerContext ctx, String why) {
    LOG.warn("Closed client connection {}: {}", ctx.channel().remoteAddress(), why);
    end();
    ctx.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    end();
    ctx.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    end();
  }

  private void end() {
    if (closed) {
      return;
    }
    closed = true;
    if (check != null) {
      check.cancel(false);
    }
    frames.close();
    if (!busy) {
      endSession();
    }
  }

  /** The session's queries pin files: closing them may block, so a worker does it. */
  private void endSession() {
    try {
      connections.workers().execute(connection::end);
    } catch (RejectedExecutionException e) {
      connection.end();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    // The latter is a TLS record that is none.
    if (cause instanceof java.io.IOException || cause instanceof DecoderException) {
      LOG.debug("Client connection {} broke", ctx.channel().remoteAddress(), cause);
    } else {
      LOG.error("Client connection {} failed", ctx.channel().remoteAddress(), cause);
    }
    ctx.close();
  }
}
