package io.sluice.sim.replica;

import static io.sluice.sim.replica.ReplicaFault.ALL_POWER_CUT;
import static io.sluice.sim.replica.ReplicaFault.CLEAN_RESTART;
import static io.sluice.sim.replica.ReplicaFault.CLOUD_OUTAGE;
import static io.sluice.sim.replica.ReplicaFault.CONFIG_NODE_CUT;
import static io.sluice.sim.replica.ReplicaFault.CRASH_AT_FILE_OPERATION;
import static io.sluice.sim.replica.ReplicaFault.FIREWALL;
import static io.sluice.sim.replica.ReplicaFault.FULL_CONFIG_NODE;
import static io.sluice.sim.replica.ReplicaFault.FULL_DISK;
import static io.sluice.sim.replica.ReplicaFault.IO_ERRORS;
import static io.sluice.sim.replica.ReplicaFault.ISOLATION;
import static io.sluice.sim.replica.ReplicaFault.KILL;
import static io.sluice.sim.replica.ReplicaFault.LEADER_TRANSFER;
import static io.sluice.sim.replica.ReplicaFault.LOST_DISK;
import static io.sluice.sim.replica.ReplicaFault.MIGRATION;
import static io.sluice.sim.replica.ReplicaFault.NO_ROOM_TO_MERGE;
import static io.sluice.sim.replica.ReplicaFault.OLD_DISK_RETURNS;
import static io.sluice.sim.replica.ReplicaFault.ONE_WAY_CUT;
import static io.sluice.sim.replica.ReplicaFault.OUTDATED_AT_DELETION;
import static io.sluice.sim.replica.ReplicaFault.POWER_CUT;
import static io.sluice.sim.replica.ReplicaFault.SECOND_LOST_DISK;
import static io.sluice.sim.replica.ReplicaFault.SLOW_COPIES;

import io.sluice.confignode.core.region.ReplicaSeen;
import io.sluice.sim.SimWorld;
import io.sluice.sim.disk.SimDisk;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts and ends the faults of a history. */
final class Faults {
  private static final List<ReplicaFault> KINDS =
      List.of(
          KILL,
          POWER_CUT,
          CLEAN_RESTART,
          CRASH_AT_FILE_OPERATION,
          CRASH_AT_FILE_OPERATION,
          ALL_POWER_CUT,
          ISOLATION,
          ISOLATION,
          ONE_WAY_CUT,
          FIREWALL,
          CONFIG_NODE_CUT,
          OUTDATED_AT_DELETION,
          SLOW_COPIES,
          FULL_DISK,
          FULL_DISK,
          IO_ERRORS,
          IO_ERRORS,
          NO_ROOM_TO_MERGE,
          NO_ROOM_TO_MERGE,
          FULL_CONFIG_NODE,
          LOST_DISK,
          LEADER_TRANSFER,
          LEADER_TRANSFER,
          MIGRATION,
          CLOUD_OUTAGE);

  private final ReplicaCluster cluster;
  private final SimWorld<ReplicaFault> world;
  private final Random random;
  private final List<Active> active = new ArrayList<>();
  private final Set<Integer> haveOldDisk = new HashSet<>();

  /** Only the first log is checked for whether the others have everything. */
  boolean losesDisks = true;

  /** A fault that has not ended, and the nodes that it keeps from serving. */
  private record Active(List<SimNode> sick, Runnable end) {}

  Faults(ReplicaCluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world;
    this.random = world.random;
  }

  /** Each history has only some kinds of faults, so that these meet each other more often. */
  void beginRandomly() {
    List<ReplicaFault> kinds =
        IntStream.range(0, 2 + random.nextInt(8)).mapToObj(i -> pick(KINDS)).toList();
    Optional<SimNode> onlyVictim =
        Optional.of(pick(cluster.nodes)).filter(node -> random.nextInt(4) == 0);
    cluster.every(
        world.between(1_000, 6_000),
        () -> {
          if (!world.calm) {
            SimNode victim =
                onlyVictim
                    .or(() -> leader().filter(node -> random.nextInt(3) == 0))
                    .orElseGet(() -> pick(cluster.nodes));
            begin(pick(kinds), victim, world.between(100, random.nextBoolean() ? 4_000 : 25_000));
          }
        });
    cluster.configNode.onChangeOfMembers =
        leader -> {
          if (!world.calm && random.nextInt(4) == 0) {
            cut(
                leader,
                cluster.nodes.stream().map(node -> node.id).toList(),
                world.between(500, 5_000));
          }
        };
    cluster.onSent = this::handOverToUnmerged;
    cluster.every(
        4_000,
        () -> {
          if (cluster.scenario.dropsOldest() && !world.calm) {
            cluster.running().forEach(node -> node.sender.dropOldest());
          }
        });
  }

  /** Lets a fault meet the split or the move that is about to begin. */
  void strikeSoon() {
    ReplicaFault kind =
        pick(
            List.of(
                CRASH_AT_FILE_OPERATION, CRASH_AT_FILE_OPERATION, POWER_CUT, ISOLATION, IO_ERRORS));
    world.after(
        world.between(0, 400),
        () -> {
          if (!world.calm) {
            begin(kind, pick(cluster.nodes), world.between(100, 8_000));
          }
        });
  }

  /**
   * Makes one disk of each node look fuller than the other, now this one and now that one.
   * Sometimes the second disk fails.
   */
  void unbalanceDisks() {
    cluster.every(
        4_000,
        () -> {
          for (SimNode node : cluster.nodes) {
            long gapBytes = world.calm ? 0 : random.nextBoolean() ? 15_000 : -15_000;
            node.disk.report(100_000, 80_000 + gapBytes);
            node.secondDisk.report(100_000, 80_000 - gapBytes);
          }
          if (!world.calm && random.nextInt(6) == 0) {
            failSecondDisk(pick(cluster.nodes));
          } else if (!world.calm) {
            strikeSoon();
          }
        });
  }

  private void failSecondDisk(SimNode node) {
    node.trace("has a failed second disk");
    node.diskFault =
        (access, path) -> {
          if (path.startsWith("/second")) {
            throw new FileSystemException(path.toString(), null, "Input/output error");
          }
        };
    last(world.between(1_000, 25_000), List.of(node), () -> node.diskFault = (access, path) -> {});
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private Optional<SimNode> leader() {
    return cluster.running().stream()
        .filter(node -> node.replica().filter(ReplicaSeen::leads).isPresent())
        .findFirst();
  }

  boolean isSick(SimNode node) {
    return active.stream().anyMatch(fault -> fault.sick().contains(node));
  }

  void endAll() {
    while (!active.isEmpty()) {
      active.remove(0).end().run();
    }
  }

  /** Ends a fault after a time, or at {@link #endAll}. */
  void last(long durationMs, List<SimNode> sick, Runnable end) {
    Active fault = new Active(sick, end);
    active.add(fault);
    world.after(
        durationMs,
        () -> {
          if (active.remove(fault)) {
            end.run();
          }
        });
  }

  void begin(ReplicaFault kind, SimNode node, long durationMs) {
    node.trace("suffers " + kind + " for " + durationMs + " ms");
    ConfigNodeModel configNode = cluster.configNode;
    switch (kind) {
      case KILL -> down(node, SimNode::kill, durationMs);
      case POWER_CUT -> down(node, SimNode::cutPower, durationMs);
      case CLEAN_RESTART ->
          down(
              node,
              cluster.mayBlock() && !configNode.isCalling() ? SimNode::stop : SimNode::kill,
              durationMs);
      case ALL_POWER_CUT ->
          cluster.nodes.forEach(each -> down(each, SimNode::cutPower, world.between(0, 3_000)));
      case CRASH_AT_FILE_OPERATION -> crashAtFileOperation(node, durationMs);
      case ISOLATION ->
          cut(
              node,
              IntStream.rangeClosed(random.nextInt(2), cluster.nodes.size()).boxed().toList(),
              durationMs);
      case ONE_WAY_CUT -> cutOneWay(node, pick(cluster.nodes), durationMs);
      case FIREWALL -> set(closed -> node.firewalled = closed, List.of(node), durationMs);
      case CONFIG_NODE_CUT -> withholdCatalog(node, durationMs);
      case SLOW_COPIES -> set(slow -> node.copiesSlowly = slow, List.of(node), durationMs);
      case OUTDATED_AT_DELETION -> deleteBehindItsBack(leader().orElse(node), durationMs);
      case NO_ROOM_TO_MERGE -> preventMerges(node, durationMs);
      case CLOUD_OUTAGE -> set(out -> cluster.cloud.reachable = !out, List.of(), durationMs);
      case FULL_DISK -> fill(node.disk, List.of(node), durationMs);
      case FULL_CONFIG_NODE -> fill(configNode.metadata.disk, List.of(), durationMs);
      case IO_ERRORS -> failOperations(node, pick(List.of(0.02, 0.2, 1.0)), durationMs);
      case LEADER_TRANSFER -> configNode.run(() -> configNode.transferLeader(node.id));
      case MIGRATION -> configNode.run(() -> configNode.migrate(node.id));
      case LOST_DISK -> loseDisk(node);
      default -> throw new IllegalArgumentException(kind.name());
    }
    if (kind != MIGRATION && kind != LOST_DISK) {
      world.count(kind);
    }
  }

  private void set(Consumer<Boolean> flag, List<SimNode> sick, long durationMs) {
    flag.accept(true);
    last(durationMs, sick, () -> flag.accept(false));
  }

  private void down(SimNode node, Consumer<SimNode> how, long durationMs) {
    how.accept(node);
    last(durationMs, List.of(node), node::start);
  }

  // ---------------------------------------------------------------- the network

  private void cut(SimNode node, List<Integer> others, long durationMs) {
    List<List<Integer>> links =
        others.stream()
            .flatMap(other -> Stream.of(List.of(node.id, other), List.of(other, node.id)))
            .toList();
    cluster.cuts.addAll(links);
    last(durationMs, List.of(node), () -> links.forEach(cluster.cuts::remove));
  }

  private void cutOneWay(SimNode from, SimNode to, long durationMs) {
    List<Integer> link = List.of(from.id, to.id);
    cluster.cuts.add(link);
    last(durationMs, List.of(from, to), () -> cluster.cuts.remove(link));
  }

  private void withholdCatalog(SimNode node, long durationMs) {
    if (random.nextBoolean()) {
      cut(node, List.of(ConfigNodeModel.ID), durationMs);
    } else {
      set(fails -> node.cannotFetchCatalog = fails, List.of(node), durationMs);
    }
  }

  /** The other nodes may be down meanwhile, so that the database seems to have no writer. */
  private void deleteBehindItsBack(SimNode node, long durationMs) {
    withholdCatalog(node, durationMs);
    if (random.nextBoolean()) {
      cluster.nodes.stream()
          .filter(other -> other.id != node.id)
          .forEach(other -> down(other, SimNode::kill, world.between(200, 900)));
    }
    List<RegionModel> regions = cluster.truth.regions;
    if (regions.size() > 1) {
      RegionModel newest = regions.get(regions.size() - 1);
      cluster.configNode.run(() -> cluster.configNode.deleteDatabase(newest));
    }
  }

  // ---------------------------------------------------------------- disks

  /** During the outage of the cloud, the other nodes merge files that have not been sent. */
  private void preventMerges(SimNode node, long durationMs) {
    set(full -> node.lacksRoomToMerge = full, List.of(), durationMs);
    begin(CLOUD_OUTAGE, node, durationMs / 2);
  }

  /** Stops the pipe at its position, and lets a node lead whose files end elsewhere. */
  private void handOverToUnmerged(SimNode sender) {
    for (SimNode node : cluster.running()) {
      if (node.lacksRoomToMerge && node.id != sender.id && !world.calm && random.nextInt(4) == 0) {
        begin(CLOUD_OUTAGE, node, 600);
        begin(LEADER_TRANSFER, node, 0);
      }
    }
  }

  private void crashAtFileOperation(SimNode node, long durationMs) {
    int[] left = {random.nextInt(120)};
    node.diskFault =
        (access, path) -> {
          if (access != SimDisk.Access.READ && left[0]-- == 0) {
            node.trace("crashes at " + access + " " + path);
            down(node, random.nextInt(3) == 0 ? SimNode::kill : SimNode::cutPower, durationMs / 4);
          }
        };
    last(10_000, List.of(node), () -> node.diskFault = (access, path) -> {});
  }

  /** The other program may also take the space that the node frees. */
  private void fill(SimDisk disk, List<SimNode> sick, long durationMs) {
    boolean[] greedy = {random.nextBoolean()};
    disk.fill(world.between(0, 5_000));
    for (long atMs = 0; atMs < durationMs; atMs += 200) {
      world.after(
          atMs,
          () -> {
            if (greedy[0]) {
              disk.fill(0);
            }
          });
    }
    last(
        durationMs,
        sick,
        () -> {
          greedy[0] = false;
          disk.free();
        });
  }

  void failOperations(SimNode node, double probability, long durationMs) {
    node.diskFault =
        (access, path) -> {
          if (random.nextDouble() < probability) {
            node.trace("fails at " + access + " " + path);
            throw new FileSystemException(path.toString(), null, "Input/output error");
          }
        };
    last(durationMs, List.of(node), () -> node.diskFault = (access, path) -> {});
  }

  /** Replaces a node's disk by an empty one, or by one that it has lost before. */
  private void loseDisk(SimNode node) {
    if (world.calm || !losesDisks || !othersHaveEverything(node)) {
      return;
    }
    boolean old = !haveOldDisk.add(node.id);
    node.trace(old ? "gets its old disk back" : "loses its disk");
    world.count(old ? OLD_DISK_RETURNS : LOST_DISK);
    down(node, SimNode::cutPower, world.between(100, 3_000));
    node.disk.exchange("data", "unmounted");
    if (cluster.truth.members().size() == 3 && random.nextBoolean()) {
      loseSecondDisk(world.nowMs() + 10_000);
    }
  }

  private void loseSecondDisk(long untilMs) {
    List<Integer> members = List.copyOf(cluster.truth.members());
    SimNode node = cluster.node(pick(members));
    if (members.size() == 2 && !world.calm && othersHaveEverything(node)) {
      world.count(SECOND_LOST_DISK);
      loseDisk(node);
    } else if (world.nowMs() < untilMs) {
      world.after(50, () -> loseSecondDisk(untilMs));
    }
  }

  /** While a third member is being added to two, both are still needed for every commit. */
  private boolean othersHaveEverything(SimNode lost) {
    Set<Integer> members = cluster.truth.members();
    return members.size() > 1
        && members.contains(lost.id)
        && members.stream()
            .map(cluster::node)
            .allMatch(
                node ->
                    node.runs()
                        && cluster.configNode.expects(node.id)
                        && node.host.failed().isEmpty()
                        && node.process
                            .raft
                            .membership(cluster.log)
                            .filter(
                                own ->
                                    own.isStable()
                                        ? own.members().equals(members)
                                        : own.former().equals(members)
                                            && members.size() == 2
                                            && own.members().size() == 3)
                            .isPresent()
                        && node.replica()
                            .filter(
                                seen ->
                                    seen.failure() == null
                                        && seen.appliedIndex() >= cluster.truth.lastLoadIndex())
                            .isPresent());
  }
}
