package io.sluice.common.raft;

import io.sluice.common.net.NodeTls;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/** Applies the rules of {@link NodeTls} to the connections that a Raft server accepts. */
final class RaftTls implements GrpcServices.Customizer {
  static final String HTTP_2 = "h2";

  private final NodeTls tls;

  RaftTls(NodeTls tls) {
    this.tls = tls;
  }

  /** Prepares an engine for either end of a connection that carries gRPC. */
  static SSLEngine forGrpc(SSLEngine engine, boolean client) {
    engine.setUseClientMode(client);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setNeedClientAuth(!client);
    parameters.setApplicationProtocols(new String[] {HTTP_2});
    engine.setSSLParameters(parameters);
    return engine;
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
