package io.sluice.confignode.service;

import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.rpc.BalancerResp;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.raft.Descent;
import io.sluice.confignode.raft.MetadataGroup;
import java.util.List;
import java.util.function.Function;

/** Calls about where replicas are, and about the balancer. */
abstract class PlacementCalls extends BackupCalls {
  /** The note for a statement that asks for two replicas. */
  static final String TWO_REPLICAS =
      "data_replication_factor 2 tolerates no failure, because a region needs"
          + " both of its replicas. Use 3 to tolerate the failure of one DataNode, or"
          + " use 1.";

  PlacementCalls(
      LeaderCalls leading, NodeConfiguration own, MetadataGroup metadata, Descent descent) {
    super(leading, own, metadata, descent);
  }

  @Override
  public Status removeDataNode(int id) {
    return changeRegions(nodes -> new RemovalCommand.RemoveDataNode(id, nodes));
  }

  @Override
  public Status extendRegion(int region, int toNode) {
    return changeRegions(
        nodes ->
            new BalanceCommand.Manual(region, new RegionCommand.Extend(region, toNode, nodes)));
  }

  @Override
  public Status removeRegionReplica(int region, int fromNode) {
    return changeRegions(
        nodes ->
            new BalanceCommand.Manual(
                region, new RegionCommand.RemoveReplica(region, fromNode, nodes)));
  }

  @Override
  public Status migrateRegion(int region, int fromNode, int toNode) {
    return changeRegions(
        nodes ->
            new BalanceCommand.Manual(
                region, new RegionCommand.Migrate(region, fromNode, toNode, nodes)));
  }

  @Override
  public Status cancelMigrations() {
    return changeRegions(nodes -> new BalanceCommand.CancelMigrations());
  }

  private Status changeRegions(Function<RegionCommand.Nodes, Command> change) {
    return leading.run(leader -> leader.changeRegions(change));
  }

  @Override
  public Status unpinRegions(List<Integer> regions) {
    return leading.decide(new BalanceCommand.Unpin(regions));
  }

  @Override
  public Status setReplicationFactor(List<String> databases, int factor) {
    Status status = leading.decide(new BalanceCommand.SetReplicationFactor(databases, factor));
    return status.getCode() == StatusCode.SUCCESS
            && factor == DatabaseCommand.REPLICATION_FACTOR_NO_LOSS
        ? status.setMessage(TWO_REPLICAS)
        : status;
  }

  @Override
  public BalancerResp getBalancer() {
    return leading.answer(
        leader -> {
          leader.awaitFirstRound();
          return new BalancerResp(new Status(StatusCode.SUCCESS, ""))
              .setRows(leader.balancer().report());
        },
        BalancerResp::new);
  }
}
