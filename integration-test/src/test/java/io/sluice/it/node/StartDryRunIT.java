package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code sluice check}, beside a running node. */
@Tag("cluster")
class StartDryRunIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = CLUSTERS.named("edge").addStandalone();
    node.start();
  }

  @Test
  void theNodesOwnPortsAndLocksAreNoObstacle() throws Exception {
    String debugger =
        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:"
            + node.port("dn_rpc_port");

    assertThat(check(Map.of("SLUICE_JAVA_OPTS", debugger))).endsWith("standalone can start\n");

    try (Sql sql = Sql.at(node)) {
      sql.run("INSERT INTO root.plant.pump(time, flow) VALUES (1, 21.5)", "FLUSH");
    }
    assertThat(node.tsFiles()).hasSize(1);
  }

  @Test
  void itLeavesNoLogs() throws Exception {
    Path log = node.home().resolve("gc.log");
    node.maintain(Map.of("SLUICE_JAVA_OPTS", "-Xlog:gc*:" + log), "check", "datanode");

    assertThat(log).doesNotExist();
    assertThat(node.home().resolve("logs/datanode")).doesNotExist();
  }

  @Test
  void twoEqualPortsAreNamed() {
    assertThatThrownBy(
            () ->
                check(
                    Map.of("SLUICE_dn_rpc_port", Integer.toString(node.port("cn_internal_port")))))
        .hasMessageContaining("cn_internal_port and dn_rpc_port");
  }

  @ParameterizedTest
  @CsvSource({
    "SLUICE_dn_rpc_port, high, dn_rpc_port",
    "SLUICE_cluster_name, other, but cluster_name is other",
    "SLUICE_dn_rpc_address, 192.0.2.1, no address of this machine",
    "SLUICE_cn_internal_address, 192.0.2.1, no address of this machine",
    "SLUICE_key_store_path, missing.p12, missing.p12",
    "SLUICE_metrics_token_file, conf/logback.xml, one token",
    "SLUICE_CLUSTER_SECRET, short, SLUICE_CLUSTER_SECRET",
    "SLUICE_enable_internal_ssl, true, enable_internal_ssl",
    "SLUICE_dn_provisioning_script, missing.sql, missing.sql",
    "SLUICE_dn_sync_dir, conf/logback.xml/sync, not a directory",
    "SLUICE_JAVA_OPTS, -XX:+UseConcMarkSweepGC, Unrecognized VM option",
    "SLUICE_HEAP, 1k, heap"
  })
  void aMistakeIsNamed(String variable, String value, String message) {
    assertThatThrownBy(() -> check(Map.of(variable, value))).hasMessageContaining(message);
  }

  @Test
  void aMistakeInAFileCountsOnlyIfNoAcceptedVersionCanBeRead() throws Exception {
    Files.writeString(node.home().resolve("conf/opcua.conf"), "[plc]\ncolor = red\n");
    assertThat(check(Map.of())).contains("can start");

    Path accepted = node.home().resolve("data/datanode/system/opcua.accepted");
    Files.move(node.home().resolve("conf/opcua.conf"), accepted);
    Files.copy(accepted, node.home().resolve("conf/opcua.conf"));
    try {
      assertThatThrownBy(() -> check(Map.of())).hasMessageContaining("color");
    } finally {
      Files.delete(accepted);
    }
  }

  @Test
  void aRestrictionThatSluiceLacksHoldsAnUpgradeBackAndIsNotLoaded() throws Exception {
    Path file = node.home().resolve("conf/iotdb-system.properties");
    Files.writeString(file, "thrift_ssl_client_auth=true\n");
    try (Sql sql = Sql.at(node)) {
      assertThatThrownBy(() -> check(Map.of()))
          .hasMessageContaining("cannot start: thrift_ssl_client_auth=true");
      assertThatThrownBy(() -> sql.run("LOAD CONFIGURATION"))
          .hasMessageContaining("SQL clients need no certificate");
    } finally {
      Files.delete(file);
    }
  }

  private static String check(Map<String, String> environment)
      throws IOException, InterruptedException {
    return node.maintain(environment, "check", "standalone");
  }
}
