package io.sluice.datanode.statement.management;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DirectResp;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.DirectivesResp;
import io.sluice.common.rpc.ReceivedSettingInfo;
import io.sluice.common.rpc.SenderEvent;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.time.ShownTime;
import io.sluice.common.value.Fields;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Builds the results of the statements that manage senders. */
record ManagementRows(ZoneId zone, long nowMs) {
  static StatementResult accepted(DirectResp answer, Directive first) {
    String note;
    if (answer.getSenders() == 0) {
      note = "No sender matches. The settings are stored for senders that appear later.";
    } else if (first instanceof Directive.Request) {
      note =
          "SHOW SENDER %s %d shows the results."
              .formatted(first.isInspection() ? "ANSWER" : "REQUEST", answer.getId());
    } else {
      note = "SHOW SENDERS shows the progress in the columns Pending and Failures.";
    }
    return new ResultTable()
        .columns(TSDataType.INT64, "Id", "Senders", "Unreachable", "NotManaged")
        .text("Note")
        .row(
            answer.getId(),
            answer.getSenders(),
            answer.getUnreachable(),
            answer.getNotManaged(),
            note)
        .result();
  }

  StatementResult settings(DirectivesResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    ResultTable table =
        new ResultTable().text("Senders", "Pipe", "Attribute", "Value", "User", "Time");
    List<Directive.Setting> settings = new ArrayList<>();
    for (DirectivesInfo stored : answer.getDirectives()) {
      for (Directive directive :
          Fields.decode(stored.getDirectives(), ManagementBytes::readDirectives)) {
        var setting = (Directive.Setting) directive;
        settings.add(setting);
        table.row(
            stored.getSenders(),
            orNull(stored.getPipe()),
            setting.attribute(),
            setting.value(),
            setting.user(),
            ShownTime.of(setting.id(), zone));
      }
    }
    return table.result().withNote(noteOn(settings));
  }

  StatementResult received(Catalog catalog) {
    ResultTable table = new ResultTable().text("PipeSink", "Attribute", "Value", "User", "Time");
    List<Directive.Setting> settings = new ArrayList<>();
    for (ReceivedSettingInfo info :
        catalog.isSetReceived() ? catalog.getReceived() : List.<ReceivedSettingInfo>of()) {
      ReceivedSetting received = Fields.decode(info.getSetting(), ReceivedSetting::read);
      Directive.Setting setting = received.setting();
      settings.add(setting);
      table.row(
          received.sink(),
          setting.attribute(),
          setting.value(),
          setting.user(),
          ShownTime.of(setting.id(), zone));
    }
    return table.result().withNote(noteOn(settings));
  }

  static String noteOn(List<Directive.Setting> settings) {
    return settings.stream()
        .map(SettingParser::noteOn)
        .filter(note -> !note.isEmpty())
        .findFirst()
        .orElse("");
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
