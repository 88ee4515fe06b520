package io.sluice.datanode.query.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.query.QueriedCluster;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.ScanRequest;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Many series of one region are summarized in several requests at a time. */
class SlicedSummariesTest {
  private static final int DEVICES = 40;

  /** Each request sees the region at another moment: a row must not be seen in part. */
  @Test
  void aDeviceIsInOneRequestThoughItsSeriesStandApart() throws Exception {
    QueriedCluster cluster = new QueriedCluster();
    for (int i = 0; i < DEVICES; i++) {
      cluster.execute("insert into root.p.d" + i + "(time, a, b) values (1, 1, 2)");
    }
    String answer =
        PrintedTable.of(
            (StatementResult.Rows)
                cluster.execute("select count(a), count(b) from root.p.* group by level = 1"));
    assertThat(answer.replace(" ", "")).contains("|" + DEVICES + "|" + DEVICES + "|");

    // Each slice is asked until it has no more.
    Set<Set<String>> slices =
        ((FakeRegionAccess) cluster.databases.regionOf("root.p.d0"))
            .summarized.stream().map(SlicedSummariesTest::devices).collect(Collectors.toSet());
    assertThat(slices).hasSizeGreaterThan(1);
    Set<String> seen = new HashSet<>();
    for (Set<String> devices : slices) {
      assertThat(seen).doesNotContainAnyElementsOf(devices);
      seen.addAll(devices);
    }
  }

  private static Set<String> devices(ScanRequest request) {
    return request.columns().stream().map(SeriesKey::device).collect(Collectors.toSet());
  }
}
