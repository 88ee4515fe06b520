package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.rows;
import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The remedies for quarantined points that were deleted at the edge of a default pipe. */
@Tag("pipes")
class DeletedBacklogIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void quarantinedPointsOfDeletedDatabasesArriveOrAreGivenUp() throws Exception {
    EdgeAndCloud both = EdgeAndCloud.start(CLUSTERS);
    try (Sql edge = both.atEdge();
        Sql cloud = both.atCloud()) {
      edge.run(
          "CREATE PIPESINK s AS IoTDB (ip='127.0.0.1',port=" + both.cloud().clientPort(0) + ")",
          "CREATE PIPE p TO s");
      for (String database : new String[] {"root.sent", "root.lost", "root.forced"}) {
        cloud.run("CREATE TIMESERIES " + database + ".d.s BOOLEAN");
        edge.run("INSERT INTO " + database + ".d(time, s, t) VALUES (1, 1.5, 1), (2, 2.5, 2)");
      }
      edge.run(
          "DELETE DATABASE root.sent, root.lost",
          "INSERT INTO root.sent.d(time, t) VALUES (3, 3)",
          "START PIPE p");
      rows(cloud, "SELECT t FROM root.sent.d", "1", "2");
      holds(edge, "root.sent.d.s", "root.lost.d.s", "root.forced.d.s");
      soon(() -> assertThat(edge.table("SHOW PIPE p").only("Message")).isEqualTo("WARN"));

      edge.run("DELETE FROM root.forced.**");
      assertThat(edge.refusal("DELETE DATABASE root.forced")).contains("root.forced.d.s", "FORCE");
      edge.run("DELETE DATABASE root.forced FORCE");
      holds(edge, "root.sent.d.s", "root.lost.d.s");

      cloud.run("DELETE TIMESERIES root.sent.d.s");
      edge.run("RETRY PIPE p QUARANTINE");
      rows(cloud, "SELECT s FROM root.sent.d", "1", "2");
      rows(cloud, "SELECT t FROM root.sent.d", "1", "2", "3");
      holds(edge, "root.lost.d.s");

      edge.run("RETRY PIPE p QUARANTINE FORCE");
      holds(edge);
      assertThat(both.edge().dataNodes().get(0).home().resolve("logs/standalone/audit.log"))
          .content()
          .contains("runs: RETRY PIPE p QUARANTINE FORCE");
      soon(
          () -> {
            Sql.Table regions = edge.table("SHOW PIPE p DETAILS");
            assertThat(regions.rows())
                .allMatch(row -> regions.value(row, "Database").equals("root.sent"));
            assertThat(edge.table("SHOW PIPE p").only("Message")).isEqualTo("NORMAL");
          });
    }
  }

  private static void holds(Sql edge, String... series) {
    soon(
        () -> {
          Sql.Table held = edge.table("SHOW PIPE p QUARANTINE");
          assertThat(held.rows()).allMatch(row -> held.value(row, "State").equals("HELD"));
          assertThat(held.rows().stream().map(row -> held.value(row, "Series")))
              .containsExactlyInAnyOrder(series);
        });
  }
}
