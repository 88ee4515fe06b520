package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.authority.Issuer;
import io.sluice.common.config.SmallBox;
import io.sluice.common.net.FreePorts;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two nodes that are open to other hosts. One becomes the cloud of the other. */
@Tag("security")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SafeLoginsIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();
  private static final String REMEDY = "plain_login_networks";
  private static final String ACCESS = "GET /api/v1/access";
  private static final String[] ROOT = {"Authorization", "Token root:root"};
  private static final int MQTT_BAD_PASSWORD = 4;
  private static final int MQTT_NOT_AUTHORIZED = 5;

  private static LocalNode edge;
  private static LocalNode cloud;

  @BeforeAll
  static void start() throws Exception {
    edge = begin("edge");
    cloud = begin("cloud");
    edge.awaitReady();
    cloud.awaitReady();
  }

  @AfterAll
  static void releasePorts() throws IOException {
    PORTS.close();
  }

  private static LocalNode begin(String name) throws IOException {
    List<Integer> ports = PORTS.take(2);
    Map<String, String> settings =
        Map.of(
            "proxy_protocol_addresses",
            "127.0.0.1",
            "enable_rest_service",
            "true",
            "rest_service_port",
            ports.get(0).toString(),
            "enable_mqtt_service",
            "true",
            "mqtt_port",
            ports.get(1).toString());
    LocalNode node = CLUSTERS.named(name, settings).addStandalone();
    node.begin();
    return node;
  }

  @Test
  @Order(1)
  void anOpenNodeHasACertificateFromItsFirstStartAndIsNoCloud() throws Exception {
    Path keys = edge.home().resolve("data/datanode/system/server.p12");
    var certificate =
        (X509Certificate)
            KeyStore.getInstance(keys.toFile(), "sluice".toCharArray()).getCertificate("key");
    assertThat(Issuer.hostsOf(certificate))
        .contains("localhost")
        .containsAll(
            NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .toList());
    assertNeedsTls(edge);
    for (String role : List.of("cn", "dn")) {
      assertThat(new OtherHost(edge).metricsOverTls(role + "_metric_prometheus_reporter_port"))
          .contains("jvm_memory_used_bytes");
    }
    assertThatThrownBy(() -> run(edge, "CREATE JOIN TOKEN")).hasMessageContaining("no authority");
  }

  @Test
  @Order(2)
  void anAuthorityCutsOffAPipeWithoutAUserUntilItsAddressIsListed() throws Exception {
    int port = cloud.port("dn_rpc_port");
    run(
        edge,
        "CREATE PIPESINK byhand AS IoTDB (host='127.0.0.1', port=" + port + ")",
        "CREATE PIPE upload TO byhand",
        "START PIPE upload",
        "INSERT INTO root.line.oven(time, t) VALUES (1, 1)");
    awaitAtCloud("1");
    eventually(() -> assertThat(column(cloud, "SHOW SENDERS", "State")).containsExactly("ONLINE"));

    assertThat(cloud.maintain("authority", "--host", "127.0.0.1"))
        .contains("now refused: edge (pipe upload)");
    run(edge, "INSERT INTO root.line.oven(time, t) VALUES (2, 1)");
    eventually(
        () ->
            assertThat(column(edge, "SHOW PIPE upload DETAILS", "Cause").toString())
                .contains("needs a user and password", "sluice join", "ip_white_list"));
    awaitAtCloud("1");
    assertThat(OtherHost.iotdbHandshake(port, "root", "root").getCode()).isEqualTo(200);

    run(cloud, "SET CONFIGURATION 'ip_white_list'='127.0.0.1/32'");
    run(edge, "STOP PIPE upload", "START PIPE upload");
    awaitAtCloud("1", "2");
    run(edge, "DROP PIPE upload");
  }

  @Test
  @Order(3)
  void aCloudTakesPasswordsFromOtherHostsOnlyOverTls() throws Exception {
    assertNeedsTls(cloud);
  }

  @Test
  @Order(4)
  void anOpenNodeJoinsAsASmallBoxAndKeepsItsAuthorityAsACloud() throws Exception {
    String token = column(cloud, "CREATE JOIN TOKEN", "Token").get(0);
    edge.maintain("join", "127.0.0.1:" + cloud.port("dn_rpc_port"), token);
    assertThat(edge.home().resolve(SmallBox.MARKER)).exists();

    Path authority = new OtherHost(edge).authority();
    String before = Files.readString(authority);
    run(edge, "CREATE AUTHORITY WITH hosts='127.0.0.1'");
    assertThat(column(edge, "CREATE JOIN TOKEN", "Token")).hasSize(1);
    assertThat(authority).hasContent(before);
  }

  @Test
  @Order(5)
  void theDefaultLoginOfAnIotdbSenderIsNoWrongPasswordOfRoot() throws Exception {
    run(
        cloud,
        "SET CONFIGURATION 'ip_white_list'=DEFAULT",
        "ALTER USER root SET PASSWORD 'changed'");
    int port = cloud.port("dn_rpc_port");

    assertThat(OtherHost.iotdbHandshake(port, "root", "root").getMessage())
        .contains("needs a user and password", "ip_white_list");
    assertThat(OtherHost.iotdbHandshake(port, "root", "changed").getCode()).isEqualTo(200);
  }

  private static void awaitAtCloud(String... times) {
    eventually(
        () ->
            assertThat(column(cloud, "SELECT t FROM root.line.oven", "Time"))
                .containsExactly(times));
  }

  private static void assertNeedsTls(LocalNode node) throws Exception {
    run(
        node,
        "SET CONFIGURATION 'ip_white_list'='127.0.0.1," + OtherHost.ADDRESS + "'",
        "CREATE USER writer 'secret'",
        "GRANT USER writer PRIVILEGES INSERT_TIMESERIES ON root.**",
        "CREATE USER reader 'secret'",
        "GRANT WRITE_DATA ON root.line.** TO USER reader");
    var other = new OtherHost(node);

    for (String password : List.of("root", "wrong")) {
      assertThatThrownBy(() -> other.sql(false, password))
          .hasMessageContainingAll("authority.pem", REMEDY, OtherHost.ADDRESS);
      assertThat(other.mqtt(false, "root", password)).isEqualTo(MQTT_NOT_AUTHORIZED);
    }
    assertThat(
            List.of(
                other.http(false, ACCESS, ROOT),
                other.http(false, ACCESS, "Authorization", "Basic cm9vdDpyb290"),
                other.http(false, ACCESS + "?u=root&p=root"),
                other.http(false, ACCESS, "X-CSRF-Token", "any"),
                other.http(false, "POST /api/v1/login", ROOT),
                other.http(false, "GET /data/series.csv"),
                other.http(false, "GET /console/")))
        .allSatisfy(answer -> assertThat(answer).startsWith("403").contains("https://", REMEDY));
    assertThat(other.iotdbHandshake("writer", "secret").getMessage()).contains(REMEDY);
    assertThat(other.mqtt(false, "reader", "secret")).isEqualTo(MQTT_NOT_AUTHORIZED);

    assertThat(other.mqtt(false, "writer", "secret")).isZero();
    assertThat(other.mqtt(false, "writer", "wrong")).isEqualTo(MQTT_BAD_PASSWORD);
    assertThat(other.http(false, "GET /ping")).startsWith("200");
    assertThat(other.http(false, "GET /ready")).startsWith("200");
    assertLogsIn(other, true);

    run(node, "SET CONFIGURATION 'plain_login_networks'='" + OtherHost.ADDRESS + "/24'");
    assertLogsIn(other, false);
    assertThat(other.iotdbHandshake("writer", "secret").getCode()).isEqualTo(200);
  }

  private static void assertLogsIn(OtherHost other, boolean tls) throws Exception {
    other.sql(tls, "root");
    assertThat(other.http(tls, ACCESS, ROOT)).startsWith("200");
    assertThat(other.http(tls, "GET /console/")).startsWith("200");
    assertThat(other.mqtt(tls, "root", "root")).isZero();
  }
}
