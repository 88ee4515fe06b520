package io.sluice.it.node;

import static io.sluice.it.node.ReleasedData.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The stopped pipes in the data of 0.1.0 to 0.3.0 deliver every point to an empty cloud of this
 * build. The archives of later releases include their cloud, and their own tests continue the pipe.
 *
 * <p>The pipes do not replicate deletions. The cloud therefore also gets points that the edge has
 * deleted since the pipe was created, and an expired one.
 */
@Tag("storage")
class ReleasedPipesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalNode cloud;
  private LocalNode edge;

  @Test
  void version010() throws Exception {
    unpack("72d4f03");
    assertDelivers(
        "",
        Map.ofEntries(
            Map.entry("root.edge.d1.s", "1=1.0 3=3.0"),
            Map.entry("root.plant.d1.temperature", "1=20.5 2=99.5 3=21.0 4=21.25 5=22.0"),
            Map.entry("root.types.a.s1", "1000=1 2000=2"),
            Map.entry("root.types.a.s2", "1000=one 2000=two"),
            Map.entry("root.types.d.b", "1000=true 2000=false"),
            Map.entry("root.types.d.d", "1000=0.1 2000=1.0E300"),
            Map.entry("root.types.d.f", "1000=21.3 2000=-1.5"),
            Map.entry("root.types.d.i", "1000=2147483647 2000=-2147483648"),
            Map.entry("root.types.d.l", "1000=9223372036854775807 2000=-9223372036854775807"),
            Map.entry("root.types.d.t", "1000=a, \"b\" 2000=Grüße")));
  }

  @Test
  void version020() throws Exception {
    unpack("0.2.0");
    assertDelivers(
        ", ssl='false'",
        Map.of(
            "root.edge.d1.s", "1=1.0 2=2.0 3=3.0",
            "root.fleet.trucks.t1.gear", "1=5",
            "root.fleet.trucks.t1.speed", "1=80.5",
            "root.fleet.trucks.t2.gear", "2=4",
            "root.fleet.trucks.t2.speed", "2=60.0",
            "root.plant.d1.temperature", "1=20.5 2=99.5 3=21.5 4=22.0",
            "root.plant.notes.text",
                "1700000000000=" + "x".repeat(200_000) + " 1700000001000=" + "y".repeat(150_000)));
  }

  @Test
  void version030() throws Exception {
    unpack("0.3.0");
    // This cache ties the sink to its former cloud, of which there is no archive.
    Files.delete(edge.home().resolve("data/datanode/sync/receivers"));
    assertDelivers(
        "",
        Map.of(
            "root.plant.d1.rpm",
            "1=1.0 2=2.0 3=3.0 4=4.0 5=5.0 6=6.0 7=7.0 8=8.0 9=9.0",
            "root.plant.d1.temp",
            "1=20.5 2=99.5 3=20.5 4=20.5 5=20.5 6=20.5 7=20.5 8=20.5 9=20.5 10=22.0",
            "root.plant.old.temp",
            "1=1.0"));
  }

  @AfterEach
  void kill() throws Exception {
    edge.kill9();
    cloud.kill9();
  }

  private void unpack(String release) throws Exception {
    cloud = CLUSTERS.named("cloud-" + release).addStandalone();
    edge = CLUSTERS.named("edge-" + release).addStandalone();
    ReleasedData.unpack("data-of-" + release + ".tar.gz", edge.home());
    edge.set("cluster_name", "defaultCluster");
  }

  private void assertDelivers(String moreAttributes, Map<String, String> points) throws Exception {
    cloud.begin();
    edge.start();
    cloud.awaitReady();
    try (Sql sender = Sql.at(edge);
        Sql receiver = Sql.at(cloud)) {
      sender.run(
          "ALTER PIPESINK partner (port=" + cloud.port("dn_rpc_port") + moreAttributes + ")",
          "START PIPE outbound");
      eventually(
          () -> {
            Map<String, String> received = ReleasedData.points(receiver, 0);
            // The continuous query of 0.2.0 writes this series after the start.
            received.remove("root.plant.hourly.temperature");
            assertThat(received).isEqualTo(points);
          });
    }
  }
}
