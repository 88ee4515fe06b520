package io.sluice.sync.sender.net;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import java.security.SecureRandom;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The identity of this process, by which receivers tell it from a running copy (ADR 77).
 * Thread-safe.
 */
public final class OwnProcess {
  private final UUID clusterId;
  private final int dataNode;
  private final long number = new SecureRandom().nextLong();

  /** The clusters that have refused this process as a copy. They forget that when they restart. */
  private final Set<UUID> refusedBy = ConcurrentHashMap.newKeySet();

  /** Draws a new identity. */
  public OwnProcess(UUID clusterId, int dataNode) {
    this.clusterId = clusterId;
    this.dataNode = dataNode;
  }

  void refusedAsCopyBy(UUID receiver) {
    refusedBy.add(receiver);
  }

  void acceptedBy(UUID receiver) {
    refusedBy.remove(receiver);
  }

  /** Returns the handler that names this process on a connection and answers liveness checks. */
  ChannelHandler newHandler() {
    return new Responder();
  }

  private final class Responder extends ChannelInboundHandlerAdapter {
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      if (message instanceof Frame.LivenessCheck) {
        ctx.writeAndFlush(new Frame.Alive(), ctx.voidPromise());
        return;
      }
      if (message instanceof Frame.Greeting greeting && greeting.version() >= Opening.VERSION_5) {
        // The connection's first request flushes it.
        ctx.write(
            new Frame.SenderProcess(
                clusterId, dataNode, number, refusedBy.contains(greeting.clusterId())),
            ctx.voidPromise());
      }
      ctx.fireChannelRead(message);
    }
  }
}
