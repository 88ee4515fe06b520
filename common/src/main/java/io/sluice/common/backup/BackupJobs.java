package io.sluice.common.backup;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupJobResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the backup jobs of one node, each in a child process with its own heap. Thread-safe. */
public final class BackupJobs {
  private static final long WAIT_MS = 2_000;

  private final Supplier<Map<String, String>> settings;

  /** A process that hangs in the kernel keeps its reader. */
  private final Lane readers = Lane.of("backup-output", Lane.UNLIMITED, 0);

  /** Null before the first job. */
  private Started latest;

  private record Started(
      BackupJob job,
      BackupProcess process,
      StallWatch watch,
      CompletableFuture<BackupJobResp> result) {
    void endIfStalled() {
      try {
        if (!result.isDone()) {
          process.requireProgress(watch);
        }
      } catch (IOException e) {
        result.complete(failure(e.getMessage()));
        var unused = process.kill();
      }
    }
  }

  /** Creates the jobs of a node that runs with these parameters. */
  public BackupJobs(Supplier<Map<String, String>> settings) {
    this.settings = settings;
  }

  /** Starts a job in place of any other, and returns its state after a short wait. Idempotent. */
  public BackupJobResp run(BackupJob job) {
    try {
      return started(job).result().get(WAIT_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return new BackupJobResp(new Status(StatusCode.SUCCESS, ""));
    } catch (IOException | ExecutionException e) {
      return failure(FileTrouble.textOf(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return failure("The node is stopping.");
    }
  }

  private synchronized Started started(BackupJob job) throws IOException {
    if (latest == null || !latest.job().equals(job)) {
      if (latest != null) {
        var unused = latest.process().kill();
      }
      var process = new BackupProcess("backup-job", options(job), settings.get());
      latest =
          new Started(
              job,
              process,
              new StallWatch(MonotonicClock.SYSTEM.nowMs()),
              CompletableFuture.supplyAsync(() -> await(process), readers));
    }
    latest.endIfStalled();
    return latest;
  }

  private static List<String> options(BackupJob job) {
    List<String> options =
        new ArrayList<>(
            List.of(
                "--part=" + job.getPart(),
                "--history=" + job.getHistory(),
                "--attempt=" + job.getAttempt(),
                "--descent-ms=" + job.getDescentMs()));
    if (job.getOmittedSize() > 0) {
      options.add(
          "--omitted="
              + job.getOmitted().stream().map(String::valueOf).collect(Collectors.joining(",")));
    }
    return options;
  }

  private static BackupJobResp await(BackupProcess process) {
    List<BackupReport> reports = new ArrayList<>();
    String failure = "The backup process ended without a result. See node.log.";
    try {
      process.read(line -> BackupReport.parse(line).map(reports::add).isPresent());
    } catch (IOException e) {
      failure = e.getMessage();
    }
    return reports.isEmpty() ? failure(failure) : success(reports.get(0));
  }

  private static BackupJobResp success(BackupReport report) {
    return new BackupJobResp(new Status(StatusCode.SUCCESS, ""))
        .setNumber(report.number())
        .setSizeBytes(report.sizeBytes())
        .setUploadedBytes(report.uploadedBytes())
        .setCorruptFiles(report.corruptFiles())
        .setDamage(report.damage())
        .setCost(CostConverter.toInfo(report.cost()))
        .setTargetInHome(report.targetInHome());
  }

  private static BackupJobResp failure(String reason) {
    return new BackupJobResp(new Status(StatusCode.EXECUTE_ERROR, reason));
  }
}
