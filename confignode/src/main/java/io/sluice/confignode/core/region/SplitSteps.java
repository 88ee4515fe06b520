package io.sluice.confignode.core.region;

import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.metadata.DatabasesImage;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides how a split continues. Every call may be repeated, so a new leader asks the same and goes
 * on.
 */
public final class SplitSteps {
  /**
   * For so long a split waits for all replicas, because one that misses it must copy the regions.
   */
  static final long PATIENCE_MS = 30_000;

  private SplitSteps() {}

  /** The calls to the DataNodes. Each returns why it has failed, or nothing. */
  public interface Calls {
    /** Has the regions leave the old log. */
    Optional<String> begin(int leader);

    /** Has a replica create the new log from them. */
    Optional<String> create(int node);

    /** Has the regions end in the old log, which deletes their old directories. */
    Optional<String> release(int leader);
  }

  /** The command that records a step, or else why the split waits. */
  public record Outcome(Optional<BalanceCommand> command, String reason) {
    static Outcome done(BalanceCommand command) {
      return new Outcome(Optional.of(command), "");
    }

    static Outcome waits(String reason) {
      return new Outcome(Optional.empty(), reason);
    }
  }

  /**
   * Returns the regions that the new log is created from. A deleted region is left out, so that a
   * damaged one cannot hold up the others. Several replicas must all use the same regions, and
   * replace a damaged one from each other.
   */
  public static List<Region> continuing(DatabasesImage databases, LogSplit split) {
    boolean replicated = databases.regions().get(split.logId()).replicas().size() > 1;
    return split.regionIds().stream()
        .map(databases.regions()::get)
        .filter(region -> replicated || split.switched() || region.phase() != Region.Phase.DRAINING)
        .toList();
  }

  /**
   * Attempts the next step.
   *
   * @param seen the replicas of the old log on DataNodes that answer
   */
  public static Outcome attempt(
      Region log, LogSplit split, List<ReplicaSeen> seen, long nowMs, Calls calls) {
    Optional<Integer> leader = ReplicaSeen.leader(seen).map(ReplicaSeen::dataNode);
    if (leader.isEmpty()) {
      return Outcome.waits("no replica leads");
    } else if (split.switched()) {
      return calls
          .release(leader.get())
          .map(Outcome::waits)
          .orElseGet(() -> Outcome.done(new BalanceCommand.EndSplit(split)));
    }
    return calls
        .begin(leader.get())
        .map(Outcome::waits)
        .orElseGet(() -> create(log, split, seen, nowMs, calls));
  }

  /**
   * Continues a split whose regions have all been deleted. Its log is then created like a new one.
   */
  public static Outcome withoutRegions(LogSplit split) {
    return Outcome.done(new BalanceCommand.Switch(split, Set.of()));
  }

  private static Outcome create(
      Region log, LogSplit split, List<ReplicaSeen> seen, long nowMs, Calls calls) {
    Set<Integer> created = new TreeSet<>();
    List<String> failures = new ArrayList<>();
    for (int node : log.replicas()) {
      Optional<String> failure =
          ReplicaSeen.at(seen, node).isPresent()
              ? calls.create(node)
              : Optional.of("DataNode " + node + " does not answer");
      failure.ifPresentOrElse(failures::add, () -> created.add(node));
    }
    boolean patient = Math.abs(nowMs - split.startedAtMs()) < PATIENCE_MS;
    return failures.isEmpty() || (!patient && log.majority(created))
        ? Outcome.done(new BalanceCommand.Switch(split, created))
        : Outcome.waits(String.join("; ", failures));
  }
}
