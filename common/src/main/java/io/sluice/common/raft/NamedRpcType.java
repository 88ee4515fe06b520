package io.sluice.common.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;

/**
 * Ratis's gRPC, with peers found by their names. Ratis makes it by its class name, hence public.
 */
public final class NamedRpcType implements RpcType {
  /** One line says how often a peer was tried: it may be away for hours, or refuse each time. */
  private static final TimeDuration LOG_EVERY = TimeDuration.valueOf(1, TimeUnit.MINUTES);

  /** A connection whose peer has vanished is closed after twice this time. */
  private static final long KEEP_ALIVE_SECONDS = 30;

  private static final String TRANSPORT = "sluice.raft.transport";

  /** Makes the server with these properties and the returned parameters use the transport. */
  public static Parameters use(RaftProperties properties, RaftTransport transport) {
    RaftConfigKeys.Rpc.setType(properties, new NamedRpcType());
    // Composed appends take a request for a duplicate if only its first index is the same.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    GrpcConfigKeys.Server.setLogMessageBatchDuration(properties, LOG_EVERY);
    ReadBarrier.configure(properties);
    Parameters parameters = new Parameters();
    parameters.put(TRANSPORT, transport, RaftTransport.class);
    return parameters;
  }

  @Override
  public String name() {
    return NamedRpcType.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(parameters);
  }

  private static final class Factory extends GrpcFactory {
    private final RaftTransport transport;

    Factory(Parameters parameters) {
      super(parameters);
      this.transport = parameters.getNonNull(TRANSPORT, RaftTransport.class);
    }

    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      RaftTls accepting = new RaftTls(transport.tls());
      GrpcServicesImpl.Builder services =
          GrpcServicesImpl.newBuilder()
              .setServer(server)
              .setCustomizer(
                  (builder, types) ->
                      (transport.tls().takesTls() ? accepting.customize(builder, types) : builder)
                          .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                          .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                          .intercept(new DurableReplies(server, transport))
                          .intercept(new RequestCheck(server)));
      // Ratis reads the builder again for each new connection.
      return new NamedRpc(
          services.build(),
          server,
          transport,
          () -> services.setServerSslContextForClient(new ConnectingContext(transport.tls())));
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      return new Appender(server, state, follower, transport.readBarrier());
    }
  }

  /** Ratis's appender expects its own services. It also reports to the read barrier. */
  private static final class Appender extends GrpcLogAppender {
    private final LeaderTerm term;

    Appender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower, ReadBarrier barrier) {
      super(server, state, follower);
      this.term = barrier.termOf(server, state);
    }

    @Override
    public void start() {
      term.add(this);
      super.start();
    }

    /** Ratis calls this after each reply, among other times. */
    @Override
    public void notifyLogAppender() {
      super.notifyLogAppender();
      term.completeWaiters();
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
      term.remove(this);
      return super.stopAsync();
    }

    @Override
    public GrpcServicesImpl getServerRpc() {
      return ((NamedRpc) getServer().getRaftServer().getServerRpc()).wrapped();
    }
  }
}
