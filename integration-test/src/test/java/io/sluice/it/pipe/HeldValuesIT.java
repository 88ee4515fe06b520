package io.sluice.it.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.Patience;
import io.sluice.datanode.query.HeldHistory;
import io.sluice.datanode.query.HeldModel;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Held values agree with their model in memory and in files, after a crash, and behind a pipe. */
@Tag("queries")
class HeldValuesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void bothEndsOfAPipeAgreeWithTheModel() throws Exception {
    LocalNode edge = CLUSTERS.named("edge").start(1, 1).dataNodes().get(0);
    LocalCluster cloud = CLUSTERS.named("cloud").start(1, 2);
    var history = new HeldHistory(1).keepingValues();
    try (Sql sql = Sql.at(edge)) {
      sql.run(
          "CREATE PIPESINK cloud AS IoTDB (host='127.0.0.1', port=" + cloud.clientPort(0) + ")",
          "CREATE PIPE p TO cloud WITH SyncDelOp=true",
          "START PIPE p");
      for (int round = 0; round < 6; round++) {
        sql.run(history.advance().toArray(String[]::new));
        check(history, round, sql);
        sql.run(round % 3 == 1 ? "MERGE" : "FLUSH");
      }
    }
    edge.kill9();
    edge.start();
    try (Sql atEdge = Sql.at(edge);
        Sql atCloud = Sql.at(cloud.clientPort(1))) {
      check(history, 6, atEdge);
      List<String> points = atEdge.points("SELECT ** FROM root");
      Patience.await().until(() -> atCloud.points("SELECT ** FROM root").equals(points));
      // The next heartbeat says that these points are all there is.
      Patience.await().untilAsserted(() -> check(history, 7, atCloud));
      checkUserWhoCannotReadGaps(atCloud, cloud.dataNodes().get(1));
    }
  }

  @Test
  void timeIsUnknownAtTheCloudUntilItsBacklogHasArrived() throws Exception {
    LocalNode edge = CLUSTERS.named("behind").start(1, 1).dataNodes().get(0);
    LocalCluster cloud = CLUSTERS.named("ahead").start(1, 1);
    String query =
        "SELECT avg(kw), coverage(kw) FROM root.s.plc.p HOLD GROUP BY ([0, 400000), 100s)";
    try (Sql atEdge = Sql.at(edge);
        Sql atCloud = Sql.at(cloud.clientPort(0))) {
      atEdge.run(
          "CREATE PIPESINK cloud AS IoTDB (host='127.0.0.1', port=%d, backlog_order='live_first', rate_limit_bytes_per_second=20000)"
              .formatted(cloud.clientPort(0)),
          "CREATE PIPE p TO cloud",
          "START PIPE p",
          "INSERT INTO root.s.plc.p(time, kw) VALUES (0, 1)",
          "INSERT INTO root.s.plc(time, @sequence) VALUES (0, 0)");
      Patience.await().until(() -> atCloud.points("SELECT ** FROM root").size() == 2);
      atEdge.run("STOP PIPE p");
      var random = new Random(1);
      for (int end = 100_000; end <= 400_000; end += 100_000) {
        atEdge.run(
            IntStream.iterate(end - 99_990, time -> time + 10)
                .limit(10_000)
                .mapToObj(time -> "(%d, %d)".formatted(time, random.nextInt(1 << 24)))
                .collect(
                    Collectors.joining(", ", "INSERT INTO root.s.plc.p(time, kw) VALUES ", "")),
            "INSERT INTO root.s.plc(time, @sequence) VALUES (%d, 1)".formatted(end),
            "FLUSH");
      }
      List<List<String>> truth = atEdge.table(query).rows();
      atEdge.run("START PIPE p", "INSERT INTO root.s.plc(time, @sequence) VALUES (500000, 2)");

      Set<Integer> knownWindows = new TreeSet<>();
      Patience.await()
          .until(
              () -> {
                List<List<String>> known =
                    atCloud.table(query).rows().stream()
                        .filter(row -> row.get(2).equals("1.0"))
                        .toList();
                assertThat(known).isEqualTo(truth.subList(0, known.size()));
                knownWindows.add(known.size());
                return known.size() == truth.size();
              });
      assertThat(knownWindows).as("the answer grows file by file").containsAnyOf(1, 2, 3);
      Patience.await()
          .until(
              () ->
                  atCloud
                      .points("SELECT ** FROM root")
                      .equals(atEdge.points("SELECT ** FROM root")));
    }
  }

  private static void check(HeldHistory history, long seed, Sql sql) throws Exception {
    var model =
        new HeldModel(
            history,
            seed,
            query ->
                sql.table(query).rows().stream()
                    .map(row -> row.stream().map(HeldValuesIT::value).toList())
                    .toList());
    for (int i = 0; i < 5; i++) {
      model.check();
    }
  }

  private static Object value(String text) {
    if (text == null || Character.isLetter(text.charAt(0))) {
      return text;
    }
    return Double.valueOf(text);
  }

  private static void checkUserWhoCannotReadGaps(Sql root, LocalNode node) throws Exception {
    root.run("CREATE USER ann 'secret-of-ann'", "GRANT READ_DATA ON root.s0.plc.p1.x TO USER ann");
    String query =
        "SELECT avg(x), coverage(x) FROM root.s0.plc.p1 HOLD GROUP BY ([0, 3000), 100ms)";
    try (Sql ann = Sql.as("ann", "secret-of-ann", node)) {
      assertThat(ann.table(query)).isEqualTo(root.table(query));
      assertThat(ann.table("SELECT ** FROM root.s0.plc HOLD LIMIT 1").columns())
          .containsExactly("Time", "root.s0.plc.p1.x");
      assertThatThrownBy(() -> ann.table("SELECT x FROM root.s0.plc.p1 HOLD WHERE @online"))
          .hasMessageContaining("803");
    }
  }
}
