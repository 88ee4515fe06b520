package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.core.RegionLives;
import io.sluice.datanode.replication.replica.HostRuntime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings regions that are behind back into service, beside the thread that applies their log. Each
 * attempt opens the region from disk, as at the start of the process, and reads what it lacks.
 */
record RegionCatchUp(
    ReplicatedLog log,
    RegionLives lives,
    Map<UUID, SharedRegion> members,
    RegionRounds rounds,
    SharedRegionOpener opener,
    HostRuntime runtime) {
  private static final Logger LOG = LoggerFactory.getLogger(RegionCatchUp.class);

  /** Starts the attempts that are due. Does not block. */
  void tick(long nowMs) {
    List<RegionLives.Attempt> due;
    synchronized (lives) {
      due = lives.dueAttempts(nowMs);
    }
    for (RegionLives.Attempt attempt : due) {
      try {
        log.inBackground(runtime.copies()).execute(() -> run(attempt));
      } catch (RejectedExecutionException e) {
        failed(attempt, "it waits for other regions that are catching up");
      }
    }
  }

  private void run(RegionLives.Attempt attempt) {
    UUID id = attempt.region();
    try {
      closeFormer(id);
      AtomicInteger number = new AtomicInteger(attempt.number());
      if (attempt.database().isPresent()) {
        opener.create(id, attempt.database().get());
      }
      SharedRegion region = opener.open(id, number::get);
      if (adopt(id, region)) {
        // A region that has nothing durable yet began later than the log does.
        long next = Math.max(attempt.first(), region.replica().image().index() + 1);
        while (!caughtUp(id, region, next, number)) {
          region.replay(log.group().entry(next++));
        }
        rounds.changed(id);
        LOG.info("Region {} of {} has caught up", id, region.replica().database());
      }
    } catch (IOException | RuntimeException | Error e) {
      LOG.debug("Region {} has not caught up", id, e);
      failed(attempt, Damage.describe(e));
    }
  }

  private void closeFormer(UUID id) {
    SharedRegion former;
    synchronized (lives) {
      former = members.remove(id);
      lives.attemptHasOpened(id, false);
    }
    if (former != null) {
      former.replica().close();
    }
  }

  /** Makes the region known, unless it has ended or the log is closing. */
  private boolean adopt(UUID id, SharedRegion region) {
    region.replica().serve(false);
    synchronized (lives) {
      if (!log.isClosing() && lives.attemptHasOpened(id, true)) {
        members.put(id, region);
        if (lives.hasLeft(id)) {
          region.replica().leave();
        }
        return true;
      }
    }
    region.replica().close();
    return false;
  }

  /** Hands the region back to the log's own thread if nothing is left to read. */
  private boolean caughtUp(UUID id, SharedRegion region, long next, AtomicInteger attempt)
      throws IOException {
    if (log.isClosing()) {
      throw new IOException("the log is closing");
    }
    synchronized (lives) {
      boolean done = lives.caughtUp(id, next);
      if (done) {
        attempt.set(0);
        region.replica().serve(true);
      }
      return done;
    }
  }

  private void failed(RegionLives.Attempt attempt, String reason) {
    synchronized (lives) {
      lives.attemptFailed(attempt.region(), reason, runtime.clock().nowMs());
    }
  }
}
