package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.tls.TestAuthority;
import io.sluice.it.Eavesdropper;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The traffic of clients and pipes is readable on the network without TLS, and unreadable with it.
 */
@Tag("security")
class OverheardTrafficIT {
  private static final String USER = "walter_of_the_pumps";
  private static final String PASSWORD = "whispered-4711";
  private static final String SERIES = "pressure_behind_valve_9";
  private static final String VALUE = "a value that is nobody's business";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** Starts a cluster that accepts plain and TLS connections. */
  private static LocalCluster cluster(String name, TestAuthority authority) throws Exception {
    Path keys = authority.issue(name, "dns:localhost", "ip:127.0.0.1");
    LocalCluster cluster =
        CLUSTERS.named(
            name,
            Map.of(
                "enable_thrift_ssl",
                "true",
                "thrift_ssl_accept_plain_clients",
                "true",
                "thrift_ssl_accept_plain_senders",
                "true",
                "key_store_path",
                keys.toString(),
                "key_store_pwd",
                TestAuthority.PASSWORD,
                "trust_store_path",
                authority.pem().toString()));
    cluster.addStandalone().start();
    return cluster;
  }

  @Test
  void nothingCanBeReadOnTheWayWithTls() throws Exception {
    TestAuthority authority = TestAuthority.create(CLUSTERS.folder(), "plant");
    LocalCluster edge = cluster("edge", authority);
    LocalCluster cloud = cluster("cloud", authority);
    try (Sql root = Sql.at(edge.clientPort(0))) {
      root.run(
          "CREATE USER %s '%s'".formatted(USER, PASSWORD),
          "GRANT USER %s PRIVILEGES INSERT_TIMESERIES, READ_TIMESERIES, CREATE_TIMESERIES ON root.**"
              .formatted(USER));
    }
    for (boolean tls : List.of(false, true)) {
      try (Eavesdropper client = new Eavesdropper(edge.clientPort(0));
          Eavesdropper pipe = new Eavesdropper(cloud.clientPort(0))) {
        String database = "root.tls_" + tls;
        write(client.port(), tls ? authority.trustStore() : null, database);
        ship(edge, cloud, pipe.port(), tls, database);
        for (String text : List.of(USER, PASSWORD, SERIES, VALUE)) {
          assertThat(client.heard(text)).as("client with TLS %s: %s", tls, text).isEqualTo(!tls);
        }
        for (String text : List.of(database, SERIES, VALUE)) {
          assertThat(pipe.heard(text)).as("pipe with TLS %s: %s", tls, text).isEqualTo(!tls);
        }
        assertThat(client.bytes()).isPositive();
        assertThat(pipe.bytes()).isPositive();
      }
    }
  }

  /**
   * @param trustStore null for a plain connection
   */
  private static void write(int port, Path trustStore, String database) throws Exception {
    try (Sql user =
        trustStore == null
            ? Sql.as(USER, PASSWORD, "127.0.0.1", port)
            : Sql.withTls(USER, PASSWORD, port, trustStore, TestAuthority.PASSWORD)) {
      user.run("insert into %s.d(time, %s) values (1, \"%s\")".formatted(database, SERIES, VALUE));
      assertThat(user.table("select %s from %s.d".formatted(SERIES, database)).rows().toString())
          .contains(VALUE);
    }
  }

  private static void ship(
      LocalCluster edge, LocalCluster cloud, int port, boolean tls, String database)
      throws Exception {
    try (Sql sender = Sql.at(edge.clientPort(0));
        Sql receiver = Sql.at(cloud.clientPort(0))) {
      // Streamed rows are compressed, so only a file shows the texts.
      sender.run("FLUSH");
      sender.run(
          "CREATE PIPESINK sink_%s AS IoTDB (ip='127.0.0.1', port=%d, ssl='%s')"
              .formatted(tls, port, tls),
          "CREATE PIPE pipe_%s TO sink_%s".formatted(tls, tls),
          "START PIPE pipe_" + tls);
      EdgeAndCloud.rows(receiver, "select %s from %s.d".formatted(SERIES, database), "1");
      sender.run("DROP PIPE pipe_" + tls);
    }
  }
}
