package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.problem.ProblemCode;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The cloud names the stopped devices of an edge that sends only summaries. */
@Tag("fleet")
class StoppedDevicesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String STOPPED = "SHOW SENDER DEVICES site1 WHERE State = 'stopped'";

  private final Map<String, String> payloads = new ConcurrentHashMap<>();
  private LocalNode cloud;
  private LocalNode edge;

  @Test
  void namesWhatHasStoppedThroughCrashesOfBothEnds() throws Exception {
    start();
    payloads.putAll(
        Map.of(
            "root.plant.m0", "temp, rpm",
            "root.plant.m1", "temp, rpm",
            "root.plant.`m 2`", "temp, rpm",
            "root.secret.door", "temp, rpm"));
    eventually(
        () ->
            assertThat(column(cloud, "SHOW SENDER DEVICES", "Path"))
                .containsExactly(
                    "root.site1.plant.`m 2`", "root.site1.plant.m0", "root.site1.plant.m1"));
    assertThat(column(cloud, "SHOW PROBLEMS WHERE Code LIKE '%STOPPED'", "Code")).isEmpty();
    letPass(Duration.ofSeconds(5));
    run(cloud, "CREATE WORKING HOURS all WITH hours='daily 00-24', time_zone='Europe/Berlin'");

    edge.kill9();
    cloud.kill9();
    payloads.remove("root.plant.`m 2`");
    payloads.remove("root.secret.door");
    payloads.put("root.plant.m1", "temperature, rpm");
    edge.begin();
    cloud.start();
    edge.awaitReady();
    eventually(
        () ->
            assertThat(column(cloud, STOPPED, "Path"))
                .containsExactly("root.site1.plant.`m 2`", "root.site1.plant.m1.temp"));
    assertThat(column(cloud, "SHOW PROBLEMS WHERE Code LIKE '%STOPPED'", "Text"))
        .containsExactly(
            "no readings from root.site1.plant.`m 2`",
            "no readings from root.site1.plant.m1.temp, while other series of the device continue");
    assertThat(column(cloud, STOPPED, "WorkingHours")).containsOnly("all");

    reportsSummariesThatStoreNothing();
    run(cloud, "RETIRE DEVICE root.*.plant.m1.temp");
    run(cloud, "CREATE WORKING HOURS batch WITH devices='root.plant.`m 2`', pause='1h'");
    assertThat(column(cloud, "SHOW PROBLEMS WHERE Code LIKE '%STOPPED'", "Code")).isEmpty();
    assertThat(column(cloud, "SHOW WORKING HOURS", "Name")).containsExactly("batch", "all");
    eventually(
        () ->
            assertThat(column(cloud, "SHOW PROBLEM HISTORY WHERE Subject = 'site1'", "Code"))
                .contains("DEVICE_STOPPED", "SERIES_STOPPED"));

    for (int crash = 0; crash < 2; crash++) {
      edge.kill9();
      edge.start();
    }
    eventually(() -> assertThat(codes()).contains("RESTARTING", "SUMMARY_SKIPPED"));
  }

  private void start() throws Exception {
    cloud = CLUSTERS.named("cloud", Map.of("sender_pause_max_in_ms", "5000")).addStandalone();
    edge = CLUSTERS.named("site1").addStandalone();
    edge.begin();
    cloud.start();
    edge.awaitReady();
    run(
        edge,
        "CREATE CQ means BEGIN SELECT avg(rpm) INTO root.summary.::(::) FROM root.plant.* GROUP BY (2s) END",
        "CREATE CQ peaks BEGIN SELECT max_value(temp) INTO root.summary.::(::) FROM root.plant.* GROUP BY (2s) END",
        "CREATE PIPESINK cloud AS IoTDB (port=%d, heartbeat_interval_seconds=1)"
            .formatted(cloud.port("dn_rpc_port")),
        "CREATE PIPE p TO cloud FROM (SELECT ** FROM root.summary) WITH prefix='root.site1'",
        "START PIPE p");
  }

  private void reportsSummariesThatStoreNothing() throws Exception {
    run(
        edge,
        "CREATE CQ typo BEGIN SELECT avg(rmp) INTO root.other.d(s) FROM root.plant.m0 GROUP BY (2s) END",
        "CREATE CQ long BEGIN SELECT sum(rpm) INTO root.other.d(total) FROM root.plant.m0 GROUP BY (1d) END",
        "SET TTL TO root.plant.m0 3600000",
        "RECOMPUTE CQ long WHERE time > 0");
    eventually(() -> assertThat(codes()).contains("SUMMARY_SKIPPED", "SUMMARY_EMPTY"));
    run(edge, "DROP CQ typo");
    eventually(() -> assertThat(codes()).doesNotContain("SUMMARY_EMPTY"));
    letPass(Duration.ofMillis(ProblemCode.DEVICE_STOPPED.holdMs()));
  }

  /** Lets the devices deliver until the cloud has stored or confirmed what it knows. */
  private void letPass(Duration time) {
    long untilNs = System.nanoTime() + time.toNanos();
    eventually(() -> assertThat(System.nanoTime() - untilNs).isPositive());
  }

  private List<String> codes() throws Exception {
    return column(cloud, "SHOW PROBLEMS WHERE Subject = 'site1'", "Code");
  }

  /** The devices deliver while the test waits. */
  private void eventually(ThrowingRunnable check) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(
            () -> {
              run(
                  edge,
                  payloads.entrySet().stream()
                      .map(
                          one ->
                              "INSERT INTO %s(time, %s) VALUES (now(), 1, 2)"
                                  .formatted(one.getKey(), one.getValue()))
                      .toArray(String[]::new));
              check.run();
            });
  }
}
