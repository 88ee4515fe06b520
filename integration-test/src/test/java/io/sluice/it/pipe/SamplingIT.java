package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.mqtt.MqttPublisher;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The sampling of series between two real clusters, through a pipe without SyncProperties. */
@Tag("pipes")
class SamplingIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final long START_MS = 1_700_000_000_000L;

  private static List<String> sampling(Sql sql) throws Exception {
    return sql.table("SHOW SAMPLING").rows().stream()
        .map(row -> row.stream().map(String::valueOf).collect(Collectors.joining(" ")))
        .toList();
  }

  @Test
  void theCloudFollowsWhatTheEdgeIsToldAndDecides() throws Exception {
    try (FreePorts ports = new FreePorts()) {
      int port = ports.take(1).get(0);
      LocalNode edge =
          CLUSTERS
              .named("edge", Map.of("enable_mqtt_service", "true", "mqtt_port", "" + port))
              .addStandalone();
      LocalNode cloud = CLUSTERS.named("cloud").addStandalone();
      edge.begin();
      cloud.start();
      edge.awaitReady();
      try (Sql atEdge = Sql.at(edge);
          Sql atCloud = Sql.at(cloud);
          var device =
              MqttPublisher.connect(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
        // The cloud gets too few points to find the interval itself.
        atEdge.run(
            "CREATE PIPESINK s AS IoTDB (port=%d)".formatted(cloud.port("dn_rpc_port")),
            "CREATE PIPE p TO s FROM (SELECT ** FROM root WHERE time >= %d) WITH prefix='root.site'"
                .formatted(START_MS + 28_000),
            "START PIPE p");
        for (int second = 0; second < 30; second++) {
          atEdge.run(
              "INSERT INTO root.p(time, t) VALUES (%d, 1)".formatted(START_MS + second * 1_000L));
        }
        device.send("p/setpoint", "70");
        device.awaitAcknowledgement();
        soon(
            () ->
                assertThat(sampling(atCloud))
                    .containsExactly(
                        "root.site.p.setpoint on change null automatic false",
                        "root.site.p.t sampled 1s automatic true"));

        atCloud.run("ALTER TIMESERIES root.site.p.t SET SAMPLING ON CHANGE");
        atEdge.run("ALTER TIMESERIES root.p.* SET SAMPLING EVERY 1m");
        soon(
            () ->
                assertThat(sampling(atCloud))
                    .containsExactly(
                        "root.site.p.setpoint sampled 1m user true",
                        "root.site.p.t on change null user true"));
        soon(() -> assertThat(atEdge.table("SHOW PIPES").only("Message")).isEqualTo("NORMAL"));
      }
      cloud.stop();
      cloud.start();
      try (Sql atCloud = Sql.at(cloud)) {
        atCloud.run("ALTER TIMESERIES root.site.p.t SET SAMPLING AUTO");
        assertThat(sampling(atCloud)).hasSize(2).allMatch(row -> row.endsWith("1m user true"));
      }
    }
  }
}
