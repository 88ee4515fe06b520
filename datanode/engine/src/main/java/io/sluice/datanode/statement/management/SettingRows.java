package io.sluice.datanode.statement.management;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DirectivesInfo;
import io.sluice.common.rpc.DirectivesResp;
import io.sluice.common.rpc.ReceivedSettingInfo;
import io.sluice.common.rpc.RunningSettingInfo;
import io.sluice.common.rpc.RunningSettingsResp;
import io.sluice.common.rpc.SettingVersionInfo;
import io.sluice.common.rpc.SettingVersionsResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.time.ShownTime;
import io.sluice.common.value.Fields;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.Slice;
import java.time.ZoneId;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Builds the results that list the settings of senders. */
record SettingRows(ZoneId zone) {
  static Directive.Setting settingOf(DirectivesInfo stored) {
    return (Directive.Setting)
        Fields.decode(stored.getDirectives(), ManagementBytes::readDirectives).get(0);
  }

  StatementResult stored(DirectivesResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    ResultTable table =
        new ResultTable()
            .text("Senders", "Pipe", "Attribute", "Value", "User", "Time")
            .columns(TSDataType.INT64, "Version", "EndedBy")
            .text("KnownAt");
    for (DirectivesInfo stored : answer.getDirectives()) {
      Directive.Setting setting = settingOf(stored);
      table.row(
          stored.getSenders(),
          ManagementRows.orNull(stored.getPipe()),
          setting.attribute(),
          shown(setting.attribute(), setting.value()),
          setting.user(),
          ShownTime.of(setting.id(), zone),
          stored.isSetVersion() ? stored.getVersion() : null,
          stored.isSetEndedBy() ? stored.getEndedBy() : null,
          stored.isSetKnownAtMs() ? ShownTime.of(stored.getKnownAtMs(), zone) : null);
    }
    return table.result();
  }

  StatementResult versions(SettingVersionsResp answer, Slice slice) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT64, "Version")
            .text("Time", "User", "Change", "Senders", "Pipe", "Attribute", "Value")
            .columns(TSDataType.INT64, "EndedBy");
    for (SettingVersionInfo row : answer.getRows()) {
      table.row(
          row.getVersion(),
          row.isSetTimeMs() ? ShownTime.of(row.getTimeMs(), zone) : null,
          row.getUser(),
          row.getChange(),
          row.getSenders(),
          ManagementRows.orNull(row.getPipe()),
          ManagementRows.orNull(row.getAttribute()),
          shown(row.getAttribute(), row.getValue()),
          row.isSetEndedBy() ? row.getEndedBy() : null);
    }
    return table.slice(slice.limit(), slice.offset()).result();
  }

  StatementResult running(RunningSettingsResp answer) throws StatusException {
    RemoteFailure.check(answer.getStatus());
    ResultTable table =
        new ResultTable()
            .text("Name", "Pipe", "Attribute", "Value", "State")
            .columns(TSDataType.INT64, "Version", "StoredVersion")
            .text("User", "Time", "ClusterId");
    for (RunningSettingInfo row : answer.getRows()) {
      table.row(
          ManagementRows.orNull(row.getPipe().getClusterName()),
          row.getPipe().getName(),
          row.getAttribute(),
          shown(row.getAttribute(), row.getValue()),
          row.getState(),
          row.isSetVersion() ? row.getVersion() : null,
          row.isSetStoredVersion() ? row.getStoredVersion() : null,
          row.getUser(),
          row.isSetTimeMs() ? ShownTime.of(row.getTimeMs(), zone) : null,
          row.getPipe().getClusterId());
    }
    return table.result();
  }

  StatementResult received(Catalog catalog) {
    ResultTable table = new ResultTable().text("PipeSink", "Attribute", "Value", "User", "Time");
    for (ReceivedSettingInfo info :
        catalog.isSetReceived() ? catalog.getReceived() : List.<ReceivedSettingInfo>of()) {
      ReceivedSetting received = Fields.decode(info.getSetting(), ReceivedSetting::read);
      Directive.Setting setting = received.setting();
      table.row(
          received.sink(),
          setting.attribute(),
          shown(setting.attribute(), setting.value()),
          setting.user(),
          ShownTime.of(setting.id(), zone));
    }
    return table.result();
  }

  /** Returns a value, which may be null, as a user would set it today. */
  static String shown(String attribute, String value) {
    return value != null && ManagedKind.CONTINUOUS_QUERIES.key().equals(attribute)
        ? StoredQueries.read(value)
        : value;
  }
}
