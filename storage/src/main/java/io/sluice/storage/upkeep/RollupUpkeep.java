package io.sluice.storage.upkeep;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.rollup.Rollups;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the rollups of a node's regions up to date on one thread. While the node is written to, it
 * starts once a minute and works for a fifth of the time. Thread-safe.
 */
public final class RollupUpkeep implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RollupUpkeep.class);

  private static final long POLL_MS = 2_000;
  private static final long QUIET_MS = 3_000;
  private static final long ROUND_INTERVAL_MS = 60_000;
  private static final int REST_PER_WORK = 4;
  private static final long STOP_WAIT_MS = 30_000;

  private final Rollups rollups;
  private final Supplier<List<LocalRegion>> regions;
  private final BooleanSupplier hasRoom;
  private final MonotonicClock clock;
  private final Lane lane = Lane.serial("rollups");
  private final Map<LocalRegion, RegionUpkeep> upkeeps = new ConcurrentHashMap<>();

  /** The regions that have not had their step in this round. */
  private final Deque<LocalRegion> round = new ArrayDeque<>();

  private final Map<LocalRegion, Long> failedAtMs = new HashMap<>();
  private boolean roundHasWorked;
  private long writes;
  private long writtenAtMs;
  private long restUntilMs;

  /** Creates the upkeep, which writes only while the disk {@code hasRoom}. */
  public RollupUpkeep(
      Rollups rollups,
      Supplier<List<LocalRegion>> regions,
      BooleanSupplier hasRoom,
      MonotonicClock clock) {
    this.rollups = rollups;
    this.regions = regions;
    this.hasRoom = hasRoom;
    this.clock = clock;
    this.writes = countWrites(regions.get());
    this.writtenAtMs = clock.nowMs();
    this.restUntilMs = clock.nowMs() + ROUND_INTERVAL_MS;
  }

  public void start() {
    lane.schedule(POLL_MS, this::run);
  }

  /** Returns the size of the TsFiles that are waiting for a rollup. */
  public long waitingBytes() {
    return upkeeps.values().stream().mapToLong(RegionUpkeep::waitingBytes).sum();
  }

  private void run() {
    long pauseMs = ROUND_INTERVAL_MS;
    try {
      pauseMs = work();
    } finally {
      lane.schedule(pauseMs, this::run);
    }
  }

  /** Makes at most one change, and returns the pause before the next call. */
  private long work() {
    List<LocalRegion> open = regions.get();
    long startMs = clock.nowMs();
    long before = writes;
    writes = countWrites(open);
    writtenAtMs = writes == before ? writtenAtMs : startMs;
    if (startMs - writtenAtMs < QUIET_MS && startMs < restUntilMs) {
      return Math.min(POLL_MS, restUntilMs - startMs);
    }
    forgetAllExcept(new HashSet<>(open));
    if (round.isEmpty()) {
      round.addAll(open);
      roundHasWorked = false;
    }
    while (!round.isEmpty()) {
      if (step(round.remove())) {
        roundHasWorked = true;
        break;
      }
    }
    long endMs = clock.nowMs();
    restUntilMs = endMs + (roundHasWorked ? REST_PER_WORK * (endMs - startMs) : ROUND_INTERVAL_MS);
    return roundHasWorked ? 0 : POLL_MS;
  }

  private static long countWrites(List<LocalRegion> open) {
    return open.stream().mapToLong(region -> region.image().lastDataIndex()).sum();
  }

  private void forgetAllExcept(Set<LocalRegion> open) {
    round.retainAll(open);
    failedAtMs.keySet().retainAll(open);
    upkeeps.keySet().stream()
        .filter(region -> !open.contains(region))
        .toList()
        .forEach(closed -> upkeeps.remove(closed).close());
  }

  private boolean step(LocalRegion region) {
    if (failedAtMs.containsKey(region)
        && clock.nowMs() - failedAtMs.get(region) < ROUND_INTERVAL_MS) {
      return false;
    }
    try (RegionView view = region.view()) {
      boolean changed =
          upkeeps
              .computeIfAbsent(
                  region, first -> new RegionUpkeep(rollups, view.directory().orElseThrow()))
              .step(view.files(), hasRoom.getAsBoolean(), clock.nowMs());
      failedAtMs.remove(region);
      return changed;
    } catch (IOException | RuntimeException e) {
      if (failedAtMs.put(region, clock.nowMs()) == null && !lane.isShutdown()) {
        LOG.warn(
            "Cannot update the rollups of region {}: {}. Long queries are slower until a later attempt succeeds.",
            region.id(),
            FileTrouble.textOf(e));
      }
      return false;
    }
  }

  @Override
  public void close() {
    lane.shutdownNow();
    lane.stop(STOP_WAIT_MS);
  }
}
