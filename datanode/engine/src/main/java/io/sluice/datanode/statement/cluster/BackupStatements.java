package io.sluice.datanode.statement.cluster;

import io.sluice.common.backup.CostConverter;
import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.rpc.BackupStatusResp;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ClusterStatement;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** Executes SHOW BACKUP and START BACKUP. Thread-safe. */
record BackupStatements(ConfigNodeClient configNode) {
  static boolean handles(ClusterStatement statement) {
    return statement instanceof ClusterStatement.ShowBackup
        || statement instanceof ClusterStatement.StartBackup;
  }

  StatementResult execute(ClusterStatement statement, ZoneId zone) throws StatusException {
    if (statement instanceof ClusterStatement.StartBackup) {
      RemoteFailure.check(configNode.call(ConfigNodeService.Iface::startBackup));
      return new StatementResult.Done();
    }
    BackupStatusResp row = configNode.call(ConfigNodeService.Iface::getBackupStatus);
    RemoteFailure.check(row.getStatus());
    boolean exists = row.isSetNumber();
    List<Object> values =
        new ArrayList<>(
            Arrays.asList(
                row.getState(),
                row.getTarget(),
                exists ? row.getNumber() : null,
                exists ? ShownTime.of(row.getStartedAtMs(), zone) : null,
                exists ? row.getSizeBytes() : null,
                exists ? row.getUploadedBytes() : null,
                row.getMessage()));
    BackupCost cost = row.isSetCost() ? CostConverter.fromInfo(row.getCost()) : BackupCost.NONE;
    Stream.<Object>of(
            cost.own().requests(),
            cost.own().downloadedBytes(),
            cost.month().requests(),
            cost.month().uploadedBytes(),
            cost.month().downloadedBytes(),
            cost.month().checkedBytes(),
            cost.checkDays())
        .forEach(value -> values.add(row.isSetCost() ? value : null));
    return new ResultTable()
        .text("State", "Target")
        .columns(TSDataType.INT32, "LastBackup")
        .text("AsOf")
        .columns(TSDataType.INT64, "Bytes", "UploadedBytes")
        .text("Message")
        .columns(TSDataType.INT64, "Requests", "DownloadedBytes", "MonthRequests")
        .columns(
            TSDataType.INT64, "MonthUploadedBytes", "MonthDownloadedBytes", "MonthCheckedBytes")
        .columns(TSDataType.INT32, "CheckDays")
        .row(values.toArray())
        .result();
  }
}
