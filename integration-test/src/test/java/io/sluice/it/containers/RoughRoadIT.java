package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.TcpForwarder;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.link.DelayLine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An edge with a bad connection: packet loss, delay, low bandwidth, outages, and a new address
 * afterwards.
 */
@NeedsEngine
@Tag("pipes")
class RoughRoadIT {
  private static final Duration ARRIVAL_MAX = Duration.ofMinutes(3);
  private static final double LOSS = 0.1;
  private static final int NARROW_KILOBITS = 64;
  private static final int ROUNDS = 100;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static SluiceCluster edge;
  private static SluiceCluster cloud;

  @BeforeAll
  static void start() throws Exception {
    edge = CLUSTERS.containers().named("edge").start();
    cloud = CLUSTERS.containers().named("cloud").with("ip_white_list", "0.0.0.0/0").start();
    try (Sql sender = edge.sql()) {
      sender.run("CREATE PIPESINK cloud AS IoTDB (ip='" + cloudAddress() + "',port=6667)");
    }
  }

  @AfterEach
  void heal() {
    CLUSTERS.containers().faults().heal();
    edge.dropPipes();
  }

  private static String cloudAddress() {
    return cloud.dataNode(0).address();
  }

  /** Creates a pipe and waits until its first rows have arrived. */
  private static AcknowledgedRows flowing(String name, String sink) throws Exception {
    AcknowledgedRows rows = new AcknowledgedRows("root." + name, edge.dataNodes());
    edge.pipe(name, sink, "RUNNING");
    rows.write(10);
    rows.awaitOn(cloud.dataNode(0), ARRIVAL_MAX);
    return rows;
  }

  @Test
  void aTenthOfThePacketsIsLost() throws Exception {
    try (AcknowledgedRows rows = flowing("lossy", "cloud")) {
      // Packets are dropped at the cloud, so that the test's own connection to the edge works.
      CLUSTERS.containers().faults().lose(cloud.dataNode(0), LOSS);
      rows.write(ROUNDS);
      rows.awaitEverywhere(edge, cloud, "lossy", ARRIVAL_MAX);
      assertThat(CLUSTERS.containers().faults().dropped(cloud.dataNode(0)))
          .as("packets lost")
          .isPositive();
    }
  }

  @Test
  void everyAnswerIsLate() throws Exception {
    var passedBytes = new LongAdder();
    var late =
        new DelayLine(
            64 << 10,
            bytes -> {
              passedBytes.add(bytes);
              long nowNs = System.nanoTime();
              return new DelayLine.Times(nowNs, nowNs + TimeUnit.MILLISECONDS.toNanos(400));
            });
    var target = new InetSocketAddress(cloudAddress(), SluiceNode.CLIENT_PORT);
    try (var proxy =
        new TcpForwarder(
            InetAddress.getByName(CLUSTERS.containers().network().ownAddress()),
            () -> target,
            () -> new TcpForwarder.Pumps(late, late))) {
      try (Sql sender = edge.sql()) {
        sender.run(
            "CREATE PIPESINK far AS IoTDB (ip='"
                + CLUSTERS.containers().network().ownAddress()
                + "',port="
                + proxy.port()
                + ")");
      }
      try (AcknowledgedRows rows = flowing("late", "far")) {
        rows.write(ROUNDS);
        rows.awaitEverywhere(edge, cloud, "late", ARRIVAL_MAX);
        assertThat(passedBytes.sum()).as("bytes that came the long way").isPositive();
      }
    }
  }

  @Test
  void aNarrowLinkCarriesABacklogAndWhatComesMeanwhile() throws Exception {
    try (AcknowledgedRows rows = flowing("narrow", "cloud")) {
      // A backlog is sent in changesets larger than the burst allowance, even if this machine is
      // slow.
      try (Sql sender = edge.sql()) {
        sender.run("STOP PIPE narrow");
        rows.write(10 * ROUNDS);
        // Limited at the cloud, so that the test's own connection to the edge stays fast.
        CLUSTERS.containers().faults().narrow(cloud.dataNode(0), NARROW_KILOBITS);
        sender.run("START PIPE narrow");
      }
      rows.write(ROUNDS);
      rows.awaitEverywhere(edge, cloud, "narrow", ARRIVAL_MAX);
      assertThat(CLUSTERS.containers().faults().held(cloud.dataNode(0)))
          .as("packets that waited")
          .isPositive();
    }
  }

  @Test
  void anEdgeThatComesBackAtAnotherAddressGoesOn() throws Exception {
    SluiceNode node = edge.dataNode(0);
    String before = node.address();
    try (AcknowledgedRows rows = flowing("moved", "cloud")) {
      node.unplug();
      node.plug(CLUSTERS.containers().network().newAddress());
      assertThat(node.address()).isNotEqualTo(before);
      rows.write(ROUNDS);
      rows.awaitEverywhere(edge, cloud, "moved", ARRIVAL_MAX);
      try (Sql receiver = cloud.sql()) {
        await()
            .atMost(ARRIVAL_MAX)
            .untilAsserted(
                () -> {
                  Sql.Table shown = receiver.table("SHOW PIPE moved");
                  assertThat(shown.rows()) // one for each database that the edge has
                      .isNotEmpty()
                      .allSatisfy(
                          row -> assertThat(shown.value(row, "Remote")).isEqualTo(node.address()));
                });
      }
    }
  }

  @Test
  void anEdgeThatWasOffLineSendsWhatItGatheredMeanwhile() throws Exception {
    offLine("offline", 10 * ROUNDS);
  }

  @Test
  @Tag("containers-long")
  void anEdgeThatWasOffLineForVeryLongSendsWhatItGatheredMeanwhile() throws Exception {
    offLine("weeks", 1_000 * ROUNDS);
  }

  /** Writes while the cloud is unreachable, and restarts the edge meanwhile. */
  private void offLine(String name, int rounds) throws Exception {
    try (AcknowledgedRows rows = flowing(name, "cloud")) {
      CLUSTERS.containers().faults().cut(cloud.dataNode(0), edge.nodes());
      rows.write(rounds / 2);
      awaitTrouble(name);
      edge.dataNode(0).kill();
      edge.dataNode(0).start();
      rows.write(rounds / 2);
      awaitTrouble(name);
      CLUSTERS.containers().faults().heal();
      rows.awaitEverywhere(edge, cloud, name, ARRIVAL_MAX);
    }
  }

  private static void awaitTrouble(String pipe) {
    await()
        .atMost(ARRIVAL_MAX)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              try (Sql sender = edge.sql()) {
                assertThat(sender.table("SHOW PIPE " + pipe).only("Message"))
                    .isNotEqualTo("NORMAL");
              }
            });
  }
}
