package io.sluice.common.backup;

import io.sluice.common.config.BackupParameters;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.file.ProcessIo;
import io.sluice.common.problem.Durations;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A child process that runs a maintenance command with its own heap. It keeps the client of the
 * store out of the node (ADR 99).
 */
public final class BackupProcess {
  private static final Logger LOG = LoggerFactory.getLogger(BackupProcess.class);
  private static final long HEAP_MB_MIN = 256;
  private static final int EXIT_OUT_OF_MEMORY = 3;
  private static final int EXIT_KILLED = 137;

  private final String command;
  private final Process process;

  /**
   * Starts a command.
   *
   * @param running the parameters of the node
   */
  BackupProcess(String command, List<String> options, Map<String, String> running)
      throws IOException {
    String launcher = System.getProperty("sluice.launcher");
    if (launcher == null) {
      throw new IOException("The node was not started with the sluice command.");
    }
    var builder =
        new ProcessBuilder(
            "bash",
            launcher,
            command,
            "--home=" + System.getProperty("sluice.home"),
            "--conf=" + System.getProperty("sluice.conf"));
    builder.command().addAll(options);
    Map<String, String> environment = builder.environment();
    // The files may have been edited since the node has loaded them.
    BackupParameters.ALL.forEach(
        parameter -> environment.put("SLUICE_" + parameter.key(), running.get(parameter.key())));
    long heapMb = Math.max(HEAP_MB_MIN, (Runtime.getRuntime().maxMemory() >> 20) / 4);
    environment.put("SLUICE_HEAP", environment.getOrDefault("SLUICE_BACKUP_HEAP", heapMb + "m"));
    environment.put("SLUICE_LIBRARIES", System.getProperty("sluice.libraries", ""));
    this.command = command;
    this.process = builder.redirectErrorStream(true).start();
  }

  /**
   * Makes a child process end when its node does, however that ends: the pipe between them closes.
   *
   * @param signalled runs for each {@link #signal}
   */
  public static void endWithNode(Runnable signalled) {
    Lane.serial("node-watch")
        .execute(
            () -> {
              try {
                while (System.in.read() >= 0) {
                  signalled.run();
                }
              } catch (IOException e) {
                LOG.debug("The pipe from the node has failed", e);
              }
              Runtime.getRuntime().halt(1);
            });
  }

  void signal() {
    try {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
    } catch (IOException e) {
      LOG.debug("The process has ended, as its output will show", e);
    }
  }

  /**
   * Reads the output until the process has ended.
   *
   * @param understood receives each line; a line for which it returns false is logged
   * @throws IOException with the reason for which the command has failed
   */
  void read(Predicate<String> understood) throws IOException {
    String prefix = "sluice: " + command + " failed: ";
    String failure = null;
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(prefix)) {
          failure = line.substring(prefix.length());
        } else if (!understood.test(line)) {
          LOG.warn("Backup process: {}", line);
        }
      }
    } catch (IOException e) {
      throw new IOException("Cannot read from the backup process: " + FileTrouble.textOf(e), e);
    }
    int status = process.onExit().join().exitValue();
    if (status != 0) {
      throw new IOException(failure != null ? failure : describe(status));
    }
  }

  private static String describe(int status) {
    return switch (status) {
      case EXIT_OUT_OF_MEMORY ->
          "The backup process ran out of memory. Set SLUICE_BACKUP_HEAP, and restart the node.";
      case EXIT_KILLED ->
          "The backup process was killed. If this recurs, check the free memory of the machine.";
      default -> "The backup process ended with status " + status + ". See node.log.";
    };
  }

  /** Fails if the process has stopped reading and writing. */
  void requireProgress(StallWatch watch) throws IOException {
    long bytes;
    try {
      bytes = ProcessIo.of(process.pid()).totalBytes();
    } catch (IOException e) {
      LOG.debug("The process has ended, or the system does not count its bytes", e);
      return;
    }
    if (watch.isStalled(bytes, MonotonicClock.SYSTEM.nowMs())) {
      throw new IOException(
          "The backup process has made no progress for "
              + Durations.roughly(StallWatch.PERIOD_MS)
              + ". Check the disks and backup_target.");
    }
  }

  /** Kills the process. The future completes when it has ended. */
  CompletableFuture<?> kill() {
    return process.destroyForcibly().onExit();
  }
}
