package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An edge in microseconds and a cloud in nanoseconds. The cases build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("pipes")
class PrecisionIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** 2024-03-01T00:00:00Z. */
  private static final long START_US = 1_709_251_200_000_000L;

  private static final int SAMPLES_PER_SECOND = 10_000;
  private static final long PERIOD_US = 100;
  private static final String TWO_SAMPLES =
      "time >= 2024-03-01T00:00:00.0001Z AND time < 2024-03-01T00:00:00Z + 300us";

  private static LocalNode edge;
  private static LocalNode cloud;

  @BeforeAll
  static void start() throws Exception {
    edge = CLUSTERS.named("edge").addStandalone();
    edge.set("timestamp_precision", "us");
    edge.begin();
    cloud = CLUSTERS.named("cloud").addStandalone();
    cloud.set("timestamp_precision", "ns");
    cloud.start();
    edge.awaitReady();
  }

  private static void writeSecond(int second) throws Exception {
    try (Sql sql = Sql.at(edge)) {
      sql.run(
          IntStream.range(second * SAMPLES_PER_SECOND, (second + 1) * SAMPLES_PER_SECOND)
              .mapToObj(i -> "(%d, %d)".formatted(START_US + i * PERIOD_US, i))
              .collect(
                  Collectors.joining(",", "INSERT INTO root.mill.bearing(time, g) VALUES ", "")));
    }
  }

  @Test
  @Order(1)
  void aSignalOf10KilohertzArrivesWholeDespiteAKill() throws Exception {
    writeSecond(0);
    try (Sql sql = Sql.at(edge)) {
      sql.run(
          "FLUSH",
          "CREATE PIPESINK s AS IoTDB (host='127.0.0.1', port=%d, user='root', password='root', managed_selection='root.**', heartbeat_interval_seconds=1)"
              .formatted(cloud.port("dn_rpc_port")),
          "CREATE PIPE p TO s FROM (SELECT mill.** FROM root) WITH SyncDelOp=true",
          "START PIPE p");
    }
    writeSecond(1);
    edge.kill9();
    edge.start();
    writeSecond(2);

    List<List<String>> expected =
        IntStream.range(0, 3 * SAMPLES_PER_SECOND)
            .mapToObj(i -> List.of(Long.toString((START_US + i * PERIOD_US) * 1_000), i + ".0"))
            .toList();
    try (Sql sender = Sql.at(edge);
        Sql receiver = Sql.at(cloud)) {
      assertThat(sender.table("VERIFY PIPE p").only("Note")).startsWith("equal");
      assertThat(receiver.table("SELECT g FROM root.mill.bearing").rows()).isEqualTo(expected);
      soon(
          () ->
              assertThat(receiver.table("SHOW SENDERS WHERE LastContact > now() - 1h").rows())
                  .hasSize(1));
    }
  }

  @Test
  @Order(2)
  void theSameQueriesGiveTheSameValuesAtBothEnds() throws Exception {
    for (LocalNode node : List.of(edge, cloud)) {
      try (Sql sql = Sql.at(node)) {
        assertThat(values(sql, "SELECT g FROM root.mill.bearing WHERE " + TWO_SAMPLES))
            .containsExactly("1.0", "2.0");
        assertThat(
                values(
                    sql,
                    "SELECT count(g) FROM root.mill.bearing GROUP BY ([2024-03-01T00:00:00Z, 2024-03-01T00:00:00.001Z), 500us)"))
            .containsExactly("5", "5");
        assertThat(
                values(
                    sql,
                    "SELECT count(g) FROM root.mill.bearing GROUP BY ([2024-01-15T00:00:00Z, 2024-03-15T00:00:00Z), 1mo)"))
            .containsExactly("0", "30000");
        assertThat(
                Double.parseDouble(
                    values(
                            sql,
                            "SELECT time_integral(g, 'method'='linear') FROM root.mill.bearing WHERE "
                                + TWO_SAMPLES)
                        .get(0)))
            .isCloseTo(0.0004, Offset.offset(1e-12));
      }
    }
  }

  @Test
  @Order(3)
  void aTtlCountsMilliseconds() throws Exception {
    for (LocalNode node : List.of(edge, cloud)) {
      try (Sql sql = Sql.at(node)) {
        sql.run(
            "INSERT INTO root.kept.d(time, v) VALUES (now() - 61m, 1), (now() - 59m, 2)",
            "SET TTL TO root.kept 3600000");
        assertThat(values(sql, "SELECT v FROM root.kept.d")).containsExactly("2.0");
      }
    }
  }

  @Test
  @Order(4)
  void aContinuousQueryHasWindowsBelowAMillisecond() throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      sql.run(
          "CREATE CQ peaks RESAMPLE EVERY 1s BEGIN SELECT count(v) INTO root.sums.d(n) FROM root.fast.d GROUP BY (500us) HAVING count(v) > 0 END",
          "INSERT INTO root.fast.d(time, v) VALUES (%d, 1), (%d, 1), (%d, 1)"
              .formatted(START_US * 1_000, START_US * 1_000 + 499_999, START_US * 1_000 + 500_000));
      soon(() -> assertThat(values(sql, "SELECT n FROM root.sums.d")).containsExactly("2", "1"));
    }
  }

  @Test
  @Order(5)
  void historyIsFetchedInBothDirections() throws Exception {
    try (Sql sender = Sql.at(edge);
        Sql receiver = Sql.at(cloud)) {
      sender.run("INSERT INTO root.raw.d(time, v) VALUES (1, 1), (2, 2), (3, 3)");
      receiver.run("INSERT INTO root.mill.bearing(time, g) VALUES (7000, 7), (9001, 9)");

      assertThat(sender.table("FETCH PIPE p WHERE time < 9").only("Points")).isEqualTo("1");
      EdgeAndCloud.rows(sender, "SELECT g FROM root.mill.bearing WHERE time < 100", "7");
      assertThat(sender.refusal("FETCH PIPE p WHERE time < 100"))
          .contains("its point at time 9 cannot be expressed in microseconds");

      receiver.table(
          "FETCH SENDERS '*' FROM (SELECT ** FROM root.raw WHERE time >= 1001 AND time < 3001)");
      EdgeAndCloud.rows(receiver, "SELECT v FROM root.raw.d", "2000", "3000");
    }
  }

  @Test
  @Order(6)
  void verifyAndRepairStayWithinTheirTimeRange() throws Exception {
    try (Sql sender = Sql.at(edge);
        Sql receiver = Sql.at(cloud)) {
      receiver.run("DELETE FROM root.mill.bearing.g WHERE time >= 2024-03-01T00:00:00Z");

      sender.table("REPAIR PIPE p WHERE " + TWO_SAMPLES);

      assertThat(
              values(
                  receiver, "SELECT g FROM root.mill.bearing WHERE time >= 2024-03-01T00:00:00Z"))
          .containsExactly("1.0", "2.0");
      assertThat(sender.table("VERIFY PIPE p WHERE " + TWO_SAMPLES).only("Note"))
          .startsWith("equal: 2 rows");
    }
  }

  @Test
  @Order(7)
  void aFinerSenderIsRefusedAndBothEndsSayWhy() throws Exception {
    String cause =
        "the sender stores timestamps in nanoseconds, but the receiver stores them in microseconds";
    try (Sql finer = Sql.at(cloud);
        Sql coarser = Sql.at(edge)) {
      finer.run(
          "CREATE PIPESINK back AS IoTDB (host='127.0.0.1', port=%d)"
              .formatted(edge.port("dn_rpc_port")),
          "CREATE PIPE q TO back",
          "START PIPE q");

      soon(
          () ->
              assertThat(finer.table("SHOW PIPE q DETAILS").rows().toString())
                  .contains("ERROR", cause));
      soon(
          () ->
              assertThat(coarser.table("SHOW SENDERS").rows().toString())
                  .contains("REFUSED", cause));
      assertThat(coarser.table("SHOW DATABASES").rows().toString()).doesNotContain("root.fast");
    }
  }

  @Test
  @Order(8)
  void thePrecisionCannotBeChanged() throws Exception {
    try (Sql sql = Sql.at(edge)) {
      assertThat(sql.table("SHOW VARIABLES").rows()).contains(List.of("TimestampPrecision", "us"));
    }
    edge.kill9();
    edge.set("timestamp_precision", "ms");

    assertThatThrownBy(edge::start)
        .hasMessageContaining(
            "This node has timestamp_precision=ms, but its cluster stores timestamps in microseconds");
  }

  /** Returns the last column of a result. */
  private static List<String> values(Sql sql, String query) throws Exception {
    return sql.table(query).rows().stream().map(row -> row.get(row.size() - 1)).toList();
  }
}
