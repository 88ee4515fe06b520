package io.sluice.confignode.controller;

import io.sluice.common.rpc.NodeStatus;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.controller.Reconciler.Outcome;
import io.sluice.confignode.core.command.DropEmptyLogs;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.RegionSteps;
import io.sluice.confignode.raft.NotLeadingException;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the removal of DataNodes that the balancer has emptied, and drops the empty logs that
 * are in the way. A removed DataNode gets no more heartbeats, asks why, and stops.
 */
record Removals(LeaderContext context) {
  private static final Logger LOG = LoggerFactory.getLogger(Removals.class);

  /** Does not wait for DataNodes. */
  void tick() {
    context.tasks().start("The removal of empty logs", this::dropEmptyLogs);
    NodesImage nodes = context.image().nodes();
    for (int id : nodes.removing()) {
      if (nodes.dataNodes().containsKey(id)) {
        context.tasks().start("The removal of DataNode " + id, () -> complete(id));
      }
    }
  }

  private Outcome dropEmptyLogs()
      throws StatusException, NotLeadingException, InterruptedException {
    Set<UUID> impaired = context.health().impaired().keySet();
    context.decide(
        new DropEmptyLogs(
            context.image().databases().logs().stream()
                .filter(
                    log ->
                        impaired.contains(log.uuid())
                            && RegionSteps.isBeyondRepair(context.health().replicas(log)))
                .map(Region::uuid)
                .collect(Collectors.toSet())));
    return Outcome.DONE;
  }

  private Outcome complete(int id)
      throws StatusException, NotLeadingException, InterruptedException {
    ClusterImage now = context.image();
    if (!RemovalCommand.ready(now, id)) {
      return Outcome.waiting("it still has replicas. See SHOW BALANCER.");
    }
    boolean cleaned =
        now.databases().stale().stream().noneMatch(stale -> stale.dataNode() == id)
            && now.databases().unfinishedRegions().stream()
                .noneMatch(region -> region.unconfirmed().contains(id));
    if (!cleaned && context.health().status(id) != NodeStatus.UNKNOWN) {
      return Outcome.waiting("it has yet to delete its files. If it cannot, stop it.");
    }
    context.decide(new RemovalCommand.DataNodeLeft(id));
    context.health().forget(id);
    LOG.info("DataNode {} is out of the cluster", id);
    return Outcome.DONE;
  }
}
