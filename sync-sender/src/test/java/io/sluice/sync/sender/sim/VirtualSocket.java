package io.sluice.sync.sender.sim;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.FileRegion;
import io.netty.channel.socket.DuplexChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.Channels;
import java.util.Arrays;

/** One end of a connection over a {@link VirtualLink}. */
final class VirtualSocket extends AbstractChannel implements DuplexChannel {
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);
  private static final SocketAddress ADDRESS =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

  private final VirtualLink link;
  private final VirtualLink.Direction outgoing;
  private VirtualSocket peer;
  private boolean open = true;
  private boolean discardsAtClose;

  private final ChannelConfig config =
      new DefaultChannelConfig(this) {
        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
          discardsAtClose |= option.equals(ChannelOption.SO_LINGER);
          return true;
        }
      };

  VirtualSocket(VirtualLink link, VirtualLink.Direction outgoing) {
    super(null);
    this.link = link;
    this.outgoing = outgoing;
  }

  void pairWith(VirtualSocket other) {
    peer = other;
    other.peer = this;
  }

  /** Ends the connection as the network does, and discards what has not been transmitted. */
  void abort() {
    if (open) {
      discardsAtClose = true;
      unsafe().close(unsafe().voidPromise());
    }
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new AbstractUnsafe() {
      @Override
      public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        link.connect(
            VirtualSocket.this,
            () -> {
              promise.trySuccess();
              pipeline().fireChannelActive();
            });
      }
    };
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer messages) throws IOException {
    var written = new ByteArrayOutputStream();
    for (Object message = messages.current(); message != null; message = messages.current()) {
      if (message instanceof FileRegion file) {
        file.transferTo(Channels.newChannel(written), 0);
      } else {
        written.write(ByteBufUtil.getBytes((ByteBuf) message));
      }
      messages.remove();
    }
    byte[] all = written.toByteArray();
    for (int at = 0; at < all.length; at += VirtualLink.SEGMENT_BYTES) {
      byte[] segment =
          Arrays.copyOfRange(all, at, Math.min(all.length, at + VirtualLink.SEGMENT_BYTES));
      outgoing.send(this, segment.length, () -> peer.receive(segment));
    }
  }

  private void receive(byte[] segment) {
    if (open) {
      pipeline().fireChannelRead(Unpooled.wrappedBuffer(segment)).fireChannelReadComplete();
    }
  }

  @Override
  protected void doClose() {
    open = false;
    link.closed(this);
    if (discardsAtClose || !link.isUp()) {
      outgoing.discard(this);
    }
    if (peer != null) {
      outgoing.send(this, 0, peer::abort);
    }
  }

  @Override
  public ChannelFuture shutdownOutput() {
    // A listener of the last write calls this before that write is queued.
    eventLoop().execute(() -> outgoing.send(this, 0, peer::abort));
    return newSucceededFuture();
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isActive() {
    return open && peer != null;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return loop instanceof VirtualLoop;
  }

  @Override
  protected SocketAddress localAddress0() {
    return ADDRESS;
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return ADDRESS;
  }

  @Override
  protected void doBeginRead() {}

  @Override
  protected void doBind(SocketAddress local) {
    throw new UnsupportedOperationException();
  }

  @Override
  protected void doDisconnect() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChannelFuture shutdownOutput(ChannelPromise promise) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChannelFuture shutdownInput() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChannelFuture shutdownInput(ChannelPromise promise) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChannelFuture shutdown() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChannelFuture shutdown(ChannelPromise promise) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isInputShutdown() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isOutputShutdown() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isShutdown() {
    throw new UnsupportedOperationException();
  }
}
