package io.sluice.datanode.routing;

import io.sluice.common.time.MonotonicClock;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers each region's last leader, since when regions have had no leader, and which nodes did
 * not answer recently, so that later calls benefit. Thread-safe.
 */
final class KnownLeaders {
  /** For this time after a failure, a node is tried after the others. */
  private static final long SILENT_MS = 3_000;

  private final long leaderlessMsMax;
  private final MonotonicClock clock;
  private final Map<UUID, Led> leaders = new ConcurrentHashMap<>();
  private final Map<UUID, Leaderless> leaderless = new ConcurrentHashMap<>();
  private final Map<Integer, Long> silentUntilMs = new ConcurrentHashMap<>();

  private record Led(int node, long foundAtMs) {}

  private record Leaderless(long sinceMs, long seenAtMs) {}

  /**
   * @param leaderlessMsMax how long calls search for a leader
   */
  KnownLeaders(long leaderlessMsMax, MonotonicClock clock) {
    this.leaderlessMsMax = leaderlessMsMax;
    this.clock = clock;
  }

  OptionalInt leader(UUID region) {
    Led led = leaders.get(region);
    return led == null ? OptionalInt.empty() : OptionalInt.of(led.node());
  }

  /** The node has just served a call, so it leads the region. */
  void leads(UUID region, int node) {
    Led before = leaders.get(region);
    if (before == null || before.node() != node) {
      found(region, node);
    }
    if (!leaderless.isEmpty()) {
      leaderless.remove(region);
    }
    if (!silentUntilMs.isEmpty()) {
      silentUntilMs.remove(node);
    }
  }

  /** A search has found that the node leads the region. */
  void found(UUID region, int node) {
    leaders.put(region, new Led(node, clock.nowMs()));
  }

  /** Whether another node than this was found to lead at or after this time. */
  boolean foundElsewhere(UUID region, int node, long sinceMs) {
    Led led = leaders.get(region);
    return led != null && led.node() != node && led.foundAtMs() >= sinceMs;
  }

  void doesNotLead(UUID region, int node) {
    leaders.computeIfPresent(region, (key, led) -> led.node() == node ? null : led);
  }

  void silent(int node) {
    silentUntilMs.put(node, clock.nowMs() + SILENT_MS);
  }

  boolean isSilent(int node) {
    Long until = silentUntilMs.get(node);
    return until != null && clock.nowMs() < until;
  }

  /**
   * No leader was found. Returns whether that has been so for longer than the limit, including
   * earlier calls: while a region is down, each call fails after one search instead of occupying a
   * thread for the whole time.
   */
  boolean leaderlessTooLong(UUID region) {
    long nowMs = clock.nowMs();
    Leaderless seen =
        leaderless.compute(
            region,
            (key, before) ->
                before == null || nowMs - before.seenAtMs() > leaderlessMsMax
                    ? new Leaderless(nowMs, nowMs)
                    : new Leaderless(before.sinceMs(), nowMs));
    return nowMs - seen.sinceMs() >= leaderlessMsMax;
  }

  /** Forgets all other regions. */
  void keepOnly(Set<UUID> regions) {
    leaders.keySet().retainAll(regions);
    leaderless.keySet().retainAll(regions);
  }
}
