package io.sluice.common.raft;

import io.sluice.common.net.NodeTls;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/**
 * Gives gRPC the JDK's engines for the connections that a Raft server opens. Netty's own context
 * wraps each engine in a class that loads the Bouncy Castle provider, which takes two CPU seconds.
 */
final class ConnectingContext extends SslContext {
  private final NodeTls tls;

  ConnectingContext(NodeTls tls) {
    this.tls = tls;
  }

  @Override
  public boolean isClient() {
    return true;
  }

  @Override
  public List<String> cipherSuites() {
    return List.of(tls.context().getDefaultSSLParameters().getCipherSuites());
  }

  /** Netty reports a null protocol for an engine that it has not wrapped. */
  @Override
  @SuppressWarnings("deprecation")
  public org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator
      applicationProtocolNegotiator() {
    return () -> Arrays.asList(RaftTls.HTTP_2, null);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator) {
    return newEngine(allocator, null, -1);
  }

  @Override
  public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
    return RaftTls.forGrpc(tls.context().createSSLEngine(host, port), true);
  }

  @Override
  public SSLSessionContext sessionContext() {
    return tls.context().getClientSessionContext();
  }
}
