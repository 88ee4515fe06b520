package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Opens the data and the backup of a standalone node of 0.3.0. */
@Tag("storage")
@Tag("essential")
class Version030DataIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void theDataOfAKilledNodeAndItsBackupOpen() throws Exception {
    LocalNode node = ReleasedData.start(CLUSTERS, "data-of-0.3.0.tar.gz");
    assertContents(node, "1 20.5 1.0", "2 99.5 2.0", "10 22.0 null");
    try (Sql sql = Sql.at(node)) {
      sql.run(
          "DELETE TIMESERIES root.site17.**",
          "RESTORE root.site17.** FROM BACKUP 1 IN '" + node.home().resolve("backup") + "'");
    }
    assertContents(node, "1 20.5 1.0", "2 99.5 2.0", "10 22.0 null");
    node.stop();

    DurableFiles.deleteTree(node.home().resolve("data"));
    node.maintain("restore", "--from", node.home().resolve("backup").toString());
    node.start();
    assertContents(node, "1 20.5 1.0", "2 99.5 2.0");
  }

  private static void assertContents(LocalNode node, String... plantRows) throws Exception {
    try (Sql sql = Sql.at(node);
        Sql ann = Sql.as("ann", "ann-secret", node)) {
      assertThat(rows(ann, "select temp, rpm from root.plant.d1")).containsExactly(plantRows);
      assertThat(rows(sql, "select s from root.site17.line.d1"))
          .containsExactly("1 1.0", "3 3.0", "4 4.0");
      assertThat(sql.table("show timeseries root.site17.line.**").only("Tags"))
          .isEqualTo("{\"unit\":\"bar\"}");
      assertThat(rows(sql, "show all ttl")).contains("root.plant.old 86400000");
      assertThat(rows(sql, "show space quota")).contains("root.plant timeSeriesNum 2000 3");
      assertThat(sql.table("show senders").only("Prefix")).isEqualTo("root.site17");
      assertThat(sql.pipes()).isEqualTo(Map.of("outbound", "STOP"));
      assertThat(sql.table("show create pipe outbound").only("Statement"))
          .contains("SELECT plant.**.temp, plant.**.rpm FROM root");
    }
  }

  private static List<String> rows(Sql sql, String query) throws Exception {
    return sql.table(query).rows().stream().map(row -> String.join(" ", row)).toList();
  }
}
