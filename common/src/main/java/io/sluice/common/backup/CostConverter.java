package io.sluice.common.backup;

import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.rpc.BackupCostInfo;
import io.sluice.common.rpc.BackupUsageInfo;

/** Converts the cost of a backup to and from its Thrift form. */
public final class CostConverter {
  private CostConverter() {}

  public static BackupCost fromInfo(BackupCostInfo info) {
    return new BackupCost(usageOf(info.getOwn()), usageOf(info.getMonth()), info.getCheckDays());
  }

  private static BackupUsage usageOf(BackupUsageInfo info) {
    return new BackupUsage(
        info.getRequests(),
        info.getUploadedBytes(),
        info.getDownloadedBytes(),
        info.getCheckedBytes());
  }

  public static BackupCostInfo toInfo(BackupCost cost) {
    return new BackupCostInfo(infoOf(cost.own()), infoOf(cost.month()), cost.checkDays());
  }

  private static BackupUsageInfo infoOf(BackupUsage usage) {
    return new BackupUsageInfo(
        usage.requests(), usage.uploadedBytes(), usage.downloadedBytes(), usage.checkedBytes());
  }
}
