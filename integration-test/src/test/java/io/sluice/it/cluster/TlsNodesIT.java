package io.sluice.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.tls.TestAuthority;
import io.sluice.it.Members;
import io.sluice.it.Meters;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.it.WrittenRows;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes that authenticate each other by certificates. */
@Tag("security")
class TlsNodesIT {
  private static final Duration LONG = Duration.ofMinutes(3);
  private static final String SWITCH = "enable_internal_ssl";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static TestAuthority authority;

  @BeforeAll
  static void found() throws Exception {
    authority = TestAuthority.create(CLUSTERS.folder(), "cluster");
  }

  private static Map<String, String> trusting(String more, String value) throws Exception {
    return Map.of(
        "internal_key_store_pwd",
        TestAuthority.PASSWORD,
        "internal_trust_store_path",
        authority.pem().toString(),
        more,
        value);
  }

  /** Gives the node its own certificate file, which can be replaced by a renewed one. */
  private static Path certify(LocalNode node, Path certificate) throws IOException {
    Path own = node.home().resolve("node.p12");
    Files.copy(certificate, own, StandardCopyOption.REPLACE_EXISTING);
    node.set("internal_key_store_path", own.toString());
    return own;
  }

  private static void awaitRest(LocalCluster cluster, LocalNode asked) {
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              try (Sql sql = Sql.at(asked)) {
                for (LocalNode node : cluster.nodes()) {
                  assertThat(Members.status(sql, node)).as("%s", node.home()).isEqualTo("Running");
                }
                Sql.Table regions = sql.table("SHOW REGIONS");
                assertThat(regions.rows())
                    .allSatisfy(
                        row -> assertThat(regions.value(row, "Status")).isEqualTo("Running"));
              }
            });
  }

  private static void awaitRow(WrittenRows rows) {
    int before = rows.count();
    await().atMost(LONG).until(() -> rows.count() > before);
  }

  /** Follows the steps in docs/operate/tls.md. */
  @Test
  void aClusterChangesToTlsNodeByNodeWhileAClientWrites() throws Exception {
    LocalCluster cluster =
        CLUSTERS.named("changing", trusting("data_replication_factor", "3")).start(1, 3);
    for (LocalNode node : cluster.nodes()) {
      certify(node, authority.issue(node.home().getFileName().toString()));
    }
    LocalNode asked = cluster.dataNodes().get(0);
    try (Sql sql = Sql.at(asked)) {
      Members.awaitRunning(cluster, sql);
      sql.run("CREATE DATABASE root.t");
    }
    try (WrittenRows rows = WrittenRows.start("root.t", cluster.dataNodes())) {
      awaitRow(rows);
      for (String state : List.of("optional", "true")) {
        for (LocalNode node : cluster.nodes()) {
          node.stop();
          node.set(SWITCH, state);
          node.start();
          awaitRest(cluster, asked);
          awaitRow(rows);
        }
      }
      rows.finish();
      for (LocalNode node : cluster.dataNodes()) {
        try (Sql sql = Sql.at(node)) {
          rows.assertThere(sql);
        }
      }
    }
    for (LocalNode node : cluster.nodes()) {
      InternalPorts.assertClosed(node);
    }
  }

  /**
   * Both ends log the reason. Renewing a certificate needs no restart, whether the node is
   * connected or not.
   */
  @Test
  void aNodeWithAnExpiredCertificateIsLeftOutUntilItIsRenewed() throws Exception {
    LocalCluster cluster = CLUSTERS.named("expiring", trusting(SWITCH, "true"));
    LocalNode configNode = cluster.addConfigNode();
    certify(configNode, authority.issue("cn"));
    configNode.start();
    LocalNode first = cluster.addDataNode();
    certify(first, authority.issue("dn-1"));
    first.start();
    LocalNode late = cluster.addDataNode();
    Path own = certify(late, authority.issue("dn-2", -9, 3));
    late.begin();
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              assertThat(log(configNode)).contains("the certificate of CN=dn-2 expired at ");
              assertThat(log(late)).contains("the other end refused with the alert certificate_");
            });
    Files.copy(authority.issue("dn-2"), own, StandardCopyOption.REPLACE_EXISTING);
    late.awaitReady();
    // Renews all certificates while the nodes run.
    for (LocalNode node : cluster.nodes()) {
      Path store = node.home().resolve("node.p12");
      Files.copy(authority.issue("renewed"), store, StandardCopyOption.REPLACE_EXISTING);
    }
    try (Sql sql = Sql.at(first)) {
      sql.run("LOAD CONFIGURATION ON CLUSTER");
      Files.copy(authority.issue("old", -9, 3), own, StandardCopyOption.REPLACE_EXISTING);
      assertThat(sql.refusal("LOAD CONFIGURATION ON CLUSTER"))
          .contains("internal_key_store_path: " + own + " has a certificate that expired at ");
    }
    for (LocalNode node : cluster.nodes()) {
      assertThat(log(node)).contains("other nodes see CN=renewed until ");
      assertThat(daysLeft(node)).isBetween(29.0, 31.0);
    }
  }

  private static double daysLeft(LocalNode node) throws IOException, InterruptedException {
    String port =
        (node.role().equals("confignode") ? "cn" : "dn") + "_metric_prometheus_reporter_port";
    return Meters.at(node.port(port)).sum("sluice_internal_certificate_seconds_left")
        / Duration.ofDays(1).toSeconds();
  }

  private static String log(LocalNode node) throws IOException {
    return Files.readString(node.home().resolve("logs/" + node.role() + "/node.log"));
  }

  @Test
  void aNodeWithoutItsKeysDoesNotStartAndSaysWhy() throws Exception {
    LocalCluster cluster = CLUSTERS.named("keyless", trusting(SWITCH, "true"));
    LocalNode node = cluster.addConfigNode();
    assertThatThrownBy(node::start)
        .hasMessageContaining(
            "internal_key_store_path is not set, but enable_internal_ssl is true");
    Path own = certify(node, authority.issue("cn"));
    Files.write(own, new byte[0]);
    assertThatThrownBy(node::start)
        .hasMessageContaining("cannot start: internal_key_store_path: " + own + " is empty");
  }
}
