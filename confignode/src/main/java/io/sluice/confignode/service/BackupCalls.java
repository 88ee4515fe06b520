package io.sluice.confignode.service;

import io.sluice.common.backup.BackupJobs;
import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupJobResp;
import io.sluice.common.rpc.BackupStatusResp;
import io.sluice.common.rpc.Status;
import io.sluice.confignode.raft.Descent;
import io.sluice.confignode.raft.MetadataGroup;
import java.io.IOException;
import org.apache.thrift.TException;

/** Calls about scheduled backups. */
abstract class BackupCalls extends SavedViewCalls {
  private final BackupJobs jobs;
  private final Descent descent;

  BackupCalls(LeaderCalls leading, NodeConfiguration own, MetadataGroup metadata, Descent descent) {
    super(leading, own, metadata);
    this.jobs = new BackupJobs(own::running);
    this.descent = descent;
  }

  @Override
  public Status startBackup() {
    return leading.run(leader -> leader.backups().request());
  }

  @Override
  public BackupStatusResp getBackupStatus() {
    return leading.answer(leader -> leader.backups().status(), BackupStatusResp::new);
  }

  @Override
  public BackupJobResp runBackupJob(BackupJob job) {
    return jobs.run(job);
  }

  @Override
  public long backupDescent() throws TException {
    try {
      return descent.read().orElse(0L);
    } catch (IOException e) {
      throw new TException(e);
    }
  }
}
