package io.sluice.confignode.core.command;

import io.sluice.common.feature.FeatureLevels;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Raises the cluster feature level to the highest level that every node supports.
 *
 * <p>A node that has not answered holds the level where it is. The exception is a cluster that ran
 * 0.2.0, which recorded no level: there such a node is presumed to support level 2, so that the
 * cluster keeps its features while the node is down.
 *
 * @param supported the highest level that each node supports, by id; lacks nodes that have not
 *     answered
 * @param nodeRan020 whether a node has shown that the cluster ran 0.2.0
 */
public record RaiseFeatureLevel(Map<Integer, Integer> supported, boolean nodeRan020)
    implements Command {
  public RaiseFeatureLevel {
    supported = Map.copyOf(supported);
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    // Until a new cluster has a DataNode, it accepts one of any version.
    if (image.featureLevel() >= FeatureLevels.SUPPORTED || image.nodes().dataNodes().isEmpty()) {
      return List.of();
    }
    int presumed =
        nodeRan020 || writtenBy020(image) ? FeatureLevels.OF_0_2_0 : FeatureLevels.OF_0_1_0;
    int level =
        Stream.concat(
                image.nodes().configNodes().keySet().stream(),
                image.nodes().dataNodes().keySet().stream())
            .mapToInt(node -> supported.getOrDefault(node, presumed))
            .reduce(FeatureLevels.SUPPORTED, Math::min);
    return level > image.featureLevel()
        ? List.of(new MetadataRecord.FeatureLevelSet(level))
        : List.of();
  }

  /** Returns whether the metadata holds anything that 0.1.0 cannot write. */
  private static boolean writtenBy020(ClusterImage image) {
    return !image.users().rights().isEmpty()
        || !image.users().roles().isEmpty()
        || !image.templates().templates().isEmpty()
        || !image.functions().isEmpty()
        || !image.continuousQueries().isEmpty()
        || image.pipes().sinks().values().stream()
            .anyMatch(sink -> sink.options().trustStore().isPresent())
        || image.databases().regions().values().stream().anyMatch(Region::sharedLog);
  }
}
