package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.storm.cluster.Disks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A joined edge collects ten times the size of its disk. */
@Tag("fleet")
class SmallDiskIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final int DISK_BYTES = 64 << 20;
  private static final int VALUE_BYTES = 16 << 10;
  private static final int ROWS_A_DAY = 32;
  private static final int DAYS_A_DISK = DISK_BYTES / VALUE_BYTES / ROWS_A_DAY;
  private static final long DAY_MS = 86_400_000;
  private static final long START_MS = 19_000 * DAY_MS;
  private static final String REMEDY = "ALTER PIPESINK cloud (free_delivered='auto')";

  private final Disks disks = new Disks();
  private final Random random = new Random(1);
  private JoinableCloud cloud;
  private LocalNode edge;
  private int days;

  @AfterEach
  void unmount() throws Exception {
    if (edge != null) {
      edge.kill9();
    }
    disks.close();
  }

  @Test
  void deliveredDataMakesRoom() throws Exception {
    assumeTrue(Disks.missing().isEmpty(), Disks.missing());
    join("freeing");
    run(
        edge,
        "INSERT INTO root.plant.d(time, secret) VALUES (" + START_MS + ", 7)",
        "INSERT INTO root.plant.e(time, v) VALUES (2099-01-01T00:00:00, 1)");
    collect(8 * DAYS_A_DISK);
    anOutageUsesTheWholeDiskAfterAPowerCut();
    collect(10 * DAYS_A_DISK - days);

    awaitDelivery(0);
    assertThat(column(edge, "SELECT secret AS s FROM root.plant.d", "s")).containsExactly("7.0");
    assertThat(column(edge, "VERIFY PIPE to_cloud", "Note").toString()).contains("equal", "freed");
    assertThat(cloud.column("SHOW PROBLEMS", "Code")).doesNotContain("DATA_LOST", "DISK_LOW");
    eventually(
        () -> {
          long first =
              Long.parseLong(column(edge, "SELECT min_time(v) AS t FROM root.plant.d", "t").get(0));
          assertThat(first)
              .isBetween(
                  START_MS + (days - DAYS_A_DISK) * DAY_MS,
                  START_MS + (days - DAYS_A_DISK / 3) * DAY_MS);
          assertThat(
                  cloud.column(
                      "SHOW SENDERS WHERE HistoryFrom > %s AND HistoryFrom <= %s"
                          .formatted(first - DAY_MS, first),
                      "Name"))
              .containsExactly("site1");
        });
  }

  @Test
  void anEdgeThatMayNotFreeNamesARemedy() throws Exception {
    assumeTrue(Disks.missing().isEmpty(), Disks.missing());
    join("keeping");
    collect(3 * DAYS_A_DISK / 4);
    theRemedyRevivesAnEdgeThatKeepsEverything();
    aClusterThatReceivesPipesKeepsEverything();
  }

  private void join(String test) throws Exception {
    edge = CLUSTERS.named(test + "-site1").addStandalone();
    disks.mount(edge, DISK_BYTES);
    edge.begin();
    LocalNode node = CLUSTERS.named(test + "-cloud").addStandalone();
    node.start();
    cloud = JoinableCloud.create(node, "127.0.0.1");
    cloud.run("ALTER SENDERS '*' SET heartbeat_interval_seconds=1, linger_ms=0");
    edge.awaitReady();
    edge.maintain(
        "join",
        cloud.address(),
        cloud.token("uses=1"),
        "--name",
        "site1",
        "--select",
        "root.plant.*.v",
        "--manage",
        "root.**",
        "--allow",
        "ttl");
  }

  private void theRemedyRevivesAnEdgeThatKeepsEverything() throws Exception {
    run(edge, "ALTER PIPESINK cloud (free_delivered='false')");
    assertThat(daysUntilFull()).isLessThan(DAYS_A_DISK / 2);
    awaitProblemWith(REMEDY);
    run(edge, REMEDY);
    collect(DAYS_A_DISK / 4);
  }

  private void aClusterThatReceivesPipesKeepsEverything() throws Exception {
    cloud.run(
        "CREATE PIPESINK site AS IoTDB (host='127.0.0.1', port=%d)"
            .formatted(edge.port("dn_rpc_port")));
    cloud.run("CREATE PIPE down TO site FROM (SELECT ** FROM root.setpoints)");
    cloud.run("START PIPE down");
    eventually(
        () -> assertThat(column(edge, "SHOW SENDERS", "Name")).containsExactly("keeping-cloud"));
    assertThat(daysUntilFull()).isLessThan(DAYS_A_DISK / 2);
    awaitProblemWith("also sends to this cluster");
    cloud.run("DROP PIPE down");
    eventually(() -> assertThat(column(edge, "SHOW SENDERS", "Status")).containsExactly("DROP"));
    run(edge, "DROP SENDER 'keeping-cloud'");
    collect(DAYS_A_DISK / 4);
  }

  private void awaitProblemWith(String text) {
    eventually(
        () ->
            assertThat(cloud.column("SHOW PROBLEMS WHERE Code = 'DISK_LOW'", "Text").toString())
                .contains(text));
  }

  private void anOutageUsesTheWholeDiskAfterAPowerCut() throws Exception {
    cloud.node().stop();
    edge.kill9();
    edge.start();
    assertThat(daysUntilFull()).isBetween(DAYS_A_DISK / 2, DAYS_A_DISK);
    cloud.node().start();
    awaitDelivery(0);
  }

  private void collect(int count) throws Exception {
    try (Sql sql = Sql.at(edge)) {
      for (int i = 0; i < count; i++) {
        assertThat(writeDay(sql, Duration.ofSeconds(30))).as("day %d is accepted", days).isTrue();
        if (i % 16 == 0) {
          awaitDelivery(16);
        }
      }
    }
  }

  private int daysUntilFull() throws Exception {
    int accepted = 0;
    try (Sql sql = Sql.at(edge)) {
      while (accepted <= DAYS_A_DISK && writeDay(sql, Duration.ofSeconds(8))) {
        accepted++;
      }
    }
    return accepted;
  }

  /** The test fills the reserve of this disk within a second, so it repeats a rejected write. */
  private boolean writeDay(Sql sql, Duration patience) {
    List<Long> times = new ArrayList<>();
    List<List<Object>> values = new ArrayList<>();
    for (int row = 0; row < ROWS_A_DAY; row++) {
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      times.add(START_MS + days * DAY_MS + row);
      values.add(List.of(new Binary(value)));
    }
    try {
      await()
          .atMost(patience)
          .pollInSameThread()
          .pollDelay(Duration.ofMillis(20))
          .ignoreExceptionsInstanceOf(StatementExecutionException.class)
          .untilAsserted(
              () ->
                  sql.session()
                      .insertRecordsOfOneDevice(
                          "root.plant.d",
                          times,
                          Collections.nCopies(ROWS_A_DAY, List.of("v")),
                          Collections.nCopies(ROWS_A_DAY, List.of(TSDataType.BLOB)),
                          values,
                          true));
      days++;
      return true;
    } catch (ConditionTimeoutException rejected) {
      return false;
    }
  }

  private void awaitDelivery(int daysBehind) {
    await()
        .atMost(Duration.ofSeconds(90))
        .pollDelay(Duration.ZERO)
        .untilAsserted(
            () ->
                assertThat(cloud.column("SELECT count(v) AS n FROM root.site1.plant.d", "n"))
                    .anyMatch(
                        count -> Long.parseLong(count) >= (long) (days - daysBehind) * ROWS_A_DAY));
  }
}
