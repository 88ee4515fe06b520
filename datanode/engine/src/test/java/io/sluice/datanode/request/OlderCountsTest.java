package io.sluice.datanode.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rpc.ScanReq;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.ScanRequest;
import java.time.ZoneOffset;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

class OlderCountsTest {
  private static ScanReq counts(long firstMs) {
    return ScanMessages.toWire(
        "region",
        new ScanRequest(
            List.of(new SeriesKey("root.a.d", "n"), new SeriesKey("root.a.d", "x")),
            List.of(TSDataType.INT64, TSDataType.DOUBLE),
            new TimeRange(firstMs, Long.MAX_VALUE),
            false,
            0));
  }

  @Test
  void eachSeriesHasItsCountAlsoWithoutPoints() throws Exception {
    FakeCluster cluster = new FakeCluster();
    for (String row : List.of("n) values(1,1)", "n,x) values(2,2,2)", "n) values(3,3)")) {
      cluster
          .executor()
          .execute(
              "insert into root.a.d(time," + row, new StatementContext("root", ZoneOffset.UTC));
    }
    for (List<Long> expected : List.of(List.of(3L, 1L), List.of(1L, 0L), List.of(0L, 0L))) {
      ScanReq req = counts(4 - expected.get(0));
      SummaryRequest asked = OlderCounts.fromWire(req);
      assertThat(OlderCounts.toWire(req, cluster.regionOf("root.a.d").ask(asked)).getCounts())
          .isEqualTo(expected);
    }
  }
}
