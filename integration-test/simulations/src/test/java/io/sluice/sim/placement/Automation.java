package io.sluice.sim.placement;

import io.sluice.confignode.core.balance.BalancePlan;
import io.sluice.confignode.core.balance.BalanceStep;
import io.sluice.confignode.core.balance.BalanceSummary;
import io.sluice.confignode.core.balance.ClusterLoad;
import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.DropEmptyLogs;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DatabasesImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.metadata.StaleReplica;
import io.sluice.confignode.core.region.RegionSteps;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Does what the cluster does without a statement, one round at a time. */
final class Automation {
  private final Machines machines;
  private final Supplier<UUID> uuids;
  private final Map<Integer, String> failures = new TreeMap<>();

  Automation(Machines machines, Supplier<UUID> uuids) {
    this.machines = machines;
    this.uuids = uuids;
  }

  BalanceSummary summary() {
    ClusterLoad load = machines.load(failures);
    return BalanceSummary.of(
        machines.image, load, BalancePlan.of(machines.image, load, BalancePlan.Scope.ALL), true);
  }

  /**
   * Continues the steps under way and begins the next ones. Returns whether anything has changed.
   */
  boolean round() {
    ClusterImage before = machines.image;
    failures.clear();
    before.balance().splits().values().forEach(this::continueSplit);
    before.databases().changes().values().forEach(this::continueChange);
    createAndDelete();
    boolean moved = false;
    for (int node : machines.up()) {
      for (Region log : databases().logs()) {
        moved |=
            log.replicas().contains(node)
                && machines.diskOf(log, node).isEmpty()
                && machines.hasQuorum(log)
                && machines.copy(log, node);
      }
      moved |= machines.moveLocally(node);
    }
    machines.decide(
        new DropEmptyLogs(
            databases().logs().stream()
                .filter(log -> RegionSteps.isBeyondRepair(machines.seen(log)))
                .map(Region::uuid)
                .collect(Collectors.toSet())));
    machines
        .image
        .nodes()
        .removing()
        .forEach(node -> machines.decide(new RemovalCommand.DataNodeLeft(node)));
    machines.decide(new BalanceCommand.EndResizing());
    ClusterImage planned = machines.image;
    for (BalanceStep step :
        BalancePlan.of(planned, machines.load(failures), BalancePlan.Scope.ALL).next()) {
      machines.decide(step.command(planned, machines.known(), uuids));
    }
    return moved || !before.equals(machines.image);
  }

  private DatabasesImage databases() {
    return machines.image.databases();
  }

  void createAndDelete() {
    for (Region region : databases().unfinishedRegions()) {
      for (int node : region.unconfirmed()) {
        Region log = machines.logOf(region);
        if (region.sharedLog()
            ? (machines.bytesOf(log) == 0 ? machines.create(log, node) : machines.copy(log, node))
            : !machines.dead.contains(node)
                && machines.hasQuorum(log)
                && !machines.image.balance().isSplitting(region.id())) {
          machines.decide(new DatabaseCommand.ConfirmRegion(region.id(), node, region.phase()));
        }
      }
    }
    for (StaleReplica stale : databases().stale()) {
      if (!machines.dead.contains(stale.dataNode())) {
        machines.delete(stale.region(), stale.dataNode());
        machines.decide(new RegionCommand.ConfirmStale(stale));
      }
    }
  }

  private void continueSplit(LogSplit split) {
    Region log = databases().regions().get(split.logId());
    if (!machines.hasQuorum(log)) {
      failures.put(log.id(), "no replica leads");
    } else if (split.switched()) {
      machines.decide(new BalanceCommand.EndSplit(split));
    } else {
      machines
          .serving(log)
          .forEach(node -> machines.diskOf(log, node).orElseThrow().logs.add(split.newLog()));
      machines.decide(new BalanceCommand.Switch(split, Set.copyOf(machines.serving(log))));
    }
  }

  /** A leader refuses a removal after which it would have no majority. */
  private void continueChange(RegionChange change) {
    Region log = databases().regions().get(change.regionId());
    boolean done =
        switch (change.step()) {
          case CREATING -> !machines.working(change.to()).isEmpty();
          case ADDING -> machines.hasQuorum(log) && machines.copy(log, change.to());
          case REMOVING ->
              machines.hasQuorum(log)
                  && machines.hasQuorum(
                      log.withReplicas(
                          log.replicas().stream().filter(node -> node != change.from()).toList()));
        };
    if (done) {
      machines.decide(new RegionCommand.Advance(change));
    } else {
      failures.put(log.id(), "a DataNode has refused");
    }
  }
}
