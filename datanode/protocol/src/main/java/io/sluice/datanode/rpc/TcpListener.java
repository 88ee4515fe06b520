package io.sluice.datanode.rpc;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.sluice.common.net.NetworkBuffers;
import java.io.IOException;
import java.net.SocketOption;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;

/** Opens a port for clients, with the socket options that all client protocols share. */
public final class TcpListener {
  private static final int BACKLOG = 1_024;

  /** Detects a vanished client after two minutes instead of the system's two hours. */
  private static final Map<SocketOption<Integer>, Integer> KEEP_ALIVE =
      Map.of(
          ExtendedSocketOptions.TCP_KEEPIDLE, 60,
          ExtendedSocketOptions.TCP_KEEPINTERVAL, 10,
          ExtendedSocketOptions.TCP_KEEPCOUNT, 6);

  private TcpListener() {}

  /**
   * Binds the port and returns its channel.
   *
   * @param admit receives each new connection on its event loop, once its peer is known
   * @throws IOException naming the host and port if they cannot be bound
   */
  public static Channel bind(
      EventLoopGroup loops,
      String host,
      int port,
      Supplier<PortSecurity> security,
      Consumer<SocketChannel> admit)
      throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channelFactory((ChannelFactory<ServerChannel>) ProxiedChannel.Listener::new)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.ALLOCATOR, NetworkBuffers.POOL)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(
                new ChannelInitializer<ProxiedChannel>() {
                  @Override
                  protected void initChannel(ProxiedChannel channel) {
                    // Has no effect on systems that lack these options.
                    KEEP_ALIVE.forEach(
                        (option, value) ->
                            channel.config().setOption(NioChannelOption.of(option), value));
                    if (security.get().proxies().allows(channel.remoteAddress().getAddress())) {
                      channel
                          .pipeline()
                          .addLast(new ProxyHeader(channel, () -> admit.accept(channel)));
                    } else {
                      admit.accept(channel);
                    }
                  }
                })
            .bind(host, port)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen on %s:%d: %s".formatted(host, port, bound.cause().getMessage()),
          bound.cause());
    }
    return bound.channel();
  }
}
