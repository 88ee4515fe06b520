package io.sluice.datanode.request;

import io.sluice.common.rpc.CountResp;
import io.sluice.common.rpc.ScanReq;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.read.common.block.TsBlock;

/** Converts requests of nodes of the first release, which ask for counts only. */
public final class OlderCounts {
  private OlderCounts() {}

  public static SummaryRequest fromWire(ScanReq req) {
    ScanRequest scan = ScanMessages.fromWire(req);
    return new SummaryRequest(new SummaryScan(scan, Panes.ONE, List.of(Statistic.COUNT)));
  }

  /**
   * @param counts null when no series has a point
   */
  public static CountResp toWire(ScanReq req, TsBlock counts) {
    List<Long> all = new ArrayList<>();
    for (int i = 0; i < req.getDevicesSize(); i++) {
      boolean none = counts == null || counts.getColumn(i).isNull(0);
      all.add(none ? 0 : counts.getColumn(i).getLong(0));
    }
    return new CountResp(RegionMessages.OK).setCounts(all);
  }
}
