package io.sluice.confignode.controller;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.net.InternalClients;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.HeartbeatResp;
import io.sluice.common.rpc.IdentityResp;
import io.sluice.common.rpc.NodeFeatureLevel;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.RaiseFeatureLevel;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.raft.Decider;
import io.sluice.confignode.thrift.ImageConverter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which feature level each node supports, raises the cluster feature level, and refuses
 * nodes that are too old for it. Lives for one term of the leading ConfigNode. Thread-safe.
 */
public final class FeatureLevelTracker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FeatureLevelTracker.class);

  /** The highest level that one process supports. */
  private record Report(int level, long processId) {}

  private final Supplier<ClusterImage> image;
  private final Function<Command, CompletableFuture<Decider.Decided>> decide;
  private final Reconciler tasks;
  private final InternalClients<ConfigNodeService.Client> configNodes;

  private final Map<Integer, Report> reports = new ConcurrentHashMap<>();
  private volatile boolean nodeRan020;

  FeatureLevelTracker(
      Supplier<ClusterImage> image,
      int self,
      Function<Command, CompletableFuture<Decider.Decided>> decide,
      Reconciler tasks,
      NodeTls tls,
      int timeoutMs) {
    this.image = image;
    this.decide = decide;
    this.tasks = tasks;
    this.configNodes =
        new InternalClients<>(new ConfigNodeService.Client.Factory(), tls, timeoutMs, timeoutMs);
    reports.put(self, new Report(FeatureLevels.SUPPORTED, 0));
  }

  /** Returns the recorded level and the nodes that keep it from rising. */
  public ClusterFeatures current() {
    ClusterImage now = image.get();
    List<NodeFeatureLevel> nodes = new ArrayList<>();
    if (now.featureLevel() < FeatureLevels.SUPPORTED) {
      now.nodes()
          .configNodes()
          .forEach(
              (id, node) ->
                  nodes.add(
                      new NodeFeatureLevel(
                          "ConfigNode " + id + " at " + node.internal(), levelOf(id))));
      now.nodes()
          .dataNodes()
          .forEach(
              (id, node) ->
                  nodes.add(
                      new NodeFeatureLevel(
                          "DataNode " + id + " at " + node.internal(), levelOf(id))));
      nodes.removeIf(node -> node.getLevel() >= FeatureLevels.SUPPORTED);
    }
    return new ClusterFeatures(now.featureLevel(), nodes);
  }

  /**
   * Checks a node that is about to register. Versions 0.1.0 and 0.2.0 send the same request, so a
   * process of 0.1.0 is recognized only after it has answered a heartbeat or a probe.
   *
   * @param level the level in the request, or {@link FeatureLevels#UNKNOWN}
   * @throws StatusException if the node is too old for the cluster
   */
  public void checkRegistration(int node, long processId, int level) throws StatusException {
    Report report = reports.get(node);
    int known = report != null && report.processId() == processId ? report.level() : level;
    int atMost = known == FeatureLevels.UNKNOWN ? FeatureLevels.OF_0_2_0 : known;
    int required = image.get().featureLevel();
    if (atMost < required) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "This node is too old for the cluster: it runs version "
              + FeatureLevels.version(atMost)
              + (known == FeatureLevels.UNKNOWN ? " or older" : "")
              + ", and the cluster feature level is "
              + required
              + ". Install version "
              + FeatureLevels.version(required)
              + " or later and start the node again.");
    }
  }

  /**
   * Notes that a node has registered, possibly with another version than before.
   *
   * @param level the level in the request, or {@link FeatureLevels#UNKNOWN}
   */
  void registered(int node, long processId, int level) {
    if (level != FeatureLevels.UNKNOWN) {
      note(node, new Report(level, processId));
    } else if (isTooOld(node) || levelOf(node) > FeatureLevels.OF_0_2_0) {
      // The node was upgraded to 0.2.0 or rolled back; its next answer tells the level.
      reports.remove(node);
    }
  }

  /** Notes the answer of a DataNode to a heartbeat. */
  void answered(int node, HeartbeatResp answer) {
    note(node, new Report(FeatureLevels.supportedBy(answer), answer.getProcessId()));
    if (answer.getClusterFeatureLevel() >= FeatureLevels.OF_0_2_0) {
      nodeRan020 = true;
    }
  }

  private void note(int node, Report report) {
    reports.put(node, report);
    if (report.level() == FeatureLevels.OF_0_2_0) {
      nodeRan020 = true;
    }
  }

  /** Returns whether the node is known to support the cluster feature level. */
  boolean isCompatible(int node) {
    return levelOf(node) >= image.get().featureLevel();
  }

  /** Returns whether the node is known not to support the cluster feature level. */
  boolean isTooOld(int node) {
    int level = levelOf(node);
    return level != FeatureLevels.UNKNOWN && level < image.get().featureLevel();
  }

  private int levelOf(int node) {
    Report report = reports.get(node);
    return report == null ? FeatureLevels.UNKNOWN : report.level();
  }

  /** Asks the ConfigNodes that may be older. Completes when each has answered or failed to. */
  CompletableFuture<Void> probeConfigNodes() {
    return CompletableFuture.allOf(
        image.get().nodes().configNodes().values().stream()
            .filter(node -> levelOf(node.id()) < FeatureLevels.SUPPORTED)
            .map(
                node ->
                    tasks.attempt(
                        "The check of the version of ConfigNode " + node.id(), () -> probe(node)))
            .toArray(CompletableFuture<?>[]::new));
  }

  private Reconciler.Outcome probe(ConfigNodeMember node) {
    try {
      IdentityResp answer =
          configNodes.call(ImageConverter.endpoint(node.internal()), client -> client.identify());
      if (answer.getNodeId() == node.id()) {
        note(node.id(), new Report(FeatureLevels.supportedBy(answer), answer.getProcessId()));
      }
    } catch (TException e) {
      LOG.debug("ConfigNode {} did not report its feature level", node.id(), e);
    }
    return Reconciler.Outcome.DONE;
  }

  /**
   * Raises the level as far as the reports allow. The result never completes exceptionally: the
   * next call tries again.
   */
  CompletableFuture<Void> raise() {
    Map<Integer, Integer> supported = new HashMap<>();
    reports.forEach((node, report) -> supported.put(node, report.level()));
    RaiseFeatureLevel command = new RaiseFeatureLevel(supported, nodeRan020);
    if (command.decide(image.get(), 0).isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return decide
        .apply(command)
        .handle(
            (decided, failure) -> {
              if (failure != null) {
                LOG.debug("Could not raise the cluster feature level", failure);
              } else if (!decided.records().isEmpty()) {
                int level = decided.image().featureLevel();
                LOG.info(
                    "The cluster feature level is now {}: nodes older than {} are refused",
                    level,
                    FeatureLevels.version(level));
              }
              return null;
            });
  }

  @Override
  public void close() {
    configNodes.close();
  }
}
