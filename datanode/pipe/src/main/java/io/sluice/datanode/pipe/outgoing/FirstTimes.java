package io.sluice.datanode.pipe.outgoing;

import io.sluice.datanode.catalog.Expiry;
import io.sluice.storage.point.TimeRange;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decides from which time on the points of a changeset are shipped, since earlier ones have
 * expired. The decision is remembered for a while: when a transfer is interrupted, the changeset is
 * created again with the same bytes, so that it can be resumed. A changed TTL applies at once.
 * Thread-safe.
 */
final class FirstTimes {
  /** More than are shipped at a time. */
  private static final int CHANGESETS_MAX = 64;

  /**
   * Points may be sent for this long after they have expired, but at most for a tenth of the TTL.
   */
  private static final long KEPT_MS_MAX = 3_600_000;

  private static final int KEPT_PART = 10;

  private final Supplier<Expiry.Cutoff> current;

  /** By the end of the changeset's range; the least recently used is evicted. */
  private final Map<Long, Expiry.Cutoff> known = new LinkedHashMap<>(CHANGESETS_MAX, 0.75f, true);

  /**
   * @param current as of now
   */
  FirstTimes(Supplier<Expiry.Cutoff> current) {
    this.current = current;
  }

  /**
   * Long.MIN_VALUE when nothing of the changeset has expired.
   *
   * @param end of the changeset's range
   * @param times that its points are within
   */
  synchronized long of(long end, TimeRange times) {
    Expiry.Cutoff now = current.get();
    Expiry.Cutoff before = known.get(end);
    Expiry.Cutoff used = before != null && stillGood(before, now) ? before : now;
    known.put(end, used);
    if (known.size() > CHANGESETS_MAX) {
      known.remove(known.keySet().iterator().next());
    }
    return times.first() >= used.firstTimeMs() ? Long.MIN_VALUE : used.firstTimeMs();
  }

  private static boolean stillGood(Expiry.Cutoff before, Expiry.Cutoff now) {
    long keptMs = Math.min(KEPT_MS_MAX, now.ttlMs() / KEPT_PART);
    return before.ttlMs() == now.ttlMs()
        && before.firstTimeMs() <= now.firstTimeMs()
        && now.firstTimeMs() - before.firstTimeMs() <= keptMs;
  }
}
