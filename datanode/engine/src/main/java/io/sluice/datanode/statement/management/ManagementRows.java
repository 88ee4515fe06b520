package io.sluice.datanode.statement.management;

import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.time.ShownTime;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.apache.tsfile.enums.TSDataType;

/** Builds the results of the statements that manage senders. */
record ManagementRows(ZoneId zone, long nowMs) {
  static StatementResult asked(DirectResp answer, Directive request) {
    String note =
        "SHOW SENDER %s %d shows the results."
            .formatted(request.isInspection() ? "ANSWER" : "REQUEST", answer.getId());
    return counts()
        .row(
            answer.getId(),
            answer.getSenders(),
            answer.getUnreachable(),
            answer.getNotManaged(),
            note)
        .result();
  }

  static StatementResult altered(DirectResp answer) {
    String progress =
        answer.getSenders() == 0
            ? "No sender matches. The settings are stored for senders that appear later."
            : "SHOW SENDERS shows the progress in the columns Pending and Failures.";
    return counts()
        .columns(TSDataType.INT64, "Version")
        .row(
            answer.getId(),
            answer.getSenders(),
            answer.getUnreachable(),
            answer.getNotManaged(),
            (Objects.requireNonNullElse(answer.getNote(), "") + " " + progress).strip(),
            answer.isSetVersion() ? answer.getVersion() : null)
        .result();
  }

  private static ResultTable counts() {
    return new ResultTable()
        .columns(TSDataType.INT64, "Id", "Senders", "Unreachable", "NotManaged")
        .text("Note");
  }

  StatementResult requests(List<SenderEvent> events) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT64, "Id")
            .text("Name", "Pipe", "Request", "State", "Result", "User", "Time", "ClusterId");
    for (SenderEvent request : events) {
      table.row(
          request.getBeganMs(),
          orNull(request.getPipe().getClusterName()),
          request.getPipe().getName(),
          request.getRequest(),
          request.getState(),
          orNull(request.getText()),
          request.getUser(),
          ShownTime.of(request.getBeganMs(), zone),
          request.getPipe().getClusterId());
    }
    return table.result();
  }

  StatementResult outages(List<SenderEvent> events) {
    ResultTable table =
        new ResultTable()
            .text("Name", "Pipe", "State", "Began", "Ended")
            .columns(TSDataType.INT64, "Seconds")
            .text("Cause", "ClusterId");
    for (SenderEvent outage : events) {
      long endMs = outage.isSetEndedMs() ? outage.getEndedMs() : nowMs;
      table.row(
          orNull(outage.getPipe().getClusterName()),
          outage.getPipe().getName(),
          outage.getState(),
          ShownTime.of(outage.getBeganMs(), zone),
          outage.isSetEndedMs() ? ShownTime.of(endMs, zone) : null,
          Math.max(0, endMs - outage.getBeganMs()) / 1_000,
          outage.getText(),
          outage.getPipe().getClusterId());
    }
    return table.result();
  }

  static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
