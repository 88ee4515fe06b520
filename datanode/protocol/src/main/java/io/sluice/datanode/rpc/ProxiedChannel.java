package io.sluice.datanode.rpc;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;

/** An accepted connection that can report the peer behind a proxy as its remote address. */
final class ProxiedChannel extends NioSocketChannel {
  /** Null unless a proxy has named the peer. */
  private volatile InetSocketAddress peer;

  private ProxiedChannel(Channel listener, SocketChannel socket) {
    super(listener, socket);
  }

  void comesFrom(InetSocketAddress address) {
    peer = address;
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return peer == null ? super.remoteAddress() : peer;
  }

  /** Accepts connections of this class. */
  static final class Listener extends NioServerSocketChannel {
    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
      SocketChannel socket = javaChannel().accept();
      if (socket == null) {
        return 0;
      }
      accepted.add(new ProxiedChannel(this, socket));
      return 1;
    }
  }
}
