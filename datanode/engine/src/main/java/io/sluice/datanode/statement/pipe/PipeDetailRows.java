package io.sluice.datanode.statement.pipe;

import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeProblem;
import io.sluice.common.time.ShownTime;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.PipeStatement;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/** The answer of SHOW PIPE ... DETAILS: one row per region and DataNode. Pure. */
final class PipeDetailRows {
  private PipeDetailRows() {}

  static StatementResult of(PipeDetailsResp answer, PipeStatement.Details asked, ZoneId zone) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "Region")
            .text("Database", "DataNode", "Status", "Message", "Cause", "Receiver")
            .columns(
                TSDataType.INT64,
                "Position",
                "LastDataIndex",
                "FilesLeft",
                "BytesLeft",
                "UnsealedRows",
                "BytesPerSecond",
                "SecondsBehind",
                "EstimatedSecondsToGo")
            .text("LastAcknowledgement", "LastError")
            .columns(TSDataType.INT64, "BytesSent")
            .text("Delivery")
            .columns(TSDataType.INT64, "LiveLagSeconds");
    String status = answer.getPipe().getStatus().name();
    Set<String> wanted =
        asked.databases().stream().map(path -> String.join(".", path)).collect(Collectors.toSet());
    for (PipeDetail detail : answer.getDetails()) {
      if (!wanted.isEmpty() && !wanted.contains(detail.getDatabase())) {
        continue;
      }
      if (detail.isSetFeed()) {
        table.row(feed(detail, status, zone));
      } else {
        table.row(withoutFeed(detail, status));
      }
    }
    for (PipeProblem problem :
        answer.isSetProblems() ? answer.getProblems() : List.<PipeProblem>of()) {
      table.row(withoutRegion(problem, status));
    }
    return table.slice(asked.rows().limit(), asked.rows().offset()).result();
  }

  private static Object[] feed(PipeDetail detail, String status, ZoneId zone) {
    FeedDetails feed = detail.getFeed();
    return new Object[] {
      detail.getRegion(),
      detail.getDatabase(),
      text(detail.getDataNode()),
      status,
      detail.getHealth().name(),
      detail.getMessage(),
      text(feed.getReceiver()) + (feed.isConnected() ? "" : " (not connected)"),
      feed.getPosition(),
      feed.getLastDataIndex(),
      feed.getFilesLeft(),
      feed.getBytesLeft(),
      feed.isSetUnsealedRows() ? feed.getUnsealedRows() : null,
      feed.getBytesPerSecond(),
      feed.isSetSecondsBehind() ? feed.getSecondsBehind() : null,
      feed.isSetSecondsToGo() ? feed.getSecondsToGo() : null,
      feed.isSetAcknowledgedAtMs() ? ShownTime.of(feed.getAcknowledgedAtMs(), zone) : null,
      feed.isSetLastError()
          ? ShownTime.of(feed.getLastErrorAtMs(), zone) + " " + feed.getLastError()
          : null,
      feed.isSetBytesSent() ? feed.getBytesSent() : null,
      feed.isSetIotdbVersion() ? "at least once, to IoTDB " + feed.getIotdbVersion() : null,
      liveLagSeconds(feed)
    };
  }

  private static Object[] withoutFeed(PipeDetail detail, String status) {
    Long zeroOrUnknown = detail.isUnwritten() ? 0L : null;
    return new Object[] {
      detail.getRegion(),
      detail.getDatabase(),
      text(detail.getDataNode()),
      status,
      detail.getHealth().name(),
      detail.getMessage(),
      null,
      zeroOrUnknown,
      zeroOrUnknown,
      zeroOrUnknown,
      zeroOrUnknown,
      zeroOrUnknown,
      zeroOrUnknown,
      zeroOrUnknown,
      zeroOrUnknown,
      null,
      null,
      zeroOrUnknown,
      null,
      zeroOrUnknown
    };
  }

  private static Long liveLagSeconds(FeedDetails feed) {
    if (feed.isSetLiveLagSeconds()) {
      return feed.getLiveLagSeconds();
    }
    return feed.isSetSecondsBehind() ? feed.getSecondsBehind() : null;
  }

  private static Object[] withoutRegion(PipeProblem problem, String status) {
    Object[] row =
        withoutFeed(
            new PipeDetail(0, null, problem.getDataNode(), problem.getHealth(), problem.getCause()),
            status);
    row[0] = null;
    return row;
  }

  private static String text(DataNodeLocation node) {
    return node.getId() + " (" + text(node.getInternal()) + ")";
  }

  private static String text(Endpoint address) {
    return address.getHost() + ":" + address.getPort();
  }
}
