package io.sluice.sync.receiver;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.sluice.common.net.MalformedWhiteListException;
import io.sluice.common.net.WhiteList;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.FakeTargetCluster;
import io.sluice.sync.receiver.port.SenderUsers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A receiver on a loopback port of its own. */
final class ReceiverServer implements AutoCloseable {
  static final SyncReceiverOptions OPTIONS =
      new SyncReceiverOptions(100, 1L << 30, 2, 10_000, 50, 3_000);

  /** Shown to senders that come with TLS; null: they come without. */
  volatile TlsIdentity identity;

  private final EventLoopGroup loops;
  private final SyncReceiver receiver;
  private final Channel server;
  private final ChannelGroup senders = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

  ReceiverServer(
      SyncReceiverOptions options, String whiteList, Path staging, FakeTargetCluster cluster)
      throws IOException, MalformedWhiteListException {
    this(options, whiteList, staging, cluster, SenderUsers.NONE);
  }

  ReceiverServer(
      SyncReceiverOptions options,
      String whiteList,
      Path staging,
      FakeTargetCluster cluster,
      SenderUsers users)
      throws IOException, MalformedWhiteListException {
    receiver =
        new SyncReceiver(
            options,
            SenderRules.of(WhiteList.parse(whiteList)),
            staging,
            cluster,
            cluster,
            users,
            MonotonicClock.SYSTEM);
    loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    server =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    senders.add(channel);
                    if (identity != null) {
                      channel.pipeline().addLast(identity.listening().newHandler(channel.alloc()));
                    }
                    receiver.install(channel.pipeline());
                  }
                })
            .bind("127.0.0.1", 0)
            .syncUninterruptibly()
            .channel();
  }

  int connections() {
    return receiver.connections();
  }

  /** Closes the open connections, as a network failure would. */
  void disconnectSenders() {
    senders.close().syncUninterruptibly();
  }

  int port() {
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  SyncReceiver receiver() {
    return receiver;
  }

  @Override
  public void close() {
    if (!server.isOpen()) {
      return;
    }
    server.close().syncUninterruptibly();
    receiver.close();
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
