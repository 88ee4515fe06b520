package io.sluice.datanode.write.collision;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.rpc.ClaimReq;
import io.sluice.common.rpc.ClaimResp;
import io.sluice.common.rpc.ClaimedDevice;
import io.sluice.common.rpc.RowDecision;
import io.sluice.common.rpc.UnfinishedWrites;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.datanode.routing.ElsewhereException;
import io.sluice.datanode.routing.RegionLeaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Decides about the rows that any DataNode has for the regions that this one leads. A
 * <em>tenure</em> is the time for which it leads a region without interruption. Thread-safe.
 */
final class LeaderClaims {
  /** A write whose node has not mentioned it for this time counts as finished. */
  static final long UNMENTIONED_MS_MAX = 60_000;

  private static final int BEGIN_ATTEMPTS_MAX = 5;
  private static final int TENURES_MAX = 100_000;

  private final Collisions collisions;
  private final Collisions.Store store;
  private final RegionLeaders leaders;
  private final OpenWrites own;
  private final MonotonicClock clock;

  /** Starts at random, so that no other process has the same numbers. */
  private final AtomicLong lastTenure =
      new AtomicLong(ThreadLocalRandom.current().nextLong(1L << 62));

  /** By the UUID of the region. */
  private final Cache<String, Tenure> tenures =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(TENURES_MAX).build();

  /** Synchronize on it for access. */
  private final List<Granted> unfinished = new ArrayList<>();

  private static final class Tenure {
    final long term;
    final long number;

    /** Whether the writes that were admitted in other tenures have finished. */
    volatile boolean begun;

    Tenure(long term, long number) {
      this.term = term;
      this.number = number;
    }
  }

  private static final class Granted {
    final long process;
    final long write;
    final Permit claims;
    long mentionedMs;

    Granted(long process, long write, Permit claims, long mentionedMs) {
      this.process = process;
      this.write = write;
      this.claims = claims;
      this.mentionedMs = mentionedMs;
    }
  }

  LeaderClaims(
      Collisions collisions,
      Collisions.Store store,
      RegionLeaders leaders,
      OpenWrites own,
      MonotonicClock clock) {
    this.collisions = collisions;
    this.store = store;
    this.leaders = leaders;
    this.own = own;
    this.clock = clock;
  }

  /** Decides about rows for all regions, in a tenure between the last and the next of a leader. */
  Permit admitAlone(List<? extends List<? extends SentRow>> devices, Collisions.Writer writer)
      throws StatusException {
    long tenure = lastTenure.get() + 1;
    return collisions.admit(devices, writer, store, device -> tenure);
  }

  ClaimResp claim(ClaimReq request) throws StatusException, ElsewhereException {
    update(request.getUnfinished());
    Map<String, Tenure> led = ledRegions(request);
    begin(led);
    List<ClaimedDevice> claimed =
        request.getDevices().stream().filter(one -> led.containsKey(one.getRegionUuid())).toList();
    List<List<SentRow>> rows = claimed.stream().map(ClaimMessages::fromWire).toList();
    Map<String, Long> byDevice = new HashMap<>();
    claimed.forEach(one -> byDevice.put(one.getDevice(), led.get(one.getRegionUuid()).number));
    Permit claims = collisions.admit(rows, Collisions.AUTHORIZED, store, byDevice::get);
    synchronized (unfinished) {
      long process = request.getUnfinished().getProcess();
      unfinished.add(new Granted(process, request.getWrite(), claims, clock.nowMs()));
    }
    Map<String, List<RowDecision>> decisions = new HashMap<>();
    for (int i = 0; i < claimed.size(); i++) {
      decisions.put(
          claimed.get(i).getDevice(), ClaimMessages.decisions(claimed.get(i), rows.get(i)));
    }
    return new ClaimResp(RegionMessages.OK)
        .setTenures(numbers(led, tenure -> true))
        .setDecisions(decisions);
  }

  /** Closes the claims of the writes that have finished. */
  void update(UnfinishedWrites writes) {
    long nowMs = clock.nowMs();
    synchronized (unfinished) {
      unfinished.removeIf(
          one -> {
            boolean reported =
                one.process == writes.getProcess() && one.write < writes.getNextWrite();
            boolean finished =
                reported
                    ? !writes.getWrites().contains(one.write)
                    : nowMs - one.mentionedMs > UNMENTIONED_MS_MAX;
            if (finished) {
              one.claims.close();
            } else if (reported) {
              one.mentionedMs = nowMs;
            }
            return finished;
          });
    }
  }

  private Map<String, Tenure> ledRegions(ClaimReq request) throws ElsewhereException {
    Map<String, Tenure> led = new HashMap<>();
    for (String region :
        request.getDevices().stream().map(ClaimedDevice::getRegionUuid).distinct().toList()) {
      try {
        long term = leaders.confirmedTerm(UUID.fromString(region));
        led.put(region, tenures.asMap().compute(region, (same, last) -> tenure(last, term)));
      } catch (ElsewhereException e) {
        if (region.equals(request.getRegionUuid())) {
          throw e;
        }
      }
    }
    return led;
  }

  private Tenure tenure(Tenure last, long term) {
    return last != null && last.term == term ? last : new Tenure(term, lastTenure.addAndGet(2));
  }

  /** Returns when the stored points include all that other tenures have admitted. */
  private void begin(Map<String, Tenure> led) throws StatusException {
    Map<String, Long> fresh = numbers(led, tenure -> !tenure.begun);
    if (fresh.isEmpty()) {
      return;
    }
    for (int attempt = 0; attempt < BEGIN_ATTEMPTS_MAX; attempt++) {
      if (own.beginTenures(fresh) && leaders.beginTenures(fresh)) {
        fresh.keySet().forEach(region -> led.get(region).begun = true);
        return;
      }
    }
    throw new StatusException(
        StatusCode.DISPATCH_ERROR,
        "The leader of a region has changed, and earlier writes have not finished. Try again.");
  }

  private static Map<String, Long> numbers(Map<String, Tenure> led, Predicate<Tenure> included) {
    Map<String, Long> numbers = new HashMap<>();
    led.forEach(
        (region, tenure) -> {
          if (included.test(tenure)) {
            numbers.put(region, tenure.number);
          }
        });
    return numbers;
  }
}
