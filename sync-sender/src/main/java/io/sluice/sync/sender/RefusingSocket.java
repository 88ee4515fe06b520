package io.sluice.sync.sender;

import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;

/** Fails to connect without sending a packet. */
final class RefusingSocket extends NioSocketChannel {
  private final String reason;

  RefusingSocket(String reason) {
    this.reason = reason;
  }

  @Override
  protected boolean doConnect(SocketAddress remote, SocketAddress local) throws IOException {
    throw new IOException(reason);
  }
}
