package io.sluice.common.feature;

import io.sluice.common.rpc.FeatureLevelInfo;
import io.sluice.common.rpc.NodeFeatureLevel;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The features that a cluster may use at one point in time.
 *
 * @param level the cluster feature level
 * @param olderNodes the nodes that hold the level down; empty if the leading ConfigNode is too old
 *     to report them
 */
public record ClusterFeatures(int level, List<NodeFeatureLevel> olderNodes) {
  /** A cluster whose nodes all run this build. */
  public static final ClusterFeatures ALL = new ClusterFeatures(FeatureLevels.SUPPORTED, List.of());

  public ClusterFeatures {
    olderNodes = List.copyOf(olderNodes);
  }

  /** Returns whether every node of the cluster supports the feature. */
  public boolean supports(Feature feature) {
    return feature.level() <= level;
  }

  /**
   * Checks that every node of the cluster supports the feature.
   *
   * @throws StatusException with code 300 and the nodes to upgrade
   */
  public void require(Feature feature) throws StatusException {
    if (!supports(feature)) {
      throw new StatusException(StatusCode.UNSUPPORTED, rejection(feature));
    }
  }

  /** Returns the error message for a feature that the cluster does not support. */
  public String rejection(Feature feature) {
    String nodes = nodesBelow(feature.level());
    return "Cannot use "
        + feature.description()
        + " until every node runs version "
        + FeatureLevels.version(feature.level())
        + " or later: the cluster feature level is "
        + level
        + ", and level "
        + feature.level()
        + " is required. "
        + (nodes.isEmpty()
            ? "Upgrade the leading ConfigNode (see SHOW CONFIGNODES) and all other older nodes."
            : "Upgrade and start these nodes, or remove them: " + nodes + ".");
  }

  /** Lists the nodes that are not known to support a level; empty if there are none. */
  public String nodesBelow(int wanted) {
    return olderNodes.stream()
        .filter(node -> node.getLevel() < wanted)
        .map(ClusterFeatures::describe)
        .collect(Collectors.joining(", "));
  }

  private static String describe(NodeFeatureLevel node) {
    return node.getLevel() == FeatureLevels.UNKNOWN
        ? node.getName() + " (not reachable, version unknown)"
        : node.getName() + " (version " + FeatureLevels.version(node.getLevel()) + ")";
  }

  /** Converts these features to the form in which DataNodes receive them. */
  public FeatureLevelInfo toWire() {
    return new FeatureLevelInfo(level, olderNodes);
  }
}
