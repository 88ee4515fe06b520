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
    var history = new HeldHistory(1);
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
      check(history, 7, atCloud);
      checkUserWhoCannotReadGaps(atCloud, cloud.dataNodes().get(1));
      checkSelectionWithoutGaps(atEdge);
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

  private static void checkSelectionWithoutGaps(Sql edge) throws Exception {
    edge.run("ALTER PIPE p FROM (SELECT x* FROM root.s1.plc.p0)");
    Patience.await()
        .until(
            () ->
                edge.table("SHOW PROBLEMS")
                    .rows()
                    .toString()
                    .contains("without root.s1.plc.@online"));
    edge.run("ALTER PIPE p FROM (SELECT p0.x*, @online FROM root.s1.plc)");
    Patience.await()
        .until(() -> !edge.table("SHOW PROBLEMS").rows().toString().contains("GAPS_NOT_SENT"));
  }
}
