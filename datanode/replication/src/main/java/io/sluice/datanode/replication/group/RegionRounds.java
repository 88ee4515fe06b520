package io.sluice.datanode.replication.group;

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

  /** Those with something that is in the log alone, and maybe others. */
  private final Set<SharedRegion> active = ConcurrentHashMap.newKeySet();

  private Iterator<SharedRegion> round = Collections.emptyIterator();
  private long nextRoundMs = Long.MIN_VALUE;

  /**
   * @param members as they are at any time
   */
  RegionRounds(Map<UUID, SharedRegion> members) {
    this.members = members;
  }

  /** After an entry of the region, and when its store was opened; any thread. */
  void changed(SharedRegion region) {
    active.add(region);
  }

  /** Those that were not idle when last looked at, or have changed since. */
  Set<SharedRegion> active() {
    return Collections.unmodifiableSet(active);
  }

  void tick(long nowMs) {
    for (SharedRegion region : active) {
      try {
        region.replica().tick(nowMs);
      } catch (RuntimeException | Error e) {
        LOG.warn("Region {}: sealing it in time failed", region.replica().id(), e);
      }
      leaveIfIdle(region);
    }
    if (!round.hasNext() && nowMs >= nextRoundMs) {
      nextRoundMs = nowMs + ROUND_MS;
      round = members.values().iterator();
    }
    for (int i = 0; i < MERGES_A_TICK && round.hasNext(); i++) {
      round.next().replica().lookForMerges();
    }
  }

  private void leaveIfIdle(SharedRegion region) {
    if (members.get(region.replica().id()) != region) {
      active.remove(region);
    } else if (region.idle()) {
      active.remove(region);
      // An entry may have come between.
      if (!region.idle()) {
        active.add(region);
      }
    }
  }
}
