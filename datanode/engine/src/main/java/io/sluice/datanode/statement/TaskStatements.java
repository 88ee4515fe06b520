package io.sluice.datanode.statement;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.pipe.PipeFetch;
import io.sluice.datanode.statement.pipe.PipeVerification;
import io.sluice.datanode.task.BackgroundTasks;
import io.sluice.datanode.task.TaskInfo;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.datanode.task.TaskResult;
import io.sluice.datanode.task.TaskTable;
import io.sluice.sql.statement.TaskStatement;
import io.sluice.storage.read.RowBlocks;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Executes VERIFY PIPE, REPAIR PIPE, FETCH PIPE, REPAIR REGIONS, RESTORE and SCRUB as background
 * tasks, whether their client waits or not, and statements about tasks. Thread-safe.
 */
final class TaskStatements {
  private final BackgroundTasks tasks;
  private final TaskOwners owners;
  private final TaskTable clusterTasks;
  private final PipeVerification verification;
  private final PipeFetch fetch;
  private final ClusterScrub scrub;
  private final RegionRepair regionRepair;
  private final RestoreStatements restores;

  /**
   * @param tasks of this node
   */
  TaskStatements(
      BackgroundTasks tasks,
      TaskOwners owners,
      TaskTable clusterTasks,
      PipeVerification verification,
      PipeFetch fetch,
      ClusterScrub scrub,
      RegionRepair regionRepair,
      RestoreStatements restores) {
    this.restores = restores;
    this.regionRepair = regionRepair;
    this.fetch = fetch;
    this.tasks = tasks;
    this.owners = owners;
    this.clusterTasks = clusterTasks;
    this.verification = verification;
    this.scrub = scrub;
  }

  StatementResult execute(TaskStatement statement, StatementContext context)
      throws StatusException {
    if (statement instanceof TaskStatement.Run run) {
      return run(run, context);
    }
    if (statement instanceof TaskStatement.ShowBackups backups) {
      return restores.list(backups, context.zone());
    }
    if (statement instanceof TaskStatement.Show show) {
      return rows(clusterTasks.result(show.task()));
    }
    if (statement instanceof TaskStatement.Stop stop) {
      clusterTasks.stop(stop.task());
      return new StatementResult.Done();
    }
    return table(clusterTasks.list(), context.zone());
  }

  private StatementResult run(TaskStatement.Run run, StatementContext context)
      throws StatusException {
    ZoneId zone = context.zone(); // The zone in which its rows show times.
    int id =
        tasks.start(
            run.text() + " " + zone,
            context.user(),
            run.text(),
            owners.bind(context.account(), progress -> found(work(run, zone, progress))));
    if (run.detached()) {
      return table(tasks.list().stream().filter(task -> task.id() == id).toList(), zone);
    }
    return rows(tasks.await(id));
  }

  private StatementResult.Rows work(TaskStatement.Run run, ZoneId zone, TaskProgress progress)
      throws StatusException {
    if (run instanceof TaskStatement.VerifyPipe verify) {
      return verification.verify(verify.name(), verify.times(), zone, progress);
    }
    if (run instanceof TaskStatement.RepairPipe repair) {
      return verification.repair(repair.name(), repair.force(), repair.times(), zone, progress);
    }
    if (run instanceof TaskStatement.FetchPipe history) {
      return fetch.execute(history, progress);
    }
    if (run instanceof TaskStatement.Restore restore) {
      return restores.restore(restore, zone, progress);
    }
    if (run instanceof TaskStatement.RepairRegions repair) {
      return regionRepair.execute(repair, zone, progress);
    }
    TaskStatement.Scrub wanted = (TaskStatement.Scrub) run;
    return ScrubRows.of(scrub.scrub(wanted.regions(), wanted.local(), progress));
  }

  private static StatementResult table(List<TaskInfo> tasks, ZoneId zone) {
    ResultTable table =
        new ResultTable()
            .columns(TSDataType.INT32, "TaskId", "DataNodeId")
            .text("Statement", "User", "Status", "StartTime", "EndTime", "Progress");
    for (TaskInfo task : tasks) {
      table.row(
          task.id(),
          BackgroundTasks.node(task.id()),
          task.statement(),
          task.user(),
          task.state().name(),
          ShownTime.of(task.startedAtMs(), zone),
          task.endedAtMs() == 0 ? null : ShownTime.of(task.endedAtMs(), zone),
          task.progress());
    }
    return table.result();
  }

  static TaskResult found(StatementResult.Rows rows) throws StatusException {
    List<TsBlock> blocks = new ArrayList<>();
    try (RowBlocks read = rows.blocks()) {
      for (TsBlock block = read.next(); block != null; block = read.next()) {
        blocks.add(block);
      }
    }
    return new TaskResult(
        rows.columns().stream()
            .map(column -> new TaskResult.Column(column.name(), column.type()))
            .toList(),
        blocks);
  }

  private static StatementResult rows(TaskResult result) {
    List<ResultColumn> columns = new ArrayList<>();
    for (TaskResult.Column column : result.columns()) {
      columns.add(new ResultColumn(column.name(), column.type(), columns.size()));
    }
    Iterator<TsBlock> blocks = result.blocks().iterator();
    return new StatementResult.Rows(
        columns,
        false,
        new RowBlocks() {
          @Override
          public TsBlock next() {
            return blocks.hasNext() ? blocks.next() : null;
          }

          @Override
          public void close() {}
        });
  }
}
