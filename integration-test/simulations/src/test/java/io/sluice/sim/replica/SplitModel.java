package io.sluice.sim.replica;

import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.SplitSteps;
import io.sluice.storage.region.LogSplitOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The splits of the ConfigNode, as the production {@link SplitSteps} decides them, and the logs
 * that they create.
 */
final class SplitModel implements SplitSteps.Calls {
  private static final int LOGS_MAX = 3;

  final NavigableMap<UUID, Region> logs = new TreeMap<>();

  /** The recorded log of each region that is not in the first one. */
  final Map<UUID, UUID> places = new HashMap<>();

  int completed;

  /** The number of replicas that have missed a split. */
  int missed;

  private final ReplicaCluster cluster;
  private final ConfigNodeModel configNode;
  private LogSplit split;
  private LogSplitOrder order;
  private List<RegionModel> leaving = List.of();

  SplitModel(ReplicaCluster cluster, ConfigNodeModel configNode) {
    this.cluster = cluster;
    this.configNode = configNode;
  }

  boolean isAtRest() {
    return split == null && logs.values().stream().allMatch(log -> log.unconfirmed().isEmpty());
  }

  boolean isSplitting(UUID region) {
    return split != null && order.regions().containsKey(region);
  }

  List<UUID> createdBy(int node) {
    return logs.values().stream()
        .filter(log -> log.replicas().contains(node) && !log.unconfirmed().contains(node))
        .map(Region::uuid)
        .toList();
  }

  /** Begins a split of some regions, whether their replicas are healthy or not. */
  void splitSome() {
    Random random = cluster.world.random;
    List<RegionModel> live =
        cluster.truth.regions.stream()
            .filter(region -> configNode.catalog().containsKey(region.id))
            .toList();
    RegionModel first = live.get(random.nextInt(live.size()));
    Region log = configNode.logOf(first.id);
    if (logs.size() == LOGS_MAX || !configNode.isAtRest() || !configNode.metadata.commit()) {
      return;
    }
    UUID newLog = new UUID(2, 3L + logs.size());
    leaving =
        live.stream()
            .filter(
                region ->
                    region.equals(first)
                        || (configNode.logOf(region.id).equals(log) && random.nextBoolean()))
            .toList();
    SortedMap<UUID, String> regions = new TreeMap<>();
    for (RegionModel region : leaving) {
      region.nextLog = newLog;
      regions.put(region.id, region.database);
    }
    cluster.truth.splitLogs.put(newLog, new TreeMap<>());
    order =
        new LogSplitOrder(log.uuid(), newLog, regions, ConfigNodeModel.addressesOf(log.replicas()));
    // Half of the splits have no patience left, so that replicas miss them.
    split =
        new LogSplit(
            log.id(),
            newLog,
            List.of(),
            false,
            cluster.world.nowMs() - (random.nextBoolean() ? 60_000 : 0));
    cluster.world.trace(() -> "the ConfigNode splits " + order);
  }

  void act() {
    for (Region log : List.copyOf(logs.values())) {
      for (int node : log.unconfirmed()) {
        if (configNode.call(node, host -> configNode.create(host, log.uuid(), log.replicas()))
            && configNode.metadata.commit()) {
          logs.put(log.uuid(), logs.get(log.uuid()).confirmedBy(node));
        }
      }
      configNode.keepAtRest(logs.get(log.uuid()));
    }
    if (split != null) {
      Region old =
          configNode.logs().stream()
              .filter(log -> log.uuid().equals(order.log()))
              .findFirst()
              .orElseThrow();
      SplitSteps.attempt(old, split, configNode.seen(old), cluster.world.nowMs(), this)
          .command()
          .filter(command -> configNode.metadata.commit())
          .ifPresent(command -> record(old, command));
    }
  }

  private void record(Region old, BalanceCommand command) {
    cluster.world.trace(() -> "the ConfigNode records " + command);
    if (command instanceof BalanceCommand.Switch done) {
      SortedSet<Integer> missing = new TreeSet<>(old.replicas());
      missing.removeAll(done.created());
      missed += missing.size();
      logs.put(
          split.newLog(),
          new Region(
              2 + logs.size(), split.newLog(), "", old.replicas(), 0, Region.Phase.LIVE, missing));
      for (RegionModel region : leaving) {
        places.put(region.id, split.newLog());
        configNode.place(region, split.newLog());
      }
      split = split.afterSwitch();
    } else {
      split = null;
      completed++;
    }
  }

  @Override
  public Optional<String> begin(int leader) {
    return call(leader, host -> host.beginSplit(order));
  }

  @Override
  public Optional<String> create(int node) {
    return call(node, host -> host.createSplit(order));
  }

  @Override
  public Optional<String> release(int leader) {
    return leaving.stream()
        .flatMap(region -> call(leader, host -> host.end(region.id, order.log())).stream())
        .findFirst();
  }

  private Optional<String> call(int node, ConfigNodeModel.Call call) {
    return configNode.call(node, call) ? Optional.empty() : Optional.of("refused");
  }
}
