package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Queries of more regions than are open at a time. */
class ManyRegionsTest {
  private static final int DATABASES = 12;

  private static final int ROWS = 150;

  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @Test
  void rowsOfAllRegionsComeInOrder() throws Exception {
    for (int db = 0; db < DATABASES; db++) {
      String rows =
          IntStream.rangeClosed(1, ROWS)
              .mapToObj(time -> "(" + time + "," + time + ")")
              .collect(Collectors.joining(","));
      cluster.execute("insert into root.r%d.d(time,s) values %s".formatted(db, rows));
    }
    String[] ascending = cluster.ask("select s from root.**").split(";");
    String[] descending = cluster.ask("select s from root.** order by time desc").split(";");
    assertThat(ascending).hasSize(1 + ROWS).hasSameSizeAs(descending);
    for (int row = 1; row <= ROWS; row++) {
      assertThat(ascending[row].split("\\|")).hasSize(2 + DATABASES).endsWith(row + ".0");
      assertThat(descending[row]).isEqualTo(ascending[ROWS + 1 - row]);
    }
    assertThat(cluster.ask("select s from root.** limit 2 offset 100").split(";"))
        .containsExactly(ascending[0], ascending[101], ascending[102]);
    assertThat(cluster.ask("select count(s) from root.** group by level=0"))
        .contains("|" + DATABASES * ROWS + "|");
  }
}
