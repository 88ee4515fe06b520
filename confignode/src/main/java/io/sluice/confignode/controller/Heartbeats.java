package io.sluice.confignode.controller;

import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.HeartbeatResp;
import io.sluice.common.rpc.PipeTable;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks every DataNode how it is, each interval and whenever something changed that a node should
 * hear of soon, and sends the whole pipe table to one whose table is behind. Has lanes of its own:
 * whatever other calls wait for, nodes are heard.
 */
final class Heartbeats implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);

  /** After a node registered, it is asked this often until it answers. */
  private static final int EAGER_MS = 100;

  private static final int EAGER_ROUNDS = 50;

  /** {@link HeartbeatTurns} allows a few for each node. */
  private static final int CALLS_MAX = 1_024;

  private final Supplier<ClusterImage> image;
  private final DataNodeCalls calls;
  private final NodeHealth health;
  private final FeatureLevelTracker featureLevels;
  private final Consumer<HeartbeatReq> addProblems;
  private final MonotonicClock clock;
  private final WallClock wallClock;
  private final Lane rounds = Lane.serial("heartbeat-round");

  private final Lane questions = Lane.of("heartbeat", CALLS_MAX, Lane.UNLIMITED);
  private final Map<Integer, HeartbeatTurns> turns = new ConcurrentHashMap<>();
  private final Set<Integer> silent = ConcurrentHashMap.newKeySet();
  private final Set<Integer> sentTable = ConcurrentHashMap.newKeySet();

  Heartbeats(
      Supplier<ClusterImage> image,
      DataNodeCalls calls,
      NodeHealth health,
      FeatureLevelTracker featureLevels,
      Consumer<HeartbeatReq> addProblems,
      MonotonicClock clock,
      WallClock wallClock) {
    this.addProblems = addProblems;
    this.image = image;
    this.calls = calls;
    this.health = health;
    this.featureLevels = featureLevels;
    this.clock = clock;
    this.wallClock = wallClock;
  }

  /** Completes when each DataNode has answered once or failed to. */
  CompletableFuture<Void> start(int everyMs) {
    CompletableFuture<Void> firstRound = round();
    rounds.repeat(everyMs, everyMs, this::round);
    return firstRound;
  }

  /** There is something to hear of. Returns at once. */
  void soon() {
    rounds.offer(this::round);
  }

  /** A DataNode registered: its first answer is wanted soon. */
  void expect(int node) {
    expect(node, clock.nowMs(), EAGER_ROUNDS);
  }

  private void expect(int node, long sinceMs, int attempts) {
    if (attempts > 0 && !health.hasAnsweredSince(node, sinceMs)) {
      soon();
      rounds.schedule(EAGER_MS, () -> expect(node, sinceMs, attempts - 1));
    }
  }

  private CompletableFuture<Void> round() {
    Map<Integer, DataNodeMember> nodes = image.get().nodes().dataNodes();
    turns.keySet().retainAll(nodes.keySet());
    return CompletableFuture.allOf(
        nodes.values().stream().map(this::ask).toArray(CompletableFuture[]::new));
  }

  /** Completed when it is not its turn. */
  private CompletableFuture<Void> ask(DataNodeMember node) {
    if (featureLevels.isTooOld(node.id())) {
      // Without heartbeats the node registers again, is refused, and stops.
      return CompletableFuture.completedFuture(null);
    }
    HeartbeatTurns its = turns.computeIfAbsent(node.id(), id -> new HeartbeatTurns());
    long turn = its.begin(clock.nowMs());
    if (turn == HeartbeatTurns.NONE) {
      return CompletableFuture.completedFuture(null);
    }
    try {
      return CompletableFuture.runAsync(() -> ask(node, its, turn), questions);
    } catch (RejectedExecutionException e) {
      LOG.debug("DataNode {} is left to the next leader", node.id(), e);
    }
    its.end();
    return CompletableFuture.completedFuture(null);
  }

  private void ask(DataNodeMember node, HeartbeatTurns its, long turn) {
    boolean behind = false;
    try {
      ClusterImage now = image.get();
      HeartbeatReq question =
          ImageConverter.heartbeat(now, wallClock.nowMs())
              .setFeatures(featureLevels.current().toWire());
      addProblems.accept(question);
      HeartbeatResp answer = calls.heartbeat(node, client -> client.heartbeat(question));
      if (answer.getStatus().getCode() != StatusCode.SUCCESS || answer.getNodeId() != node.id()) {
        failed(node, "it answered as node " + answer.getNodeId() + ": " + answer.getStatus());
      } else if (its.isNews(turn)) {
        featureLevels.answered(node.id(), answer);
        if (featureLevels.isTooOld(node.id())) {
          LOG.error(
              "DataNode {} at {} is too old for cluster feature level {} and is refused. Upgrade it.",
              node.id(),
              node.internal(),
              now.featureLevel());
          return;
        }
        health.answered(node.id(), answer);
        if (silent.remove(node.id())) {
          LOG.info("DataNode {} at {} answers again", node.id(), node.internal());
        }
        behind = answer.getPipeTableVersion() < now.pipes().version();
      }
    } catch (TException e) {
      failed(node, CallFailure.of(node, e).cause());
    } finally {
      its.end();
    }
    if (behind) {
      sendTable(node);
    }
  }

  /** The node is asked on meanwhile. */
  private void sendTable(DataNodeMember node) {
    if (!sentTable.add(node.id())) {
      return;
    }
    try {
      replaceTable(node);
    } finally {
      sentTable.remove(node.id());
    }
  }

  /**
   * Sends the current pipe table to the running DataNodes. Completes when each has answered or
   * failed to.
   */
  CompletableFuture<Void> sendTables() {
    Map<Integer, DataNodeMember> nodes = image.get().nodes().dataNodes();
    return CompletableFuture.allOf(
        health.running(nodes.keySet()).stream()
            .map(id -> CompletableFuture.runAsync(() -> replaceTable(nodes.get(id)), questions))
            .toArray(CompletableFuture[]::new));
  }

  private void replaceTable(DataNodeMember node) {
    try {
      PipeTable table = ImageConverter.pipeTable(image.get());
      Status status = calls.operate(node, client -> client.replacePipeTable(table));
      if (status.getCode() != StatusCode.SUCCESS) {
        LOG.warn(
            "DataNode {} refused version {} of the pipe table: {}",
            node.id(),
            table.getVersion(),
            status.getMessage());
      }
    } catch (TException e) {
      failed(node, CallFailure.of(node, e).cause());
    }
  }

  private void failed(DataNodeMember node, String cause) {
    if (silent.add(node.id())) {
      LOG.info("DataNode {} at {} does not answer: {}", node.id(), node.internal(), cause);
    }
  }

  @Override
  public void close() {
    rounds.shutdownNow();
    questions.shutdown();
  }
}
