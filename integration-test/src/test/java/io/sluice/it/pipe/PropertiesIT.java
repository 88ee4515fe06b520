package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tags, attributes and aliases between two real clusters, through SQL and kill -9. */
@Tag("pipes")
class PropertiesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** Returns the alias, tags and attributes of each series that matches. */
  private static List<String> properties(Sql sql, String pattern) throws Exception {
    Sql.Table table = sql.table("SHOW TIMESERIES " + pattern);
    return table.rows().stream()
        .map(
            row ->
                table.value(row, "Alias")
                    + " "
                    + table.value(row, "Tags")
                    + " "
                    + table.value(row, "Attributes"))
        .map(text -> text.replace("\"", ""))
        .toList();
  }

  @Test
  void propertiesFollowTheSelectedSeriesAndSurviveKills() throws Exception {
    EdgeAndCloud clusters = EdgeAndCloud.start(CLUSTERS);
    try (Sql edge = clusters.atEdge();
        Sql cloud = clusters.atCloud()) {
      cloud.run(
          "CREATE USER box 'a-long-password'",
          "GRANT USER box PRIVILEGES INSERT_TIMESERIES ON root.site17.line.oven.t");
      edge.run(
          "CREATE TIMESERIES root.line.oven.t(temp) WITH DATATYPE=DOUBLE, ENCODING=GORILLA, 'LOSS'='SDT', 'COMPDEV'='2' TAGS(unit=C, room=1) ATTRIBUTES(made=1999)",
          "CREATE TIMESERIES root.line.oven.recipe DOUBLE TAGS(secret=yes)",
          "CREATE PIPESINK s AS IoTDB (port="
              + clusters.cloud().clientPort(0)
              + ", user='box', password='a-long-password')",
          "CREATE PIPE p TO s FROM (SELECT t FROM root.line.**) WITH SyncProperties=true, prefix='root.site17'",
          "START PIPE p");
      soon(
          () ->
              assertThat(properties(cloud, "root.**"))
                  .containsExactly("temp {room:1,unit:C} {made:1999}"));
      assertThat(cloud.table("SHOW TIMESERIES root.site17.line.oven.t").only("Deadband")).isNull();

      cloud.run("ALTER TIMESERIES root.site17.line.oven.t UPSERT TAGS(room=cloud)");
      edge.run(
          "STOP PIPE p",
          "ALTER TIMESERIES root.line.oven.t RENAME unit TO scale",
          "ALTER TIMESERIES root.line.oven.t SET room=2",
          "ALTER TIMESERIES root.line.oven.t DROP made",
          "ALTER TIMESERIES root.line.oven.t ADD ATTRIBUTES serial=7",
          "ALTER TIMESERIES root.line.oven.t UPSERT ALIAS=heat");
    }

    List<LocalNode> nodes =
        List.of(clusters.edge().nodes().get(0), clusters.cloud().nodes().get(0));
    for (LocalNode node : nodes) {
      node.kill9();
      node.begin();
    }
    for (LocalNode node : nodes) {
      node.awaitReady();
    }

    try (Sql edge = clusters.atEdge();
        Sql cloud = clusters.atCloud()) {
      soon(() -> edge.run("START PIPE p"));
      soon(
          () ->
              assertThat(properties(cloud, "root.**"))
                  .containsExactly("heat {scale:C,room:cloud} {serial:7}"));
      soon(() -> assertThat(edge.table("SHOW PIPES").only("Message")).isEqualTo("NORMAL"));

      edge.run("ALTER PIPE p FROM (SELECT ** FROM root)");
      soon(
          () ->
              assertThat(edge.table("SHOW PIPE p DETAILS").only("Cause"))
                  .contains("PROPERTIES", "INSERT_TIMESERIES", "oven.recipe"));
      assertThat(properties(cloud, "root.**.recipe")).isEmpty();
      cloud.run("GRANT USER box PRIVILEGES INSERT_TIMESERIES ON root.site17.line.oven.recipe");
      soon(
          () ->
              assertThat(properties(cloud, "root.**.recipe"))
                  .containsExactly("null {secret:yes} null"));
    }
  }
}
