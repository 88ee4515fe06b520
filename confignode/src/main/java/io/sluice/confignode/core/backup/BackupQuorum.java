package io.sluice.confignode.core.backup;

import io.sluice.common.feature.Feature;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Region;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a backup can do without some nodes. Every acknowledged write is on a quorum of
 * its replicas, so one of the copies from any other quorum has it.
 */
public final class BackupQuorum {
  private BackupQuorum() {}

  /** Returns why the backup cannot, as a clause. */
  public static Optional<String> obstacle(ClusterImage image, Set<Integer> omitted) {
    if (omitted.isEmpty()) {
      return Optional.empty();
    }
    if (image.featureLevel() < Feature.QUORUM_BACKUPS.level()) {
      return Optional.of("a backup needs every node until all nodes are upgraded");
    }
    Set<Integer> dataNodes = new HashSet<>(image.nodes().dataNodes().keySet());
    dataNodes.removeAll(omitted);
    Set<Integer> configNodes = image.nodes().configNodes().keySet();
    if (2 * configNodes.stream().filter(omitted::contains).count() >= configNodes.size()) {
      return Optional.of("the ConfigNodes have no quorum");
    }
    return image.databases().regions().values().stream()
        .filter(region -> !region.sharedLog() && region.phase() != Region.Phase.DRAINING)
        .filter(region -> !region.majority(dataNodes))
        .map(region -> "region " + region.id() + " of " + region.database() + " has no quorum")
        .findFirst()
        .or(() -> Optional.of("no DataNode is left").filter(text -> dataNodes.isEmpty()));
  }

  /**
   * Returns whether a copied node leads each log that has an omitted replica. Otherwise the restore
   * may take a follower that has an entry without its file, so the edges must keep their points.
   *
   * @param leaders the nodes that lead, by the ID of the log
   */
  public static boolean hasLeaders(
      ClusterImage image, Set<Integer> omitted, Map<Integer, Integer> leaders) {
    return image.databases().logs().stream()
        .filter(log -> log.phase() != Region.Phase.DRAINING)
        .filter(log -> !Collections.disjoint(log.replicas(), omitted))
        .allMatch(log -> leaders.containsKey(log.id()) && !omitted.contains(leaders.get(log.id())));
  }
}
