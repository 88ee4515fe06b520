package io.sluice.sim.replica;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.sim.SimWorld;
import io.sluice.storage.region.compact.DeviceExpiry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The machines of a history and the network between them. */
final class ReplicaCluster {
  static final UUID ID = new UUID(1, 1);

  final SimWorld<ReplicaFault> world;
  final Scenario scenario;
  final UUID log = new UUID(2, 2);
  final PointFiles files = new PointFiles();
  final ReplicaTruth truth;
  final ConfigNodeModel configNode;
  final CloudModel cloud;

  /** Set before the history begins. */
  BacklogOrder backlogOrder = BacklogOrder.IN_ORDER;

  /** Likewise: whether each node has a second data directory. */
  boolean twoDisks;

  /** How often a log was copied completely to another disk. */
  long diskMoves;

  /** One more than there are replicas, so that a replica can move. */
  final List<SimNode> nodes = new ArrayList<>();

  /** Pairs of a sender and a receiver between which nothing arrives; once for each cause. */
  final List<List<Integer>> cuts = new ArrayList<>();

  /** The time by which points expire; by default the simulation's. */
  LongSupplier expiryClock;

  /** Learns of a node whose pipe has advanced. */
  Consumer<SimNode> onSent = node -> {};

  private int backgroundTasks;

  ReplicaCluster(SimWorld<ReplicaFault> world, Scenario scenario) {
    this.world = world;
    this.scenario = scenario;
    this.expiryClock = world::nowMs;
    this.truth = new ReplicaTruth(world, scenario, log);
    this.cloud = new CloudModel(truth);
    for (int id = 1; id <= scenario.replicas() + 1; id++) {
      nodes.add(new SimNode(this, id));
    }
    this.configNode = new ConfigNodeModel(this);
  }

  SimNode node(int id) {
    return nodes.get(id - 1);
  }

  List<SimNode> running() {
    return nodes.stream().filter(SimNode::runs).toList();
  }

  /** Returns the node that a message arrives at. */
  Optional<SimNode> reach(int from, int to) {
    return Optional.of(node(to)).filter(node -> node.runs() && passes(from, to));
  }

  private boolean passes(int from, int to) {
    return cuts.isEmpty() || !cuts.contains(List.of(from, to));
  }

  /** Returns whether a call of one node to another gets an answer. */
  boolean connected(int caller, int callee) {
    return passes(caller, callee)
        && passes(callee, caller)
        && (callee == ConfigNodeModel.ID || !node(callee).firewalled);
  }

  Optional<DeviceExpiry> expiry(String database) {
    DatabaseTtl ttl = new DatabaseTtl(database, scenario.ttlMs(), new TreeMap<>());
    return scenario.ttlMs() == DatabaseTtl.FOREVER
        ? Optional.empty()
        : Optional.of(new DeviceExpiry(ttl, expiryClock.getAsLong(), TimePrecision.MILLISECOND));
  }

  /** Runs a task of a node's own threads. */
  void inBackground(Runnable task) {
    backgroundTasks++;
    try {
      task.run();
    } finally {
      backgroundTasks--;
    }
  }

  /**
   * Returns whether a caller may block now. It must not wait on the stack of a background task,
   * because it may depend on that task.
   */
  boolean mayBlock() {
    return backgroundTasks == 0;
  }

  /** Runs a task again and again, with pauses of about this length. */
  void every(long pauseMs, Runnable task) {
    world.after(
        world.between(pauseMs / 2, 3 * pauseMs / 2),
        () -> {
          task.run();
          every(pauseMs, task);
        });
  }
}
