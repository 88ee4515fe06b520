package io.sluice.datanode.pipe;

import io.sluice.common.thread.Lane;
import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.pipe.plan.FreeingRules;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.region.compact.FreeingPlan;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.CorruptFileException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the data disks, and makes compaction free the points that {@link FreeingRules} choose
 * (ADR 103). Thread-safe.
 */
public final class DeliveredHistory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** The interval of the checks while a disk lacks space. */
  private static final long CHECK_MS = 250;

  private static final long IDLE_CHECK_MS = 3_000;

  /** Covers the open window of a daily summary. */
  private static final long RECENT_MS = TimeUnit.DAYS.toMillis(2);

  private final LocalRegions regions;
  private final ClusterRegions cluster;
  private final PipeDeliveries deliveries;
  private final BackupHolds holds;
  private final TsFileCutter indexes;
  private final MonotonicClock clock;
  private final Map<UUID, FileSurveys> surveys = new ConcurrentHashMap<>();
  private final Lane lane = Lane.serial("sync-free");
  private long checkAtMs = Long.MIN_VALUE;
  private volatile Outcome outcome;

  /** The result of the latest check. */
  private record Outcome(
      Map<UUID, List<FreeingPlan.Offer>> accepted,
      TimeRange past,
      long freeableBytes,
      boolean exhausted) {
    static Outcome nothing(boolean exhausted) {
      return new Outcome(Map.of(), TimeRange.NONE, 0, exhausted);
    }
  }

  DeliveredHistory(
      LocalRegions regions,
      ClusterRegions cluster,
      PipeDeliveries deliveries,
      BackupHolds holds,
      TsFileCutter indexes,
      MonotonicClock clock) {
    this.regions = regions;
    this.cluster = cluster;
    this.deliveries = deliveries;
    this.holds = holds;
    this.indexes = indexes;
    this.clock = clock;
    this.outcome = Outcome.nothing(!deliveries.anyFrees());
  }

  /**
   * Starts the checks. Call once.
   *
   * @param urgentBelow takes the size of a disk, and returns the free bytes below which the
   *     rejection of writes is near
   */
  public void watch(List<Path> dataDirectories, LongUnaryOperator urgentBelow) {
    List<WatchedDisk> disks =
        dataDirectories.stream().map(root -> new WatchedDisk(root, urgentBelow)).toList();
    lane.repeat(0, CHECK_MS, () -> tick(disks));
  }

  private void tick(List<WatchedDisk> disks) {
    boolean idleCheck = clock.nowMs() >= checkAtMs;
    if (!deliveries.anyFrees()) {
      outcome = Outcome.nothing(/* exhausted= */ true);
    } else if (idleCheck
        || !outcome.accepted.isEmpty()
        || disks.stream().anyMatch(WatchedDisk::lacksSpace)) {
      outcome = check(disks);
      outcome
          .accepted
          .keySet()
          .forEach(id -> regions.find(id).ifPresent(LocalRegion::lookForMerges));
    }
    if (idleCheck) {
      checkAtMs = clock.nowMs() + IDLE_CHECK_MS;
      surveys.keySet().removeIf(id -> regions.find(id).isEmpty());
      deliveries.save(regions, cluster.catalog());
    }
  }

  private Outcome check(List<WatchedDisk> disks) {
    List<LocalRegion> led = regions.all().stream().filter(LocalRegion::leads).toList();
    long nowMs = WallClock.SYSTEM.nowMs();
    TimeRange past =
        FreeingRules.past(
            led.stream().flatMap(region -> region.image().files().stream()).toList(),
            nowMs < ImplausibleTimes.CLOCK_SET_MS
                ? Long.MIN_VALUE
                : cluster.precision().fromMs(nowMs),
            disks.stream().mapToLong(disk -> disk.root().toFile().getTotalSpace()).sum());
    Map<UUID, List<FreeingPlan.Offer>> accepted = new HashMap<>();
    long freeableBytes = 0;
    boolean lacksSpace = false;
    for (WatchedDisk disk : disks) {
      List<LocalRegion> held = led.stream().filter(disk::holds).toList();
      List<FreeingRules.Region> planned =
          held.stream()
              .flatMap(
                  region ->
                      plan(region, past)
                          .map(
                              plan ->
                                  new FreeingRules.Region(
                                      region.id(), plan, holds.backedUpTo(region.id())))
                          .stream())
              .toList();
      freeableBytes +=
          planned.stream()
              .flatMap(region -> region.plan().offers().stream())
              .mapToLong(FreeingPlan.Offer::bytes)
              .sum();
      if (disk.lacksSpace()) {
        // Measured after the plans, so that a file that has just gone is not replaced by another.
        FreeingRules.Space space = disk.space(held);
        lacksSpace |= space.urgentBytes() > 0 && !held.isEmpty();
        accepted.putAll(
            FreeingRules.accept(planned, space, cluster.precision().fromMs(nowMs - RECENT_MS)));
      }
    }
    boolean exhausted = lacksSpace && accepted.isEmpty();
    return new Outcome(accepted, past, exhausted ? 0 : freeableBytes, exhausted);
  }

  private Optional<FreeingPlan> plan(LocalRegion region, TimeRange past) {
    return plan(region, past, Optional::of);
  }

  /** Both the plan and its orders read files. */
  private <T> Optional<T> plan(
      LocalRegion region, TimeRange past, Function<FreeingPlan, Optional<T>> use) {
    try {
      return surveys
          .computeIfAbsent(region.id(), id -> new FileSurveys(indexes))
          .plan(region, deliveries.of(region), past)
          .flatMap(use);
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof CorruptFileException corrupt) {
        region.suspect(corrupt.path());
      }
      LOG.debug("Cannot read a file of region {}, which a merge may have replaced", region.id(), e);
      return Optional.empty();
    }
  }

  boolean isFreeing(UUID region) {
    return outcome.accepted.containsKey(region);
  }

  /**
   * Plans again, because the pipes and the files may have changed since the offers were accepted.
   */
  Optional<LogEntry.ExpiryOfPoints> nextOrder(LocalRegion region) {
    Outcome latest = outcome;
    List<FreeingPlan.Offer> offers = latest.accepted.get(region.id());
    if (offers == null) {
      return Optional.empty();
    }
    long freeBytes = region.stagingFolder().toFile().getUsableSpace();
    Optional<LogEntry.ExpiryOfPoints> order =
        plan(
            region,
            latest.past,
            plan ->
                offers.stream().flatMap(offer -> plan.next(offer, freeBytes).stream()).findFirst());
    order.ifPresent(
        next -> {
          holds.giveUp(region.id(), next.last());
          LOG.info(
              "To make room, region {} of {} frees delivered points before {}",
              region.id(),
              region.database(),
              cluster.precision().instant(next.beforeMs()));
        });
    return order;
  }

  /** Returns whether some pipe has {@code free_delivered}, even if it was turned off again. */
  public boolean mayHaveFreed() {
    return deliveries.anyHasAttribute();
  }

  /** Returns the size of the delivered points that would make room for new ones. */
  public long freeableBytes() {
    return outcome.freeableBytes;
  }

  /** Returns whether a lack of space must be met by other means. */
  public boolean isExhausted() {
    return outcome.exhausted;
  }

  @Override
  public void close() {
    lane.shutdown();
  }
}
