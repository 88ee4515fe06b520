package io.sluice.confignode.core.balance;

import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * One step of a plan.
 *
 * @param logId negative for a log that an earlier split has yet to create
 * @param from the DataNode that loses a replica or the lead, or {@link RegionChange#NOBODY}
 * @param to the DataNode that gains it, likewise
 * @param bytes the size of the regions
 */
public record BalanceStep(
    Action action, int logId, List<Integer> regionIds, int from, int to, long bytes) {
  /** What a step does. */
  public enum Action {
    SPLIT,
    MOVE,
    ADD,
    REMOVE,
    LEAD
  }

  /** Returns the bytes that it copies to another node. */
  public long copiedBytes() {
    return action == Action.MOVE || action == Action.ADD ? bytes : 0;
  }

  /** Returns the command that begins the step. */
  public BalanceCommand.Planned command(
      ClusterImage planned, RegionCommand.Nodes nodes, Supplier<UUID> newLog) {
    return new BalanceCommand.Planned(planned, logId, command(nodes, newLog));
  }

  private Command command(RegionCommand.Nodes nodes, Supplier<UUID> newLog) {
    return switch (action) {
      case SPLIT -> new BalanceCommand.Split(logId, newLog.get(), regionIds);
      case MOVE -> new RegionCommand.Migrate(logId, from, to, nodes);
      case ADD -> new RegionCommand.Extend(logId, to, nodes);
      case REMOVE -> new RegionCommand.RemoveReplica(logId, from, nodes);
      case LEAD -> new BalanceCommand.PreferLeader(logId, to);
    };
  }
}
