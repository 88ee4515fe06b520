package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.time.WallClock;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The effects of a TTL at the edge on queries, on the pipe, and on the cloud. */
@Tag("pipes")
class TtlIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long HOUR_MS = 3_600_000;
  private static final int ROWS = 10;
  private static final String ALL = "select s from root.ttl.d";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalCluster edge;
  private static LocalCluster cloud;

  @BeforeAll
  static void start() throws Exception {
    edge = CLUSTERS.named("edge", Map.of("dn_clock_steady_time_in_ms", "0")).start(1, 2);
    cloud = CLUSTERS.named("cloud").start(1, 1);
  }

  private static List<List<String>> insert(Sql sender, long firstMs) throws Exception {
    List<List<String>> rows = new ArrayList<>();
    for (int i = 0; i < ROWS; i++) {
      long timeMs = firstMs + i;
      sender.run("insert into root.ttl.d(timestamp,s) values(" + timeMs + "," + i + ")");
      rows.add(List.of(Long.toString(timeMs), i + ".0"));
    }
    return rows;
  }

  private static void awaitRows(Sql at, List<List<String>> expected) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(at.table(ALL).rows()).isEqualTo(expected));
  }

  @Test
  void theCloudGetsWhatHasNotExpiredAndAllLaterWritesAndNoTtl() throws Exception {
    try (Sql sender = Sql.at(edge.clientPort(0));
        Sql second = Sql.at(edge.clientPort(1));
        Sql receiver = Sql.at(cloud.clientPort(0))) {
      long aMinuteAgoMs = WallClock.SYSTEM.nowMs() - 60_000;
      insert(sender, aMinuteAgoMs - 30 * HOUR_MS);
      sender.run("flush");
      insert(sender, aMinuteAgoMs - 25 * HOUR_MS);
      List<List<String>> kept = insert(sender, aMinuteAgoMs);
      sender.run("flush", "SET TTL TO root.ttl " + 24 * HOUR_MS);
      Sql.Table ttls = sender.table("SHOW ALL TTL");
      assertThat(ttls.columns()).containsExactly("Database", "TTL");
      assertThat(ttls.rows()).containsExactly(List.of("root.ttl", "86400000"));
      awaitRows(sender, kept);
      awaitRows(second, kept);

      sender.run(
          "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1',port=" + cloud.clientPort(0) + ")",
          "CREATE PIPE p TO cloud",
          "START PIPE p");
      awaitRows(receiver, kept);
      kept.addAll(insert(second, aMinuteAgoMs + 1_000));
      awaitRows(receiver, kept);
      awaitNothingLeft(sender);
      assertThat(receiver.table("select count(s) from root.ttl.d").rows().get(0))
          .containsExactly("20");
      Sql.Table atCloud = receiver.table("SHOW ALL TTL");
      assertThat(atCloud.rows()).hasSize(1);
      assertThat(atCloud.only("Database")).isEqualTo("root.ttl");
      assertThat(atCloud.only("TTL")).as("the edge's TTL is not the cloud's").isNull();

      sender.run("UNSET TTL TO root.ttl");
      assertThat(sender.table("SHOW TTL ON root.ttl").only("TTL")).isNull();
    }
  }

  /** It runs at the cloud, whose databases have one region, so that all devices share a scan. */
  @Test
  void eachDeviceExpiresByTheMostSpecificRule() throws Exception {
    try (Sql sql = Sql.at(cloud.clientPort(0))) {
      long nowMs = WallClock.SYSTEM.nowMs();
      for (String device : List.of("day", "kept", "sub.hour")) {
        sql.run(
            "INSERT INTO root.mixed.%s(time, s) VALUES (%d, 1), (%d, 2)"
                .formatted(device, nowMs - 48 * HOUR_MS, nowMs - 2 * HOUR_MS));
      }
      sql.run(
          "FLUSH",
          "SET TTL TO root.mixed.kept INF",
          "SET TTL FOR root.mixed.sub.** 1h",
          "SET TTL TO root.mixed.** 1d");

      assertThat(sql.table("SELECT count(s) FROM root.mixed.** ALIGN BY DEVICE").rows())
          .containsExactly(
              List.of("root.mixed.day", "1"),
              List.of("root.mixed.kept", "2"),
              List.of("root.mixed.sub.hour", "0"));
      assertThat(sql.table("SELECT count(s) FROM root.mixed.** GROUP BY LEVEL=1").rows().get(0))
          .containsExactlyInAnyOrder("0", "3");
      assertThat(sql.table("SELECT day.s, kept.s, sub.hour.s FROM root.mixed").rows())
          .containsExactly(
              Arrays.asList(Long.toString(nowMs - 48 * HOUR_MS), null, "1.0", null),
              Arrays.asList(Long.toString(nowMs - 2 * HOUR_MS), "2.0", "2.0", null));
      assertThat(sql.table("SELECT LAST s FROM root.mixed.**").rows()).hasSize(2);
      Sql.Table active = sql.table("SHOW DEVICES root.mixed.** WHERE time > 0");
      assertThat(active.rows())
          .extracting(row -> active.value(row, "TTL(ms)"))
          .containsExactly("86400000", "INF");
      assertThat(sql.table("SHOW TTL ON root.mixed.sub.**").rows())
          .containsExactly(List.of("root.mixed.sub.**", "3600000"));
      assertThatThrownBy(() -> sql.run("INSERT INTO root.mixed.day(time, s) VALUES (1, 1)"))
          .hasMessageContaining("607");
      sql.run(
          "INSERT INTO root.mixed.kept(time, s) VALUES (1, 1)", "UNSET TTL FROM root.mixed.sub.**");
      assertThat(sql.table("SELECT s FROM root.mixed.sub.hour").rows()).hasSize(1);
      sql.run("DROP DATABASE root.mixed");
    }
  }

  private static void awaitNothingLeft(Sql sender) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              assertThat(sender.table("SHOW PIPE p").only("Message")).isEqualTo("NORMAL");
              Sql.Table details = sender.table("SHOW PIPE p DETAILS");
              assertThat(details.rows())
                  .isNotEmpty()
                  .allMatch(row -> details.value(row, "BytesLeft").equals("0"));
            });
  }
}
