package io.sluice.confignode.core.region;

import io.sluice.common.config.HostPort;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.metadata.NodesImage;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What to do next for a region, from what is recorded and what was seen last. Nothing is remembered
 * between two answers: a new leader asks the same and goes on.
 */
public final class RegionSteps {
  /** Log entries by which a replica may be behind and still be given the lead. */
  static final long LAG_ENTRIES_MAX = 1_000;

  private RegionSteps() {}

  /** What to ask of which DataNode. */
  public sealed interface Action {
    /** Of {@code node}: an empty member. */
    record Create(int node) implements Action {}

    /**
     * Of {@code node}, whose replica has failed: an empty one that is a member again. Only of two
     * members: the other one has every committed entry, and only it can be elected.
     */
    record Replace(int node, SortedSet<Integer> members) implements Action {}

    /** Of {@code leader}: exactly {@code members} take part, at the addresses recorded. */
    record ChangeMembers(int leader, SortedSet<Integer> members) implements Action {}

    /** Of {@code leader}: {@code to} leads. */
    record TransferLeader(int leader, int to) implements Action {}

    /** A replica has failed: this is done before the step can be. */
    record First(Action what) implements Action {}

    /** Nothing can be done now. */
    record Wait(String why) implements Action {}

    /** All is as it should be. */
    record Rest() implements Action {}
  }

  /**
   * The call that does the step {@code change} is at. Its success is recorded by {@link
   * RegionCommand.Advance}, except that of {@code TransferLeader} and {@code First}, after which
   * one looks again.
   *
   * @param seen the replicas on DataNodes that answer
   * @param down the DataNodes that are Unknown
   */
  public static Action next(
      Region region, RegionChange change, List<ReplicaSeen> seen, Set<Integer> down) {
    if (change.step() == RegionChange.Step.CREATING) {
      return new Action.Create(change.to());
    }
    Optional<ReplicaSeen> leader = ReplicaSeen.leader(seen);
    if (leader.isEmpty()) {
      return replaceOneOfTwo(seen)
          .<Action>map(Action.First::new)
          .orElse(new Action.Wait("no replica leads"));
    }
    Optional<Action> parting = letGo(leader.get(), seen);
    if (parting.isPresent()) {
      return new Action.First(parting.get());
    }
    SortedSet<Integer> failed = failed(seen);
    if (change.step() == RegionChange.Step.ADDING && failed.contains(change.to())) {
      return new Action.First(new Action.Create(change.to()));
    }
    SortedSet<Integer> members = new TreeSet<>(region.replicas());
    members.removeAll(failed);
    // After a reset or an interrupted rebuild, a node that is down could never be added again.
    members.removeIf(node -> down.contains(node) && !leader.get().members().containsKey(node));
    if (change.step() == RegionChange.Step.ADDING) {
      members.add(change.to());
      return new Action.ChangeMembers(leader.get().dataNode(), members);
    }
    if (leader.get().members().keySet().equals(Set.of(change.from()))) {
      return restore(region, leader.get(), seen)
          .<Action>map(Action.First::new)
          .orElse(new Action.Wait("no other replica takes part"));
    }
    members.remove(change.from());
    if (leader.get().dataNode() != change.from()) {
      return new Action.ChangeMembers(leader.get().dataNode(), members);
    }
    members.retainAll(leader.get().members().keySet());
    return seen.stream()
        .filter(replica -> members.contains(replica.dataNode()) && replica.running())
        .max(
            Comparator.comparing(ReplicaSeen::canLead).thenComparingLong(ReplicaSeen::appliedIndex))
        .<Action>map(heir -> new Action.TransferLeader(change.from(), heir.dataNode()))
        .orElse(new Action.Wait("no other replica can lead"));
  }

  /** Nodes that cannot open their replica. */
  private static SortedSet<Integer> failed(List<ReplicaSeen> seen) {
    SortedSet<Integer> failed = new TreeSet<>();
    seen.stream().filter(ReplicaSeen::failed).forEach(replica -> failed.add(replica.dataNode()));
    return failed;
  }

  /**
   * Two members elect nobody while one has failed. They may be what is left of three during a
   * rebuild, so the new replica gets the members of the log and not the recorded ones.
   */
  private static Optional<Action> replaceOneOfTwo(List<ReplicaSeen> seen) {
    for (ReplicaSeen survivor : seen) {
      SortedSet<Integer> pair =
          new TreeSet<>(
              survivor.formerMembers().isEmpty()
                  ? survivor.members().keySet()
                  : survivor.formerMembers());
      Optional<Integer> lost = pair.stream().filter(failed(seen)::contains).findFirst();
      if (pair.size() == 2 && lost.isPresent() && hasEverything(survivor, pair, seen)) {
        return Optional.of(new Action.Replace(lost.get(), pair));
      }
    }
    return Optional.empty();
  }

  /** One of two takes part in every commit, until the addition of a third member is complete. */
  private static boolean hasEverything(
      ReplicaSeen survivor, Set<Integer> pair, List<ReplicaSeen> seen) {
    Set<Integer> members = survivor.members().keySet();
    return survivor.running()
        && !survivor.catchingUp()
        && pair.contains(survivor.dataNode())
        && members.contains(survivor.dataNode())
        && seen.stream()
            .allMatch(
                other -> isStillJoining(other) || other.appliedIndex() <= survivor.appliedIndex())
        && members.stream()
            .allMatch(
                node ->
                    pair.contains(node)
                        || ReplicaSeen.at(seen, node)
                            .filter(RegionSteps::isStillJoining)
                            .isPresent());
  }

  private static boolean isStillJoining(ReplicaSeen replica) {
    return replica.running()
        && (!replica.members().containsKey(replica.dataNode())
            || !replica.formerMembers().isEmpty());
  }

  /** One that has forgotten its log must not vote any more. */
  private static Optional<Action> letGo(ReplicaSeen leader, List<ReplicaSeen> seen) {
    SortedSet<Integer> members = new TreeSet<>(leader.members().keySet());
    return members.size() > 2 && members.removeAll(failed(seen))
        ? Optional.of(new Action.ChangeMembers(leader.dataNode(), members))
        : Optional.empty();
  }

  /**
   * The next step for replicas that have failed, or were made anew since: the others let it go,
   * then it is made anew, then taken in like a newcomer, which catches up before it counts.
   */
  private static Optional<Action> restore(
      Region region, ReplicaSeen leader, List<ReplicaSeen> seen) {
    SortedSet<Integer> members = new TreeSet<>(leader.members().keySet());
    if (members.isEmpty() || !region.replicas().containsAll(members)) {
      return Optional.empty();
    }
    Optional<Action> parting = letGo(leader, seen);
    if (parting.isPresent()) {
      return parting;
    }
    SortedSet<Integer> failed = failed(seen);
    for (int node : region.replicas()) {
      if (!members.contains(node) && failed.contains(node)) {
        return Optional.of(new Action.Create(node));
      }
      boolean runs = ReplicaSeen.at(seen, node).filter(ReplicaSeen::running).isPresent();
      if (!members.contains(node) && runs) {
        members.add(node);
        return Optional.of(new Action.ChangeMembers(leader.dataNode(), members));
      }
    }
    return Optional.empty();
  }

  /**
   * For a region without a change: restores replicas that have failed, moves members to the
   * addresses recorded, then the lead to the preferred replica.
   *
   * @param seen the replicas on DataNodes that answer
   * @param running DataNodes that may be given the lead
   */
  public static Action atRest(
      NodesImage nodes, Region region, List<ReplicaSeen> seen, Set<Integer> running) {
    Optional<ReplicaSeen> leader = ReplicaSeen.leader(seen);
    if (!region.unconfirmed().isEmpty()) {
      return new Action.Rest();
    }
    if (leader.isEmpty()) {
      return replaceOneOfTwo(seen).orElse(new Action.Rest());
    }
    Optional<Action> restoring = restore(region, leader.get(), seen);
    if (restoring.isPresent()) {
      return restoring.get();
    }
    SortedMap<Integer, HostPort> recorded = new TreeMap<>();
    region.replicas().forEach(id -> recorded.put(id, nodes.dataNodes().get(id).regionRaft()));
    SortedMap<Integer, HostPort> members = leader.get().members();
    if (members.size() > 0 && !members.keySet().equals(recorded.keySet())) {
      return new Action.Wait(
          "DataNodes "
              + members.keySet()
              + " take part by its log, "
              + recorded.keySet()
              + " are recorded");
    }
    if (members.size() > 1 && !members.equals(recorded)) {
      return new Action.ChangeMembers(leader.get().dataNode(), new TreeSet<>(recorded.keySet()));
    }
    int preferred = region.replicas().get(0);
    boolean fit =
        running.contains(preferred)
            && ReplicaSeen.at(seen, preferred)
                .filter(ReplicaSeen::canLead)
                .filter(r -> leader.get().appliedIndex() - r.appliedIndex() <= LAG_ENTRIES_MAX)
                .isPresent();
    return fit && leader.get().dataNode() != preferred
        ? new Action.TransferLeader(leader.get().dataNode(), preferred)
        : new Action.Rest();
  }

  /**
   * Returns whether the replica of a new log has failed, and counts as created so that its leader
   * can rebuild it.
   */
  public static boolean isRebuiltInstead(Region log, List<ReplicaSeen> seen, int node) {
    return log.sharedLog()
        && ReplicaSeen.leader(seen).isPresent()
        && ReplicaSeen.at(seen, node).filter(ReplicaSeen::failed).isPresent();
  }

  /** Returns whether a log has a failed replica, and no leader to rebuild it from. */
  public static boolean isBeyondRepair(List<ReplicaSeen> seen) {
    return !failed(seen).isEmpty() && ReplicaSeen.leader(seen).isEmpty();
  }
}
