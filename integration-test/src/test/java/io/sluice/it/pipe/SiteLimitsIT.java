package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The quota of a site holds back only its excess series, and they arrive when it is raised. */
@Tag("fleet")
class SiteLimitsIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalNode cloud;
  private LocalNode edge;

  @Test
  void excessSeriesWaitThroughACrashAndFollowTheRemedies() throws Exception {
    cloud = CLUSTERS.named("cloud").addStandalone();
    edge = CLUSTERS.named("site1").addStandalone();
    edge.begin();
    cloud.start();
    edge.awaitReady();
    run(cloud, "SET SPACE QUOTA timeseries=5 ON root.site1");
    run(
        edge,
        "INSERT INTO root.plant.pump(time, temp) VALUES (1, 1)",
        "INSERT INTO root.summary.pump(time, mean) VALUES (1, 1)",
        "CREATE PIPESINK cloud AS IoTDB (port=%d, heartbeat_interval_seconds=1)"
            .formatted(cloud.port("dn_rpc_port")),
        "CREATE PIPE p TO cloud WITH prefix='root.site1'",
        "START PIPE p");
    eventually(() -> assertThat(usedSeries()).isEqualTo("2"));

    run(
        edge,
        "INSERT INTO root.plant.jobs(time, a, b, c, d, e, f) VALUES (1, 1, 1, 1, 1, 1, 1)",
        "INSERT INTO root.plant.pump(time, temp) VALUES (2, 2)");
    eventually(
        () ->
            assertThat(
                    column(
                        cloud,
                        "SHOW PROBLEMS WHERE Subject = 'site1' AND Code = 'SERIES_WAITING'",
                        "Text"))
                .containsExactly(
                    "at least 1 new series must wait at the sender because a space quota of the"
                        + " receiver is reached, for example root.site1.plant.jobs.d"));
    assertThat(usedSeries()).isEqualTo("5");

    edge.kill9();
    edge.start();
    run(
        edge,
        "INSERT INTO root.plant.line2(time, rpm) VALUES (3, 3)",
        "INSERT INTO root.plant.pump(time, temp) VALUES (3, 3)");
    eventually(() -> assertThat(values("pump", "temp")).containsExactly("1.0", "2.0", "3.0"));
    assertThat(column(edge, "SHOW PIPE p QUARANTINE", "State")).hasSize(4).containsOnly("WAITING");

    run(edge, "ALTER PIPE p FROM (SELECT pump.*, line2.* FROM root.*)");
    run(cloud, "DELETE TIMESERIES root.site1.plant.jobs.*");
    eventually(() -> assertThat(values("line2", "rpm")).containsExactly("3.0"));
    eventually(
        () -> assertThat(column(cloud, "SHOW PROBLEMS", "Code")).doesNotContain("SERIES_WAITING"));
    assertThat(usedSeries()).isEqualTo("3");

    run(cloud, "SET SPACE QUOTA timeseries='unlimited' ON root.site1");
    run(edge, "ALTER PIPE p FROM (SELECT ** FROM root)");
    eventually(() -> assertThat(values("jobs", "f")).containsExactly("1.0"));
  }

  private String usedSeries() throws Exception {
    return column(cloud, "SHOW SPACE QUOTA root.site1", "Used").get(2);
  }

  private List<String> values(String device, String measurement) throws Exception {
    return column(
        cloud, "SELECT %s AS v FROM root.site1.plant.%s".formatted(measurement, device), "v");
  }

  private static void eventually(ThrowingRunnable check) {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(check);
  }
}
