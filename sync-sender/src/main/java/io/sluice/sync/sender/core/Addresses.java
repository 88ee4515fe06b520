package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import io.sluice.common.time.RetryDelay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Where one feed's receiver can be reached: the sink, and the DataNodes the receiver named.
 *
 * <p>The named ones are ranked by rendezvous hash of the feed's region, so that feeds spread evenly
 * and each keeps its place when others come and go. A named address may be of no use from here
 * (NAT): it is used before the sink only once it has worked. What fails is left aside for a while,
 * longer each time; when everything is, the sink and what has worked before take turns. Pure; owned
 * by one feed.
 */
final class Addresses {
  /** More than a cluster has DataNodes. */
  private static final int NAMED_MAX = 1_000;

  private static final RetryDelay ASIDE = new RetryDelay(5_000, 60_000);

  private final UUID region;
  private final HostPort sink;

  /**
   * The receiver's addresses without duplicates, the preferred one first; the sink may be among
   * them.
   */
  private List<HostPort> named = List.of();

  private final Set<HostPort> worked = new HashSet<>();
  private final Map<HostPort, Aside> aside = new HashMap<>();
  private HostPort current;

  private record Aside(int failures, long sinceMs, long untilMs) {}

  Addresses(UUID region, HostPort sink) {
    this.region = region;
    this.sink = sink;
    this.current = sink;
  }

  HostPort sink() {
    return sink;
  }

  /** The address in use, or tried last. */
  HostPort current() {
    return current;
  }

  /** How many addresses there are to try. */
  int size() {
    return named.contains(sink) ? named.size() : named.size() + 1;
  }

  /** Returns whether the receiver has another node that can probably be reached from here. */
  boolean hasAlternative() {
    return named.size() > 1 && (named.contains(sink) || named.stream().anyMatch(worked::contains));
  }

  /** Replaces the named addresses, whose order does not matter. */
  void learn(List<HostPort> receivers) {
    named =
        receivers.stream()
            .distinct()
            .limit(NAMED_MAX)
            .sorted(Comparator.comparingLong(this::weight).thenComparing(HostPort::toString))
            .toList();
    worked.removeIf(address -> !known(address));
    aside.keySet().removeIf(address -> !known(address));
  }

  private boolean known(HostPort address) {
    return address.equals(sink) || address.equals(current) || named.contains(address);
  }

  /**
   * The rendezvous hash: the lowest wins. Evenly spread over regions for each address, by the
   * mixing function of SplitMix64.
   */
  private long weight(HostPort address) {
    long hash =
        region.getMostSignificantBits() ^ Long.rotateLeft(region.getLeastSignificantBits(), 32);
    hash = mixed(hash ^ mixed(address.host().hashCode())) + address.port();
    return mixed(hash);
  }

  private static long mixed(long value) {
    long mixed = value + 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** Chooses the address to connect to now, which becomes the current one. */
  HostPort choose(long nowMs) {
    current =
        first(nowMs, named.stream().filter(worked::contains).toList())
            .or(() -> first(nowMs, List.of(sink)))
            .or(() -> first(nowMs, named))
            .orElseGet(this::longestAside);
    return current;
  }

  private Optional<HostPort> first(long nowMs, List<HostPort> candidates) {
    return candidates.stream().filter(address -> !isAside(address, nowMs)).findFirst();
  }

  private boolean isAside(HostPort address, long nowMs) {
    Aside since = aside.get(address);
    return since != null && nowMs < since.untilMs();
  }

  private HostPort longestAside() {
    List<HostPort> candidates = new ArrayList<>(List.of(sink));
    named.stream().filter(worked::contains).forEach(candidates::add);
    return candidates.stream()
        .min(Comparator.comparingLong(address -> aside.get(address).sinceMs()))
        .orElse(sink);
  }

  /**
   * Avoids an address for a while: it cannot be reached, does not answer, or belongs to another
   * cluster.
   *
   * @return for how many milliseconds
   */
  long leaveAside(HostPort address, long nowMs) {
    Aside before = aside.get(address);
    int failures = before == null ? 0 : before.failures();
    long waitMs = ASIDE.afterFailures(failures + 1);
    aside.put(address, new Aside(failures + 1, nowMs, nowMs + waitMs));
    return waitMs;
  }

  /** Whether it failed when it was tried last. */
  boolean failedLast(HostPort address) {
    return aside.containsKey(address);
  }

  /** A node of the receiver answers at this address. */
  void answers(HostPort address) {
    worked.add(address);
  }

  /** The node at this address takes data, so its former failures no longer count. */
  void takesData(HostPort address) {
    worked.add(address);
    aside.remove(address);
  }

  /**
   * A better address than the current one, which may not answer; empty when the current one is the
   * best. A receiver of one node keeps the address at which it was found.
   */
  Optional<HostPort> better(long nowMs) {
    if (named.size() < 2) {
      return Optional.empty();
    }
    int place = named.indexOf(current);
    return first(nowMs, place < 0 ? named : named.subList(0, place));
  }

  /** The next connection goes there. */
  void moveTo(HostPort address) {
    current = address;
  }
}
