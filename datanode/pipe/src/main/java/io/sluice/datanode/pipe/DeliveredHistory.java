package io.sluice.datanode.pipe;

import io.sluice.common.feature.Feature;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.ImplausibleTimes;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.datanode.pipe.plan.FreeingObstacle;
import io.sluice.datanode.pipe.plan.FreeingRules;
import io.sluice.datanode.pipe.plan.FreeingSinks;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FreeingPlan;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.CorruptFileException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the data disks, and makes compaction free the points that {@link FreeingRules} choose
 * (ADR 103 and 123). Thread-safe.
 */
public final class DeliveredHistory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** The interval of the checks while a disk lacks space. */
  private static final long CHECK_MS = 250;

  private static final long IDLE_CHECK_MS = 3_000;

  /** Covers the open window of a daily summary. */
  private static final long RECENT_MS = TimeUnit.DAYS.toMillis(2);

  /** After a start, unsent points are not dropped before the ConfigNode has had time to answer. */
  private static final long START_MS = 60_000;

  private final LocalRegions regions;
  private final ClusterRegions cluster;
  private final PipeDeliveries deliveries;
  private final BackupHolds holds;
  private final TsFileCutter indexes;
  private final MonotonicClock clock;
  private final Map<UUID, FileSurveys> surveys = new ConcurrentHashMap<>();
  private final Lane lane = Lane.serial("sync-free");
  private final ReceiverInquiries inquiries;
  private final long startedAtMs;
  private long checkAtMs = Long.MIN_VALUE;
  private volatile Optional<Set<UUID>> senders = Optional.empty();
  private volatile Outcome outcome;

  /** The result of the latest check. */
  private record Outcome(
      Map<UUID, List<FreeingPlan.Offer>> accepted,
      TimeRange past,
      long freeableBytes,
      boolean exhausted,
      Optional<FreeingObstacle> obstacle) {
    static Outcome nothing(boolean exhausted, Optional<FreeingObstacle> obstacle) {
      return new Outcome(Map.of(), TimeRange.NONE, 0, exhausted, obstacle);
    }
  }

  /** What a region offers, and the size of the rest of its files. */
  private record Planned(
      List<FreeingRules.Region> plans,
      long offeredBytes,
      long keptBytes,
      FreeingObstacle obstacle) {}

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
    this.inquiries =
        new ReceiverInquiries(
            deliveries, () -> UUID.fromString(cluster.catalog().getClusterId()), clock);
    this.startedAtMs = clock.nowMs();
    this.outcome = Outcome.nothing(deliveries.sinks().isEmpty(), Optional.empty());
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

  /** Takes the IDs of the clusters that send to this one, from the leading ConfigNode. */
  public void sendersListed(List<String> clusterIds) {
    senders = Optional.of(clusterIds.stream().map(UUID::fromString).collect(Collectors.toSet()));
  }

  private void tick(List<WatchedDisk> disks) {
    boolean idleCheck = clock.nowMs() >= checkAtMs;
    if (!idleCheck
        && outcome.accepted.isEmpty()
        && disks.stream().noneMatch(WatchedDisk::lacksSpace)) {
      return;
    }
    // An older node could not execute the orders.
    var sinks =
        new FreeingSinks(
            deliveries.sinks(),
            senders.filter(known -> cluster.features().supports(Feature.FREE_DELIVERED)));
    Optional<FreeingObstacle> obstacle =
        sinks.sinks().isEmpty() ? Optional.empty() : sinks.obstacle();
    boolean mayFree = !sinks.sinks().isEmpty() && obstacle.isEmpty();
    boolean undecided =
        obstacle.filter(one -> one.cause() == FreeingObstacle.Cause.SENDERS_UNKNOWN).isPresent();
    outcome =
        mayFree
            ? check(disks)
            : Outcome.nothing(!undecided || clock.nowMs() - startedAtMs > START_MS, obstacle);
    inquiries.send();
    outcome.accepted.keySet().forEach(id -> regions.find(id).ifPresent(LocalRegion::lookForMerges));
    if (idleCheck && !undecided) {
      checkAtMs = clock.nowMs() + IDLE_CHECK_MS;
      surveys.keySet().removeIf(id -> regions.find(id).isEmpty());
      inquiries.retain(id -> mayFree && regions.find(id).filter(LocalRegion::leads).isPresent());
      deliveries.save(mayFree, regions, cluster.catalog());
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
    List<Planned> all = new ArrayList<>();
    boolean lacksSpace = false;
    for (WatchedDisk disk : disks) {
      List<LocalRegion> held = led.stream().filter(disk::holds).toList();
      List<Planned> ofDisk = held.stream().flatMap(region -> plan(region, past).stream()).toList();
      all.addAll(ofDisk);
      List<FreeingRules.Region> planned =
          ofDisk.stream().flatMap(region -> region.plans.stream()).toList();
      if (disk.lacksSpace()) {
        // Measured after the plans, so that a file that has just gone is not replaced by another.
        FreeingRules.Space space = disk.space(held);
        lacksSpace |= space.urgentBytes() > 0 && !held.isEmpty();
        accepted.putAll(
            FreeingRules.accept(planned, space, cluster.precision().fromMs(nowMs - RECENT_MS)));
      }
    }
    boolean exhausted = lacksSpace && accepted.isEmpty();
    return new Outcome(
        accepted,
        past,
        exhausted ? 0 : all.stream().mapToLong(Planned::offeredBytes).sum(),
        exhausted,
        all.stream()
            .filter(region -> accepted.isEmpty() && region.keptBytes > region.offeredBytes)
            .max(Comparator.comparingLong(Planned::keptBytes))
            .map(Planned::obstacle));
  }

  private Optional<Planned> plan(LocalRegion region, TimeRange past) {
    List<DeliveredPoints.Pipe> pipes = deliveries.of(region);
    boolean inContact = inquiries.follow(region, pipes, outcome.exhausted);
    long backedUpTo = holds.backedUpTo(region.id());
    long bytes = region.image().files().stream().mapToLong(SealedFile::lengthBytes).sum();
    return plan(
        region,
        pipes,
        past,
        plans -> {
          long offered =
              plans.all().stream()
                  .flatMap(plan -> plan.offers().stream())
                  .mapToLong(FreeingPlan.Offer::bytes)
                  .sum();
          return Optional.of(
              new Planned(
                  plans.all().stream()
                      .map(
                          plan -> new FreeingRules.Region(region.id(), plan, backedUpTo, inContact))
                      .toList(),
                  Math.min(offered, bytes),
                  bytes - offered,
                  plans.obstacle()));
        });
  }

  /** Both the plans and their orders read files. */
  private <T> Optional<T> plan(
      LocalRegion region,
      List<DeliveredPoints.Pipe> pipes,
      TimeRange past,
      Function<FileSurveys.Plans, Optional<T>> use) {
    try {
      return use.apply(
          surveys
              .computeIfAbsent(region.id(), id -> new FileSurveys(indexes))
              .plan(region, pipes, past, WallClock.SYSTEM.nowMs(), cluster.precision()));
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
   * Plans again, because the pipes, their reports and the files may have changed since the offers
   * were accepted.
   */
  Optional<LogEntry.ExpiryOfPoints> nextOrder(LocalRegion region) {
    Outcome latest = outcome;
    List<FreeingPlan.Offer> offers = latest.accepted.get(region.id());
    if (offers == null || !inquiries.allowOrder(region, deliveries.of(region))) {
      return Optional.empty();
    }
    long freeBytes = region.stagingFolder().toFile().getUsableSpace();
    Optional<LogEntry.ExpiryOfPoints> order =
        plan(
            region,
            deliveries.of(region),
            latest.past,
            plans ->
                offers.stream()
                    .flatMap(offer -> plans.next(offer, freeBytes).stream())
                    .findFirst());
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

  /** Returns whether the cluster has a pipe. Its sink may have been turned off after it freed. */
  public boolean mayHaveFreed() {
    return !deliveries.sinks().isEmpty();
  }

  /** Returns why the node keeps most of its points, as the end of a message, or an empty text. */
  public String explanation() {
    return outcome.obstacle.map(obstacle -> ". " + obstacle.text()).orElse("");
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
    inquiries.close();
  }
}
