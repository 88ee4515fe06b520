package io.sluice.datanode.replication.catchup;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.time.MonotonicClock;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the leader's state for a replica whose next entry the leader has purged. The leader keeps
 * its log only during the last pass, which earlier passes make short. After a failure, the leader's
 * next notice starts another attempt. One at a time: Raft sees to that.
 */
public final class SnapshotInstall {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstall.class);

  private static final long RETRY_MS = 2_000;
  private static final long LOG_EVERY_MS = 60_000;

  /** After a pass this short, little is left to copy. */
  private static final long SHORT_PASS_MS = 10_000;

  private static final int PASSES_MAX = 4;

  private final UUID log;
  private final Target target;
  private final MonotonicClock clock;
  private volatile long notBeforeMs = Long.MIN_VALUE;
  private volatile long silentUntilMs = Long.MIN_VALUE;
  private volatile String state;

  /** The replica that is brought up to date. */
  public interface Target {
    /** Copies the files of its regions, without making the leader keep its log. */
    void copyAhead(int leader) throws IOException;

    /** Copies the rest, and has the log opened again with the copy. */
    void copyAndInstall(int leader) throws IOException;
  }

  public SnapshotInstall(UUID log, Target target, MonotonicClock clock) {
    this.log = log;
    this.target = target;
    this.clock = clock;
  }

  /** Describes the running attempt, or why the last one has failed. */
  public Optional<String> state() {
    return Optional.ofNullable(state);
  }

  /** Records that the replica follows the log again. */
  public void notNeeded() {
    if (state != null) {
      state = null;
    }
  }

  /** Starts an attempt. The result completes only if no image has been installed. */
  public CompletableFuture<Void> start(int leader, Executor executor) {
    CompletableFuture<Void> failed = new CompletableFuture<>();
    if (clock.nowMs() < notBeforeMs) {
      failed.complete(null);
      return failed;
    }
    try {
      executor.execute(() -> copy(leader, failed));
    } catch (RejectedExecutionException e) {
      failed.completeExceptionally(e);
    }
    return failed;
  }

  private void copy(int leader, CompletableFuture<Void> failed) {
    try {
      if (state == null) {
        LOG.info(
            "Log {}: DataNode {} has purged entries that this replica lacks; copying its files",
            log,
            leader);
      }
      state = "copying from DataNode " + leader;
      for (int pass = 1; pass < PASSES_MAX; pass++) {
        long startMs = clock.nowMs();
        target.copyAhead(leader);
        if (clock.nowMs() - startMs < SHORT_PASS_MS) {
          break;
        }
      }
      target.copyAndInstall(leader);
    } catch (IOException | RuntimeException | Error e) {
      long nowMs = clock.nowMs();
      notBeforeMs = nowMs + RETRY_MS;
      state =
          "the copy from DataNode "
              + leader
              + " has failed and will continue: "
              + FileTrouble.textOf(e);
      if (nowMs >= silentUntilMs) {
        silentUntilMs = nowMs + LOG_EVERY_MS;
        LOG.warn("Log {}: {}", log, state, e);
      }
      failed.completeExceptionally(e);
    }
  }
}
