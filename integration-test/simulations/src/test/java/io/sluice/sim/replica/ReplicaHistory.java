package io.sluice.sim.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.sim.SimWorld;
import io.sluice.sim.replica.PointFiles.PointKey;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.PeerReplicas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** One history: faults for a while, then the return of service, then the comparison. */
final class ReplicaHistory {
  private static final long RESUME_MS = 10_000;
  private static final long RETURN_MS = 15_000;

  /** For copies, merges and the pipe's backlog. */
  private static final long SETTLE_MS = 60_000;

  final SimWorld<ReplicaFault> world;
  final ReplicaCluster cluster;
  final Faults faults;

  final ReplicaTruth truth;
  private final Clients clients;
  private boolean splits;
  private final Map<Integer, Long> healthySinceMs = new HashMap<>();

  ReplicaHistory(long seed, Function<Random, Scenario> scenario, boolean traced) {
    // Adjacent seeds of Random begin with nearly the same numbers.
    this.world = new SimWorld<>(ReplicaFault.class, new SplittableRandom(seed).nextLong(), traced);
    this.cluster = new ReplicaCluster(world, scenario.apply(world.random));
    this.truth = cluster.truth;
    this.faults = new Faults(cluster);
    this.clients = new Clients(cluster);
    world.trace(cluster.scenario::toString);
  }

  /** Runs a history with random faults. */
  static ReplicaHistory random(long seed, boolean traced) {
    return random(seed, BacklogOrder.IN_ORDER, traced);
  }

  static ReplicaHistory random(long seed, BacklogOrder order, boolean traced) {
    ReplicaHistory history = new ReplicaHistory(seed, Scenario::random, traced);
    history.cluster.backlogOrder = order;
    history.faults.beginRandomly();
    history.run(history.world.between(10_000, 40_000));
    return history;
  }

  /** Runs a history in which logs are split. */
  static ReplicaHistory withSplits(long seed, boolean traced) {
    ReplicaHistory history =
        new ReplicaHistory(seed, random -> Scenario.random(random).withSharedLog(), traced);
    ConfigNodeModel configNode = history.cluster.configNode;
    history.splits = true;
    history.faults.losesDisks = false;
    history.faults.beginRandomly();
    history.cluster.every(
        5_000,
        () -> {
          if (!history.world.calm) {
            configNode.run(configNode.splits::splitSome);
            history.faults.strikeSoon();
          }
        });
    history.run(history.world.between(10_000, 40_000));
    return history;
  }

  /** Runs a history in which logs move between two disks. */
  static ReplicaHistory withTwoDisks(long seed, boolean traced) {
    ReplicaHistory history = new ReplicaHistory(seed, Scenario::random, traced);
    history.cluster.twoDisks = true;
    history.faults.beginRandomly();
    history.faults.unbalanceDisks();
    history.run(history.world.between(10_000, 40_000));
    return history;
  }

  /**
   * Runs the history.
   *
   * @param faultsEndMs when all faults end
   * @throws AssertionError at the first violation
   */
  void run(long faultsEndMs) {
    try (PointFiles files = cluster.files) {
      cluster.nodes.forEach(SimNode::start);
      if (!splits) {
        cluster.every(250, this::checkQuorumServes);
      }
      require(() -> world.nowMs() >= faultsEndMs, faultsEndMs + 1_000, () -> "time has stopped");
      world.calm = true;
      faults.endAll();
      // A disk that has failed during a start is used again only after a restart.
      cluster.running().stream()
          .filter(node -> cluster.twoDisks && node.host.diskCount() < 2)
          .toList()
          .forEach(
              node -> {
                node.kill();
                node.start();
              });
      requireService();
      clients.stopped = true;
      long frozenMs = world.nowMs();
      cluster.expiryClock = () -> frozenMs;
      compare();
      if (world.random.nextInt(3) == 0) {
        cluster.nodes.forEach(SimNode::cutPower);
        cluster.nodes.forEach(SimNode::start);
        compare();
      }
      requireExpiry(frozenMs);
    } catch (StatusException e) {
      throw new AssertionError("a replica cannot be read", e);
    }
  }

  /** Runs the simulation until a condition holds, which it checks a few times a second. */
  private void require(BooleanSupplier condition, long withinMs, Supplier<String> otherwise) {
    long deadlineMs = world.nowMs() + withinMs;
    while (truth.violation().isEmpty() && !condition.getAsBoolean()) {
      if (world.nowMs() >= deadlineMs) {
        truth.violated(otherwise.get() + "; " + describe());
      }
      world.runUntil(world.nowMs() + 200);
    }
    if (truth.violation().isPresent()) {
      throw truth.violation().get();
    }
  }

  private String describe() {
    return cluster.running().stream()
        .map(
            node ->
                cluster.configNode.logs().stream().map(log -> node.replica(log.uuid())).toList()
                    + " "
                    + node.host.failed())
        .toList()
        .toString();
  }

  private List<RegionModel> live() {
    Set<UUID> known = cluster.configNode.catalog().keySet();
    return truth.regions.stream().filter(region -> known.contains(region.id)).toList();
  }

  // ---------------------------------------------------------------- service

  private void checkQuorumServes() {
    long nowMs = world.nowMs();
    for (SimNode node : cluster.nodes) {
      boolean healthy =
          node.runs()
              && !faults.isSick(node)
              && cluster.configNode.isAtRest()
              && truth.members().contains(node.id)
              && node.replica().filter(replica -> replica.failure() == null).isPresent();
      healthySinceMs.compute(
          node.id, (id, sinceMs) -> healthy ? Objects.requireNonNullElse(sinceMs, nowMs) : null);
    }
    // The member that completes the quorum has just recovered, so the longer limit applies first.
    healthySinceMs.values().stream()
        .sorted()
        .skip(truth.members().size() / 2)
        .findFirst()
        .filter(sinceMs -> !clients.stopped && nowMs - sinceMs > RETURN_MS)
        .flatMap(
            sinceMs ->
                live().stream()
                    .filter(
                        region ->
                            nowMs - clients.servedAtMs.getOrDefault(region, nowMs) > RESUME_MS)
                    .findFirst())
        .ifPresent(
            region ->
                truth.violated(
                    region.database
                        + " takes no writes although a quorum is healthy; "
                        + describe()));
  }

  private void requireService() {
    long healedAtMs = world.nowMs();
    List<RegionModel> regions = live();
    boolean[] decides = {false};
    require(
        () -> {
          decides[0] = decides[0] || cluster.configNode.metadata.commit();
          return decides[0]
              && live().stream()
                  .filter(regions::contains)
                  .allMatch(region -> clients.servedAtMs.getOrDefault(region, 0L) > healedAtMs);
        },
        RETURN_MS,
        () -> decides[0] ? "writes have not returned" : "the ConfigNode decides nothing");
  }

  // ---------------------------------------------------------------- data

  private List<SimNode> holders(Region log) {
    return log.replicas().stream().map(cluster::node).toList();
  }

  private List<RegionModel> writtenIn(Region log) {
    return written().stream().filter(region -> region.log.equals(log.uuid())).toList();
  }

  private long lastIndex(Region log) {
    NavigableMap<Long, LogEntryProto> entries = truth.splitLogs.get(log.uuid());
    return entries == null
        ? truth.entries().size() - 1
        : Optional.ofNullable(entries.lastEntry()).map(Map.Entry::getKey).orElse(-1L);
  }

  private List<RegionModel> written() {
    return truth.regions.stream().filter(RegionModel::exists).toList();
  }

  /** Returns what is still going on. */
  private Optional<String> unsettled() {
    if (!cluster.configNode.isAtRest()
        || !cluster.configNode.hasCleanedUp()
        || !live().containsAll(written())) {
      return Optional.of("the ConfigNode has not finished");
    }
    return cluster.configNode.logs().stream().flatMap(log -> unsettled(log).stream()).findFirst();
  }

  private Optional<String> unsettled(Region log) {
    for (SimNode node : holders(log)) {
      Optional<ReplicaSeen> seen = node.runs() ? node.replica(log.uuid()) : Optional.empty();
      if (seen.filter(
                  one ->
                      one.running()
                          && one.message() == null
                          && one.appliedIndex() == lastIndex(log))
              .isEmpty()
          || !node.host.failed().isEmpty()) {
        return Optional.of("node " + node.id + " has not caught up");
      }
      for (RegionModel model : writtenIn(log)) {
        Optional<RegionImage> image = node.host.find(model.id).map(LocalRegion::image);
        if (image.filter(one -> one.orders().pending().isEmpty()).isEmpty()) {
          return Optional.of(
              "node "
                  + node.id
                  + " lacks "
                  + model.database
                  + " or owes "
                  + image.map(RegionImage::orders));
        } else if (hasUnsentPoints(node.host.find(model.id).orElseThrow())) {
          return Optional.of("the pipe has not sent " + model.database);
        }
      }
    }
    return Optional.empty();
  }

  private boolean hasUnsentPoints(LocalRegion region) {
    long position =
        region
            .image()
            .deferralsOf(SimSender.PIPE)
            .completeTo(cluster.cloud.target(region.id()).position);
    return region.durableIndex() < region.image().lastDataIndex()
        || position < region.image().lastDataIndex()
        || region.image().firstFileAfter(position).isPresent();
  }

  private void compare() throws StatusException {
    require(() -> unsettled().isEmpty(), SETTLE_MS, () -> unsettled().orElseThrow());
    long expiredBefore =
        DatabaseTtl.firstTime(
            cluster.scenario.ttlMs(), cluster.expiryClock.getAsLong(), TimePrecision.MILLISECOND);
    for (RegionModel model : written()) {
      List<SimNode> holders = holders(cluster.configNode.logOf(model.id));
      SortedMap<PointKey, Long> first = pointsOf(holders.get(0), model);
      for (SimNode node : holders) {
        SortedMap<PointKey, Long> points = pointsOf(node, model);
        assertThat(model.difference(points, expiredBefore)).as("node %d", node.id).isEmpty();
        assertThat(points.entrySet())
            .as("node %d and the first replica", node.id)
            .hasSameElementsAs(first.entrySet());
      }
      assertThat(model.difference(cluster.cloud.target(model.id).points, Long.MIN_VALUE))
          .as("the receiver")
          .isEmpty();
    }
    if (cluster.scenario.sharedLog()) {
      for (Region log : cluster.configNode.logs()) {
        compareRegions(log);
      }
    }
  }

  private void compareRegions(Region log) throws StatusException {
    List<UUID> ended =
        truth.regions.stream()
            .filter(
                region ->
                    region.log.equals(log.uuid())
                        ? region.endIndex != RegionModel.NEVER
                        : region.formerLogs.contains(log.uuid()))
            .map(region -> region.id)
            .toList();
    for (SimNode node : holders(log)) {
      PeerReplicas.Sharing listed = node.host.sharing(log.uuid());
      assertThat(listed.ended())
          .as("the ended regions of node %d", node.id)
          .containsExactlyInAnyOrderElementsOf(ended);
      assertThat(listed.regions())
          .as("the regions of node %d", node.id)
          .hasSameSizeAs(writtenIn(log));
    }
  }

  private SortedMap<PointKey, Long> pointsOf(SimNode node, RegionModel model)
      throws StatusException {
    LocalRegion region = node.host.find(model.id).orElseThrow();
    node.trace(
        "has "
            + model.database
            + " in "
            + region.image().files().stream()
                .map(file -> file.start() + ".." + file.end() + " " + file.times())
                .toList());
    return cluster.files.read(region);
  }

  /** Once all of the history's time has expired, only points from a wrong clock may take space. */
  private void requireExpiry(long endMs) {
    if (cluster.scenario.ttlMs() != DatabaseTtl.FOREVER) {
      cluster.expiryClock = () -> endMs + 2 * cluster.scenario.ttlMs();
      require(
          () ->
              holders(cluster.configNode.logs().get(0)).stream()
                  .flatMap(node -> node.host.all().stream())
                  .flatMap(region -> region.image().files().stream())
                  .allMatch(file -> file.times().first() >= Clients.FUTURE_MS),
          SETTLE_MS,
          () -> "expired points stay");
    }
  }
}
