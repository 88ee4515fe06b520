package io.sluice.datanode.replication.group;

import io.sluice.datanode.replication.replica.RegionTicks;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the regions that share a log in time. Of thousands most have everything in files:
 * these are looked at for merges alone, some at a time. {@link #tick} belongs to the chores thread.
 */
final class RegionRounds {
  private static final Logger LOG = LoggerFactory.getLogger(RegionRounds.class);

  /** From the beginning of one round for merges to that of the next, at least. */
  private static final long ROUND_MS = 2_000;

  /** Regions of a round that are looked at in one tick. */
  private static final int MERGES_A_TICK = 25;

  private final Map<UUID, SharedRegion> members;
  private final RegionTicks ticks;

  /** Those with something that is in the log alone, and maybe others. */
  private final Set<UUID> active = ConcurrentHashMap.newKeySet();

  private Iterator<SharedRegion> round = Collections.emptyIterator();
  private long nextRoundMs = Long.MIN_VALUE;

  /**
   * @param members as they are at any time
   */
  RegionRounds(Map<UUID, SharedRegion> members, RegionTicks ticks) {
    this.ticks = ticks;
    this.members = members;
  }

  /** After an entry of the region, and when it was opened; any thread. */
  void changed(UUID region) {
    active.add(region);
  }

  void tick(long nowMs) {
    for (UUID id : active) {
      tick(id, nowMs);
    }
    if (!round.hasNext() && nowMs >= nextRoundMs) {
      nextRoundMs = nowMs + ROUND_MS;
      round = members.values().iterator();
    }
    for (int i = 0; i < MERGES_A_TICK && round.hasNext(); i++) {
      round.next().replica().lookForMerges();
    }
    if (round.hasNext()) {
      ticks.soon();
    }
  }

  private void tick(UUID id, long nowMs) {
    SharedRegion region = members.get(id);
    try {
      if (region != null) {
        region.replica().tick(nowMs);
      }
    } catch (RuntimeException | Error e) {
      LOG.warn("Region {}: sealing it in time failed", id, e);
    }
    if (isIdle(id)) {
      active.remove(id);
      // An entry may have come between.
      if (!isIdle(id)) {
        active.add(id);
      }
    }
  }

  private boolean isIdle(UUID id) {
    SharedRegion region = members.get(id);
    return region == null || region.replica().idle();
  }
}
