package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Opens the data folder of a standalone node of the oldest supported release, which was killed
 * while it worked. {@code docs/formats/README.md} says how the folder was made.
 */
@Tag("storage")
@Tag("essential")
class ReleasedDataIT {
  private static final String FOLDER = "data-of-72d4f03.tar.gz";

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static Sql sql;

  @BeforeAll
  static void open() throws Exception {
    sql = Sql.at(ReleasedData.start(CLUSTERS, FOLDER));
  }

  @AfterAll
  static void close() throws Exception {
    if (sql != null) {
      sql.close();
    }
  }

  private static void assertRows(String query, String... rows) throws Exception {
    assertThat(sql.table(query).rows())
        .isEqualTo(Arrays.stream(rows).map(row -> List.of(row.split(" \\| "))).toList());
  }

  @Test
  void everyTypeOfValueIsThere() throws Exception {
    assertRows(
        "select b, i, l, f, d, t from root.types.d",
        "1000 | true | 2147483647 | 9223372036854775807 | 21.3 | 0.1 | a, \"b\"",
        "2000 | false | -2147483648 | -9223372036854775807 | -1.5 | 1.0E300 | Grüße");
    assertRows("select s1, s2 from root.types.a", "1000 | 1 | one", "2000 | 2 | two");
  }

  @Test
  void replacedAndDeletedRowsStaySo() throws Exception {
    assertRows("select temperature from root.plant.d1", "1 | 20.5", "2 | 99.5", "5 | 22.0");
  }

  @Test
  void whatASenderBroughtIsThere() throws Exception {
    assertRows("select s from root.edge.d1", "1 | 1.0", "3 | 3.0");
  }

  @Test
  void databasesPipesAndTheirStateAreThere() throws Exception {
    assertThat(sql.table("show ttl on root.plant").only("TTL")).isEqualTo("3153600000000");
    assertThat(sql.pipes()).isEqualTo(Map.of("outbound", "STOP"));
    assertThat(sql.table("show pipe inbound").only("Role")).isEqualTo("receiver");
    assertThat(sql.table("show pipesink").rows())
        .singleElement(InstanceOfAssertFactories.list(String.class))
        .contains("partner");
  }
}
