package io.sluice.datanode.query.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.QueriedCluster;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegionPortionsTest {
  private static final int ROWS = 21;

  private final QueriedCluster cluster = new QueriedCluster();

  private RegionAccess region() throws Exception {
    for (int time = 1; time <= ROWS; time++) {
      cluster.execute("insert into root.a.d(time,s) values(%d,%d)".formatted(time, time));
    }
    return cluster.databases.regionOf("root.a.d");
  }

  private static ScanRequest scan(boolean descending, long limitRows) {
    return new ScanRequest(
        List.of(new SeriesKey("root.a.d", "s")),
        List.of(TSDataType.DOUBLE),
        new TimeRange(2, ROWS),
        descending,
        limitRows);
  }

  /** Of some, the last portion is as long as the others. */
  @ParameterizedTest
  @ValueSource(longs = {1, 3, 4, 20, 100})
  void portionsAreTheWhole(long portionRows) throws Exception {
    RegionAccess region = region();
    List<Long> all = LongStream.rangeClosed(2, ROWS).boxed().toList();
    List<Long> reversed = new ArrayList<>(all);
    Collections.reverse(reversed);
    assertThat(times(new RegionPortions(region, scan(false, 0), portionRows, 1 << 20)))
        .isEqualTo(all);
    assertThat(times(new RegionPortions(region, scan(true, 0), portionRows, 1 << 20)))
        .isEqualTo(reversed);
    assertThat(times(new RegionPortions(region, scan(true, 9), portionRows, 1 << 20)))
        .isEqualTo(reversed.subList(0, 9));
  }

  private List<Long> times(RowBlocks rows) throws Exception {
    List<Long> times = new ArrayList<>();
    for (TsBlock block = rows.next(); block != null; block = rows.next()) {
      assertThat(cluster.databases.openScans()).isZero();
      for (int row = 0; row < block.getPositionCount(); row++) {
        times.add(block.getTimeByIndex(row));
      }
    }
    return times;
  }
}
