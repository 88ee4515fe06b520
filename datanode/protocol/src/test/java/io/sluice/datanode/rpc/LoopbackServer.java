package io.sluice.datanode.rpc;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.statement.FakeCluster;
import java.util.function.Supplier;
import org.apache.iotdb.session.Session;

/** A cluster of fakes behind a real port, for the published client library. */
public record LoopbackServer(FakeCluster cluster, ClientServer server) implements AutoCloseable {
  /** Everybody may come in, with any password. */
  public static final Credentials ANYBODY =
      new Credentials() {
        @Override
        public Account login(String user, String password, String address) {
          return Account.named(user);
        }

        @Override
        public boolean knows(Account account) {
          return true;
        }
      };

  public static LoopbackServer start(Credentials credentials) throws Exception {
    return start(credentials, () -> PortSecurity.NONE);
  }

  static LoopbackServer start(Credentials credentials, Supplier<PortSecurity> security)
      throws Exception {
    FakeCluster cluster = new FakeCluster();
    return new LoopbackServer(
        cluster,
        new ClientServer(
            ClientServerOptions.defaults("127.0.0.1", 0),
            cluster.sessions(credentials),
            new ProtocolSwitch.None(),
            security,
            MonotonicClock.SYSTEM));
  }

  public int port() {
    return server.port();
  }

  /** Of sessions that talk to this server alone. */
  public Session.Builder session(String user, String password) {
    return new Session.Builder()
        .host("127.0.0.1")
        .port(port())
        .username(user)
        .password(password)
        // Encoding needs the library's own TsFile version, which is not the one on this class path.
        .enableIoTDBRpcCompression(false)
        // The node that SHOW DATANODES names is not this server.
        .enableAutoFetch(false);
  }

  @Override
  public void close() throws Exception {
    server.close();
  }
}
