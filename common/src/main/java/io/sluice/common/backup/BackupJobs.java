package io.sluice.common.backup;

import io.sluice.common.config.BackupParameters;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.file.ProcessIo;
import io.sluice.common.problem.Durations;
import io.sluice.common.rpc.BackupJob;
import io.sluice.common.rpc.BackupJobResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the backup jobs of one node, each in a child process with its own heap. Thread-safe. */
public final class BackupJobs {
  private static final Logger LOG = LoggerFactory.getLogger(BackupJobs.class);
  private static final long WAIT_MS = 2_000;
  private static final long HEAP_MB_MIN = 256;
  private static final int EXIT_OUT_OF_MEMORY = 3;
  private static final int EXIT_KILLED = 137;

  /** Precedes the reason in the output of a process that has failed. */
  private static final String FAILED = "sluice: backup-job failed: ";

  private final Supplier<Map<String, String>> settings;

  /** A process that hangs in the kernel keeps its reader. */
  private final Lane readers = Lane.of("backup-output", Lane.UNLIMITED, 0);

  /** Null before the first job. */
  private Started latest;

  private record Started(
      BackupJob job, Process process, StallWatch watch, CompletableFuture<BackupJobResp> result) {
    void endIfStalled() {
      try {
        if (!result.isDone()
            && watch.isStalled(
                ProcessIo.of(process.pid()).totalBytes(), MonotonicClock.SYSTEM.nowMs())) {
          result.complete(
              failure(
                  "The backup process has made no progress for "
                      + Durations.roughly(StallWatch.PERIOD_MS)
                      + ". Check the disks and backup_target."));
          process.destroyForcibly();
        }
      } catch (IOException e) {
        LOG.debug("The process has ended, or the system does not count its bytes", e);
      }
    }
  }

  /** Creates the jobs of a node that runs with these parameters. */
  public BackupJobs(Supplier<Map<String, String>> settings) {
    this.settings = settings;
  }

  /**
   * Makes a child process end when its node does, however that ends: the pipe between them closes.
   */
  public static void endWithNode() {
    Lane.serial("node-watch")
        .execute(
            () -> {
              try {
                System.in.transferTo(OutputStream.nullOutputStream());
              } catch (IOException e) {
                LOG.debug("The pipe from the node has failed", e);
              }
              Runtime.getRuntime().halt(1);
            });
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
        latest.process().destroyForcibly();
      }
      Process process = command(job).start();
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

  private ProcessBuilder command(BackupJob job) throws IOException {
    String launcher = System.getProperty("sluice.launcher");
    if (launcher == null) {
      throw new IOException("The node was not started with the sluice command.");
    }
    var command =
        new ProcessBuilder(
            "bash",
            launcher,
            "backup-job",
            "--home=" + System.getProperty("sluice.home"),
            "--conf=" + System.getProperty("sluice.conf"),
            "--part=" + job.getPart(),
            "--history=" + job.getHistory(),
            "--attempt=" + job.getAttempt(),
            "--descent-ms=" + job.getDescentMs());
    if (job.getOmittedSize() > 0) {
      command
          .command()
          .add(
              "--omitted="
                  + job.getOmitted().stream()
                      .map(String::valueOf)
                      .collect(Collectors.joining(",")));
    }
    Map<String, String> environment = command.environment();
    Map<String, String> running = settings.get();
    // The files may have been edited since the node has loaded them.
    BackupParameters.ALL.forEach(
        parameter -> environment.put("SLUICE_" + parameter.key(), running.get(parameter.key())));
    long heapMb = Math.max(HEAP_MB_MIN, (Runtime.getRuntime().maxMemory() >> 20) / 4);
    environment.put("SLUICE_HEAP", environment.getOrDefault("SLUICE_BACKUP_HEAP", heapMb + "m"));
    environment.put("SLUICE_LIBRARIES", System.getProperty("sluice.libraries", ""));
    return command.redirectErrorStream(true);
  }

  private static BackupJobResp await(Process process) {
    Optional<BackupJobResp> answer = Optional.empty();
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        Optional<BackupJobResp> result =
            line.startsWith(FAILED)
                ? Optional.of(failure(line.substring(FAILED.length())))
                : BackupReport.parse(line).map(BackupJobs::success);
        if (result.isPresent()) {
          answer = result;
        } else {
          LOG.warn("Backup process: {}", line);
        }
      }
    } catch (IOException e) {
      return failure("Cannot read from the backup process: " + FileTrouble.textOf(e));
    }
    int status = process.onExit().join().exitValue();
    return answer.orElseGet(
        () ->
            failure(
                switch (status) {
                  case EXIT_OUT_OF_MEMORY ->
                      "The backup process ran out of memory. Set SLUICE_BACKUP_HEAP, and restart the node.";
                  case EXIT_KILLED ->
                      "The backup process was killed. If this recurs, check the free memory of the machine.";
                  default -> "The backup process ended with status " + status + ". See node.log.";
                }));
  }

  private static BackupJobResp success(BackupReport report) {
    return new BackupJobResp(new Status(StatusCode.SUCCESS, ""))
        .setNumber(report.number())
        .setSizeBytes(report.sizeBytes())
        .setUploadedBytes(report.uploadedBytes())
        .setCorruptFiles(report.corruptFiles())
        .setDamage(report.damage());
  }

  private static BackupJobResp failure(String reason) {
    return new BackupJobResp(new Status(StatusCode.EXECUTE_ERROR, reason));
  }
}
