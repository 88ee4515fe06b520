package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.common.tls.TestAuthority;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Meters;
import io.sluice.it.Sql;
import io.sluice.it.StoredText;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An edge behind tinyproxy, with TLS and a byte budget. The cloud accepts senders only from the
 * proxy's address.
 */
@Tag("fleet")
class GatedLinkIT {
  private static final String PROXY_SOURCE = "127.0.0.9";
  private static final String SECRET = "gate-secret-7";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();
  private static TestAuthority authority;
  private static LocalNode edge;
  private static LocalNode cloud;
  private static Process tinyproxy;
  private static FreePorts ports;
  private static int proxyPort;

  @BeforeAll
  static void start() throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.TINYPROXY);
    authority = TestAuthority.create(CLUSTERS.folder(), "plant");
    edge =
        CLUSTERS
            .named("edge", Map.of("trust_store_path", authority.pem().toString()))
            .addStandalone();
    cloud =
        CLUSTERS
            .named(
                "cloud",
                Map.of(
                    "enable_thrift_ssl",
                    "true",
                    "key_store_path",
                    authority.issue("cloud", "dns:localhost", "ip:127.0.0.1").toString(),
                    "key_store_pwd",
                    TestAuthority.PASSWORD,
                    "ip_white_list",
                    PROXY_SOURCE + "/32"))
            .addStandalone();
    edge.begin();
    cloud.begin();
    edge.awaitReady();
    cloud.awaitReady();
    ports = new FreePorts();
    proxyPort = ports.take(1).get(0);
    Path conf =
        Files.writeString(
            CLUSTERS.folder().resolve("tinyproxy.conf"),
            """
        Listen 127.0.0.1
        Port %d
        Bind %s
        Allow 127.0.0.1
        BasicAuth box %s
        ConnectPort %d
        LogLevel Info
        """
                .formatted(proxyPort, PROXY_SOURCE, SECRET, cloud.clientAddress().getPort()));
    tinyproxy =
        new ProcessBuilder("tinyproxy", "-d", "-c", conf.toString())
            .redirectErrorStream(true)
            .redirectOutput(proxyLog().toFile())
            .start();
    soon(() -> assertThat(Files.readString(proxyLog())).contains("Accepting connections"));
  }

  @AfterAll
  static void stop() throws IOException {
    if (tinyproxy != null) {
      tinyproxy.destroyForcibly().onExit().join();
      ports.close();
    }
  }

  private static Path proxyLog() {
    return CLUSTERS.folder().resolve("tinyproxy.log");
  }

  private static void shows(Sql sender, String cause) {
    soon(() -> assertThat(sender.table("SHOW PIPE p DETAILS").rows().toString()).contains(cause));
  }

  @Test
  void everyConnectionPassesTheProxyAndTheBudgetSurvivesAKill() throws Exception {
    int cloudPort = cloud.clientAddress().getPort();
    try (Sql receiver = Sql.withTls(cloudPort, authority.trustStore(), TestAuthority.PASSWORD)) {
      try (Sql sender = Sql.at(edge)) {
        passTheProxy(sender, receiver, cloudPort);
        sender.run("ALTER PIPESINK s (byte_budget='1kB/month')", "STOP PIPE p", "START PIPE p");
        shows(sender, "byte_budget is used up");
        sender.run("insert into root.db.d(timestamp,s) values(3,3)");
        assertThat(sender.refusal("VERIFY PIPE p")).contains("byte_budget is used up");
        assertThat(sender.refusal("FETCH PIPE p WHERE time >= 0"))
            .contains("byte_budget is used up");
        soon(() -> assertThat(sender.table("SHOW PIPE p").only("Message")).isEqualTo("WARN"));
        soon(
            () ->
                assertThat(receiver.table("SHOW SENDERS").only("Cause"))
                    .contains("sending is paused until"));
      }
      double used = metric("sluice_pipe_budget_used_bytes");
      assertThat(used).isGreaterThan(metric("sluice_pipe_budget_limit_bytes"));
      edge.kill9();
      assertThat(edge.home().resolve("data/datanode/sync/budgets")).content().contains("\ns ");
      edge.start();
      try (Sql sender = Sql.at(edge)) {
        shows(sender, "byte_budget is used up");
        EdgeAndCloud.rows(receiver, "select s from root.db.d", "1", "2");
        sender.run("ALTER PIPESINK s (byte_budget='')");
        EdgeAndCloud.rows(receiver, "select s from root.db.d", "1", "2", "3");
        assertThat(sender.table("SHOW PIPESINKS").only("Attributes")).endsWith("proxy_user='box'");
      }
    }
    assertThat(StoredText.filesWith(edge.home(), SECRET))
        .noneMatch(file -> file.toString().endsWith(".log"));
  }

  private static double metric(String name) throws Exception {
    return Meters.at(edge.port("dn_metric_prometheus_reporter_port")).of(name).get(0);
  }

  private static void passTheProxy(Sql sender, Sql receiver, int cloudPort) throws Exception {
    receiver.run("insert into root.db.d(timestamp,s) values(1,1)");
    sender.run(
        "CREATE PIPESINK s AS IoTDB (host='localhost', port=%d, ssl='true', proxy='127.0.0.1:%d')"
            .formatted(proxyPort, proxyPort),
        "CREATE PIPE p TO s",
        "START PIPE p",
        "insert into root.db.d(timestamp,s) values(2,2)");
    shows(sender, "requires a user and a password (HTTP 407)");
    sender.run("ALTER PIPESINK s (proxy_user='box', proxy_password='guess')");
    shows(sender, "rejected the credentials of user 'box'");
    sender.run("ALTER PIPESINK s (proxy_password='" + SECRET + "')");
    shows(sender, "does not allow a tunnel to localhost:" + proxyPort + " (HTTP 403)");
    sender.run("ALTER PIPESINK s (port=" + cloudPort + ")");
    EdgeAndCloud.rows(receiver, "select s from root.db.d", "1", "2");
    soon(() -> assertThat(receiver.table("SHOW SENDERS").only("Address")).isEqualTo(PROXY_SOURCE));
    assertThat(Files.readString(proxyLog())).contains("CONNECT localhost:" + cloudPort);

    assertThat(sender.refusal("FETCH PIPE p WHERE time >= 0")).contains("Add user");
    sender.run("ALTER PIPESINK s (user='root', password='root')");
    assertThat(sender.table("FETCH PIPE p WHERE time >= 0").only("Points")).isEqualTo("1");
    assertThat(sender.table("VERIFY PIPE p").rows().toString()).contains("equal");

    sender.run(
        "CREATE PIPESINK probed AS IoTDB (host='127.0.0.1', port=%d, ssl='true', backlog_order='live_first', proxy='127.0.0.1:%d', proxy_user='box', proxy_password='%s')"
            .formatted(cloudPort, proxyPort, SECRET),
        "DROP PIPESINK probed");
    assertThat(Files.readString(proxyLog()))
        .as("the statement's check for IoTDB")
        .contains("CONNECT 127.0.0.1:" + cloudPort);
  }
}
