package io.sluice.datanode.statement;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.load.FileLoads;
import io.sluice.datanode.task.BackgroundTasks;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.datanode.task.TaskResult;
import io.sluice.datanode.write.PointWriter;
import io.sluice.sql.statement.LoadFiles;
import java.io.File;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a LOAD that can take long as a task, so that SHOW TASKS shows its progress. Thread-safe. */
final class LoadStatements {
  private static final Logger LOG = LoggerFactory.getLogger(LoadStatements.class);

  /** Clients load smaller files many at a time, which would exceed the limit of running tasks. */
  private static final long TASK_BYTES_MIN = 64 << 20;

  private final FileLoads loads;
  private final BackgroundTasks tasks;
  private final TaskOwners owners;

  LoadStatements(FileLoads loads, BackgroundTasks tasks, TaskOwners owners) {
    this.loads = loads;
    this.tasks = tasks;
    this.owners = owners;
  }

  StatementResult execute(LoadFiles statement, PointWriter writer, StatementContext context)
      throws StatusException {
    if (!statement.detached() && statement.paths().stream().allMatch(LoadStatements::isSmallFile)) {
      return new StatementResult.Done(loads.load(statement, writer, done -> {}).warning());
    }
    String text = statement.paths().stream().collect(Collectors.joining("', '", "LOAD '", "'"));
    BackgroundTasks.Work work =
        owners.bind(context.account(), progress -> run(statement, writer, progress));
    int id =
        tasks.start(
            context.user() + " " + statement,
            context.user(),
            text,
            statement.detached() ? reportingFailure(work, context) : work);
    if (statement.detached()) {
      return new StatementResult.Done("LOAD runs as task " + id + ". See SHOW TASKS.");
    }
    return new StatementResult.Done(summaryOf(tasks.await(id)));
  }

  /** No client waits for a detached load, so its session would not count the failure. */
  private static BackgroundTasks.Work reportingFailure(
      BackgroundTasks.Work work, StatementContext context) {
    return progress -> {
      try {
        return work.run(progress);
      } catch (StatusException e) {
        context.lateFailures().accept(e);
        throw e;
      }
    };
  }

  private static boolean isSmallFile(String path) {
    File file = new File(path);
    return file.isFile() && file.length() < TASK_BYTES_MIN;
  }

  private TaskResult run(LoadFiles statement, PointWriter writer, TaskProgress progress)
      throws StatusException {
    String summary = loads.load(statement, writer, progress).summary();
    LOG.info("LOAD of {}: {}", statement.paths(), summary);
    progress.report(summary);
    return TaskStatements.found(new ResultTable().text("Result").row(summary).result());
  }

  private static String summaryOf(TaskResult result) {
    return result.blocks().get(0).getColumn(0).getBinary(0).toString();
  }
}
