package io.sluice.common.raft;

import io.sluice.common.net.NodeTls;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/** Both ends of the connections between Raft servers, as {@link NodeTls} has them. */
final class RaftTls implements GrpcServices.Customizer {
  private final NodeTls tls;

  RaftTls(NodeTls tls) {
    this.tls = tls;
  }

  /** For connections made here. Follows the certificates as they are renewed. */
  SslContext connecting() {
    try {
      SslContextBuilder builder =
          SslContextBuilder.forClient().keyManager(tls.keys()).trustManager(tls.trust());
      // The JDK's provider, whose errors can be explained to users.
      return GrpcSslContexts.configure(builder, SslProvider.JDK).build();
    } catch (SSLException e) {
      throw new IllegalStateException("this JDK has no TLS for gRPC", e);
    }
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> services) {
    return builder
        .protocolNegotiator(new Negotiator())
        .handshakeTimeout(NodeTls.HANDSHAKE_MS_MAX, TimeUnit.MILLISECONDS);
  }

  /** Has gRPC serve a connection once it is known to be one that is taken. */
  private final class Negotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
    private final InternalProtocolNegotiator.ProtocolNegotiator served =
        InternalProtocolNegotiators.serverPlaintext();

    @Override
    public AsciiString scheme() {
      return served.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
      return new AcceptedChannel(tls, served.newHandler(connection));
    }

    @Override
    public void close() {
      served.close();
    }
  }
}
