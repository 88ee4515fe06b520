package io.sluice.datanode.pipe;

import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.verify.Receiver;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.report.Shipped;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link SwapCheck} for each pipe and region led here, and reports the findings as the
 * pipe's health. It has its own lane, because a check can wait for the network. Thread-safe.
 */
final class SwapMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long INTERVAL_MS = 1_000;
  private static final long CLOSE_WAIT_MS = 5_000;

  private final LocalRegions regions;
  private final SyncSender sender;
  private final TsFileTools files;
  private final Receiver.Reaching receivers;
  private final MonotonicClock clock;
  private final Map<Feed, SwapCheck> checks = new ConcurrentHashMap<>();
  private final Lane lane = Lane.serial("sync-swaps");

  private record Feed(long pipeNumber, LocalRegion region) {}

  /** Starts monitoring. */
  SwapMonitor(
      LocalRegions regions,
      SyncSender sender,
      TsFileTools files,
      Receiver.Reaching receivers,
      MonotonicClock clock) {
    this.regions = regions;
    this.sender = sender;
    this.files = files;
    this.receivers = receivers;
    this.clock = clock;
    lane.repeat(INTERVAL_MS, INTERVAL_MS, this::checkAll);
  }

  private void checkAll() {
    Set<Feed> active = new HashSet<>();
    for (LocalRegion region : regions.all()) {
      for (Shipped pipe : sender.shipped(region.id())) {
        if (pipe.receiver() != null && !lane.isShutdown()) {
          active.add(new Feed(pipe.pipeNumber(), region));
          SwapCheck check = checkOf(pipe, region);
          check.run(pipe, clock.nowMs());
          sender.report(pipe.pipeNumber(), region.id(), check.health());
        }
      }
    }
    checks.keySet().retainAll(active);
  }

  /** Returns the ends of the region's files that must not be merged yet. Does not block. */
  Set<Long> unmerged(Shipped pipe, LocalRegion region) {
    return pipe.receiver() == null ? Set.of() : checkOf(pipe, region).unmerged(pipe);
  }

  private SwapCheck checkOf(Shipped pipe, LocalRegion region) {
    return checks.computeIfAbsent(
        new Feed(pipe.pipeNumber(), region), feed -> new SwapCheck(region, files, receivers));
  }

  @Override
  public void close() {
    // An interrupt would close file channels that queries share.
    if (!lane.drain(CLOSE_WAIT_MS)) {
      LOG.warn("A check for swapped values is still waiting for a receiver");
    }
  }
}
