package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.FeatureLevels;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Opens the data of a standalone node of 0.2.0 that was killed with writes in its shared log. */
@Tag("storage")
@Tag("essential")
class Version020DataIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalNode node;
  private static Sql sql;

  @BeforeAll
  static void open() throws Exception {
    node = ReleasedData.start(CLUSTERS, "data-of-0.2.0.tar.gz");
    sql = Sql.at(node);
  }

  @AfterAll
  static void close() throws Exception {
    if (sql != null) {
      sql.close();
    }
  }

  private static List<String> rows(String query) throws Exception {
    return sql.table(query).rows().stream().map(row -> String.join(" ", row)).toList();
  }

  @Test
  void overwritesDeletionsAndReceivedRowsAreKept() throws Exception {
    assertThat(rows("select temperature from root.plant.d1"))
        .containsExactly("1 20.5", "2 99.5", "4 22.0");
    assertThat(rows("select s from root.edge.d1")).containsExactly("1 1.0", "3 3.0");
  }

  @Test
  void rowsThatWereLoggedInPartsAreWhole() throws Exception {
    assertThat(rows("select text from root.plant.notes"))
        .containsExactly(
            "1700000000000 " + "x".repeat(200_000), "1700000001000 " + "y".repeat(150_000));
  }

  @Test
  void aliasesTagsAndAttributesAreKept() throws Exception {
    Sql.Table series = sql.table("show timeseries root.plant.d1.*");
    assertThat(series.only("Alias")).isEqualTo("temp");
    assertThat(series.only("Tags")).isEqualTo("{\"site\":\"north\",\"unit\":\"celsius\"}");
    assertThat(series.only("Attributes")).isEqualTo("{\"room\":\"hall\"}");
  }

  @Test
  void templatesAndTheirDevicesAreKept() throws Exception {
    assertThat(rows("show paths set schema template truck")).containsExactly("root.fleet.trucks");
    assertThat(rows("select speed, gear from root.fleet.trucks.* align by device"))
        .containsExactly("1 root.fleet.trucks.t1 80.5 5", "2 root.fleet.trucks.t2 60.0 4");
  }

  @Test
  void aUserHasThePrivilegesOfItsRoleAndNoOthers() throws Exception {
    try (Sql ann = Sql.as("ann", "ann-secret", node)) {
      assertThat(ann.table("select temperature from root.plant.d1").rows()).hasSize(3);
      assertThat(ann.refusal("insert into root.plant.d1(time, temperature) values (9, 1)"))
          .contains("803");
    }
  }

  @Test
  void pipesSinksAndContinuousQueriesAreKept() throws Exception {
    assertThat(sql.pipes()).isEqualTo(Map.of("outbound", "STOP"));
    assertThat(sql.table("show pipe inbound").only("Role")).isEqualTo("receiver");
    assertThat(sql.table("show pipesink").only("Attributes")).contains("ssl='true'");
    assertThat(sql.table("show cqs").only("CQId")).isEqualTo("hourly");
  }

  @Test
  void theFeatureLevelHasRisen() throws Exception {
    assertThat(rows("show variables")).contains("ClusterFeatureLevel " + FeatureLevels.SUPPORTED);
  }
}
