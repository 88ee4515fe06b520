package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.net.FreePorts;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A copy of a cloud that has webhooks, a pipe, a broker and a collector keeps to itself. */
@Tag("storage")
class RehearsalIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final List<String> SEEDS =
      List.of("cn_target_config_node_list", "dn_target_config_node_list");
  private static final int SILENCE_MS = 10_000;

  @Test
  void aRehearsalContactsNothingUntilItsMarkIsRemoved() throws Exception {
    Path target = CLUSTERS.folder().resolve("target");
    String key = CLUSTERS.folder().resolve("backup.key").toString();
    try (var ports = new FreePorts()) {
      int outside = ports.take(1).get(0);
      LocalNode cloud =
          CLUSTERS
              .named(
                  "cloud",
                  Map.of(
                      "backup_target",
                      target.toString(),
                      "backup_key_file",
                      key,
                      "mqtt_broker_topics",
                      "plant/#",
                      "mqtt_broker_url",
                      "tcp://127.0.0.1:" + outside))
              .addStandalone();
      Files.writeString(
          Files.createDirectories(cloud.home().resolve("conf")).resolve("opcua.conf"),
          "[plc]\nurl = opc.tcp://127.0.0.1:%d\nsecurity = none\nnodes = Objects/**\npath = root.plc\n"
              .formatted(outside));
      cloud.maintain("backup", "--init");
      cloud.start();
      run(
          cloud,
          "INSERT INTO root.a.d(time, v) VALUES (1, 1)",
          "CREATE WEBHOOK alive WITH format='ping', url='http://127.0.0.1:%d/', interval='1s'"
              .formatted(outside),
          "CREATE WEBHOOK ops WITH url='http://127.0.0.1:%d/', interval='1s'".formatted(outside),
          "CREATE PIPESINK next AS IoTDB (port=%d)".formatted(outside),
          "CREATE PIPE p TO next",
          "START PIPE p",
          "START BACKUP");
      eventually(() -> assertThat(column(cloud, "SHOW BACKUP", "State")).containsExactly("OK"));
      cloud.kill9();
      DurableFiles.deleteTree(cloud.home());
      byte[] catalog = Files.readAllBytes(target.resolve("catalog"));

      assertThat(
              cloud.maintain(
                  "restore", "--from", target.toString(), "--key-file", key, "--rehearsal"))
          .contains("rehearsal")
          .doesNotContain("--take-over");
      // After a change of the copy's ports, these name the original.
      for (String seeds : SEEDS) {
        cloud.set(seeds, "127.0.0.1:" + outside);
      }
      try (var listener = new ServerSocket(outside, 50, InetAddress.getLoopbackAddress())) {
        cloud.start();
        assertRefusesToAct(cloud);
        listener.setSoTimeout(SILENCE_MS);
        assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class);
        assertThat(target.resolve("catalog")).hasBinaryContent(catalog);
      }

      cloud.kill9();
      Files.delete(cloud.home().resolve("data/confignode/system/rehearsal"));
      cloud.start();
      assertPingsOnlyAfterTakeOver(cloud);
    }
  }

  private static void assertRefusesToAct(LocalNode copy) throws Exception {
    assertThat(column(copy, "SELECT v FROM root.a.d", "Time")).containsExactly("1");
    eventually(
        () -> assertThat(column(copy, "SHOW COLLECTORS", "Cause").get(0)).contains("rehearsal"));
    for (String statement :
        List.of("START BACKUP", "VERIFY WEBHOOK ops", "SET CONFIGURATION 'sync_closed'='false'")) {
      assertThatThrownBy(() -> run(copy, statement)).hasMessageContaining("rehearsal");
    }
    assertThatThrownBy(() -> copy.maintain("backup", "--take-over"))
        .hasMessageContaining("rehearsal");
    eventually(
        () ->
            assertThat(column(copy, "SHOW PROBLEMS", "Code"))
                .contains("CLOSED")
                .doesNotContain("BACKUP_FAILED"));
  }

  private static void assertPingsOnlyAfterTakeOver(LocalNode copy) throws Exception {
    try (var hooks = new WebhookServer()) {
      run(
          copy,
          "CREATE WEBHOOK ping WITH format='ping', url='%s', interval='1s'"
              .formatted(hooks.url("ping")),
          "CREATE WEBHOOK alerts WITH url='%s', interval='1s'".formatted(hooks.url("alerts")));
      eventually(() -> assertThat(hooks.received("alerts")).isNotEmpty());
      await().during(Duration.ofSeconds(5)).until(() -> hooks.received("ping").isEmpty());

      copy.maintain("backup", "--take-over");
      run(copy, "START BACKUP");
      eventually(() -> assertThat(hooks.received("ping")).isNotEmpty());
    }
  }
}
