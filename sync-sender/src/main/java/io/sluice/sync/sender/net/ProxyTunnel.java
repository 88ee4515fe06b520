package io.sluice.sync.sender.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyConnectException;
import io.netty.handler.proxy.ProxyConnectionEvent;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.HttpProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a connection to an HTTP proxy into a tunnel to the receiver, whose name the proxy resolves.
 * For the handlers behind this one, the channel becomes active when the tunnel is open.
 */
final class ProxyTunnel extends ChannelDuplexHandler {
  /** Netty reports the proxy's status only in the text of its exception. */
  private static final Pattern STATUS = Pattern.compile(", status: (\\d{3})");

  private final HttpProxy proxy;
  private final HostPort receiver;

  ProxyTunnel(HttpProxy proxy, HostPort receiver) {
    this.proxy = proxy;
    this.receiver = receiver;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller has the promise.
  public void connect(
      ChannelHandlerContext ctx,
      SocketAddress resolvedProxy,
      SocketAddress local,
      ChannelPromise promise) {
    HttpProxyHandler handler =
        proxy.user().isEmpty()
            ? new HttpProxyHandler(resolvedProxy)
            : new HttpProxyHandler(resolvedProxy, proxy.user(), proxy.password());
    // The connection's owner has the time-outs, which adapt to the link.
    handler.setConnectTimeoutMillis(0);
    ctx.pipeline().addBefore(ctx.name(), null, handler);
    ctx.connect(
        InetSocketAddress.createUnresolved(receiver.host(), receiver.port()), local, promise);
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    // Only the proxy is connected so far.
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ProxyConnectionEvent) {
      ctx.fireChannelActive();
    } else {
      ctx.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    ctx.fireExceptionCaught(
        cause instanceof ProxyConnectException
            ? new IOException("the proxy " + proxy.address() + " " + explain(cause), cause)
            : cause);
  }

  private String explain(Throwable failure) {
    Matcher status = STATUS.matcher(failure.getMessage());
    if (!status.find()) {
      return "closed the connection without answering the request for a tunnel to "
          + receiver
          + ". Check that it is an HTTP proxy";
    }
    String code = " (HTTP " + status.group(1) + "). ";
    return switch (status.group(1)) {
      case "401", "407" ->
          proxy.user().isEmpty()
              ? "requires a user and a password"
                  + code
                  + "Set proxy_user and proxy_password with ALTER PIPESINK"
              : "rejected the credentials of user '"
                  + proxy.user()
                  + "'"
                  + code
                  + "Correct proxy_user and proxy_password with ALTER PIPESINK";
      case "403", "405" ->
          "does not allow a tunnel to "
              + receiver
              + code
              + "Ask its administrator to allow CONNECT to that host and port";
      default ->
          "could not open a tunnel to "
              + receiver
              + code
              + "Check that the receiver is running and that the proxy can reach it";
    };
  }
}
