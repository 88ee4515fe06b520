package io.sluice.it.opcua;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.it.ExternalProgram;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.it.pipe.JoinableCloud;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;

/** A cloud and a joined edge, to which each test connects a PLC as the manual describes. */
abstract class PlantSteps {
  private static final String PASSWORD = "edge-password";
  private static final String REPEAT = "repeat = 1h\n";
  private static final String EXCLUSION = "nodes = !Objects/Press/Curve";

  private final FreePorts ports = new FreePorts();
  private long collectedSinceMs;
  JoinableCloud cloud;
  LocalNode edge;
  TestPlc plc;
  Cable cable;

  /** The name of the collector. */
  String name;

  void startNodes(TestClusters clusters) throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.NODE_OPCUA, ExternalProgram.ASYNCUA);
    LocalNode node = clusters.named("cloud").addStandalone();
    node.start();
    cloud = JoinableCloud.create(node, "127.0.0.1");
    cloud.run("ALTER SENDERS '*' SET heartbeat_interval_seconds=1");
    String join =
        cloud.address() + " " + cloud.token("uses=1") + " --name site1 --manage root.plant.**";
    edge =
        clusters
            .withEnvironment(
                "site1", Map.of(), Map.of("SLUICE_JOIN", join, "SLUICE_ROOT_PASSWORD", PASSWORD))
            .addStandalone();
    edge.start();
  }

  void startPlc(ExternalProgram program, String... flags) throws Exception {
    int port = ports.take(1).get(0);
    name = "press" + port;
    plc = new TestPlc(program, edge.home().resolveSibling(name), port);
    cable = new Cable(port);
    plc.start(flags);
    Files.writeString(edge.home().resolve("conf/plc.password"), TestPlc.PASSWORD + "\r\n");
  }

  @AfterEach
  void stopPlc() throws Exception {
    plc.close();
    cable.close();
    configure("");
  }

  @AfterAll
  void releasePorts() throws IOException {
    ports.close();
  }

  String browse() throws Exception {
    return edge.maintain(
        "opcua",
        "browse",
        cable.url(),
        "--user",
        "reader",
        "--password-file",
        "plc.password",
        "--name",
        name,
        "--sampling",
        "50ms");
  }

  /**
   * Configures the section that browse prints, but with the array, waits for the first values, and
   * returns it.
   */
  String collect() throws Exception {
    String output = browse();
    assertThat(output).contains(REPEAT);
    // The points of a test must not depend on whether it runs at a full hour.
    String section = output.substring(output.indexOf("[" + name + "]")).replace(REPEAT, "");
    assertThat(section).contains(EXCLUSION);
    configure(section.replace(EXCLUSION, ""));
    awaitStatus("State", "RUNNING");
    collectedSinceMs = System.currentTimeMillis();
    return section;
  }

  void configure(String text) throws Exception {
    Files.writeString(edge.home().resolve("conf/opcua.conf"), text);
    atEdge("LOAD CONFIGURATION");
  }

  void atEdge(String... statements) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, edge)) {
      sql.run(statements);
    }
  }

  String status(String column) throws Exception {
    try (Sql sql = Sql.as("root", PASSWORD, edge)) {
      return sql.table("SHOW COLLECTORS").only(column);
    }
  }

  void awaitStatus(String column, String... parts) {
    eventually(() -> assertThat(status(column)).contains(parts));
  }

  String cloudPath() {
    return "root.site1.plant." + name;
  }

  /** Returns the points that the cloud has of a series below the collector's path. */
  NavigableMap<Long, String> points(String series) throws Exception {
    NavigableMap<Long, String> points = new TreeMap<>();
    cloud
        .table("SELECT " + series + " FROM " + cloudPath())
        .rows()
        .forEach(row -> points.put(Long.parseLong(row.get(0)), row.get(1)));
    return points;
  }

  void awaitLast(String series, String value) {
    eventually(() -> assertThat(points(series).values()).last().isEqualTo(value));
  }

  /**
   * Waits for the present value of the counter, checks that every one since the first connection is
   * in the cloud or in a gap, and returns the number of the latter.
   */
  int missingValues() throws Exception {
    NavigableMap<Long, String> counted = plc.counted();
    var missing = new AtomicInteger();
    eventually(
        () -> {
          NavigableMap<Long, String> online = points("@online");
          NavigableMap<Long, String> stored = points("Press.Counter");
          NavigableMap<Long, String> quality = points("Press.Counter@quality");
          assertThat(online.values()).last().isEqualTo("true");
          assertThat(stored.tailMap(counted.lastKey())).isNotEmpty();

          List<Long> absent =
              counted.tailMap(collectedSinceMs).keySet().stream()
                  .filter(time -> !counted.get(time).equals(stored.get(time)))
                  .toList();
          assertThat(absent)
              .as("values outside of the gaps %s", online)
              .allMatch(
                  time ->
                      online.floorEntry(time).getValue().equals("false")
                          || quality.floorEntry(time).getValue().equals("500"));
          missing.set(absent.size());
        });
    return missing.get();
  }

  /** Lets the counter rise. */
  void count(int values) throws IOException {
    int target = plc.counted().size() + values;
    eventually(() -> assertThat(plc.counted()).hasSizeGreaterThanOrEqualTo(target));
  }

  static void eventually(ThrowingRunnable check) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(90))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(check);
  }
}
