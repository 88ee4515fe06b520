package io.sluice.datanode.statement.cluster;

import io.sluice.common.rpc.CollectorInfo;
import io.sluice.common.time.ShownTime;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import java.time.ZoneId;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** The result of SHOW COLLECTORS. */
final class CollectorTable {
  private CollectorTable() {}

  static StatementResult of(List<CollectorInfo> collectors, ZoneId zone) {
    ResultTable table =
        new ResultTable()
            .text("Name")
            .columns(TSDataType.INT32, "NodeID")
            .text("State", "Url", "Path")
            .columns(TSDataType.INT32, "Variables", "Rejected")
            .columns(TSDataType.INT64, "Values", "Retimed", "ClockOffsetMs", "BufferSeconds")
            .text("ConfirmedUntil", "GapStart", "GapEnd", "Cause");
    for (CollectorInfo one : collectors) {
      table.row(
          one.getName(),
          one.getNodeId(),
          one.getState(),
          one.getUrl(),
          one.getPath(),
          one.getVariables(),
          one.getRejected(),
          one.getStoredValues(),
          one.getRetimedValues(),
          one.isSetClockOffsetMs() ? one.getClockOffsetMs() : null,
          one.isSetBufferSeconds() ? one.getBufferSeconds() : null,
          one.isSetConfirmedAtMs() ? ShownTime.of(one.getConfirmedAtMs(), zone) : null,
          one.isSetGapStartMs() ? ShownTime.of(one.getGapStartMs(), zone) : null,
          one.isSetGapEndMs() ? ShownTime.of(one.getGapEndMs(), zone) : null,
          one.getCause());
    }
    return table.result();
  }
}
