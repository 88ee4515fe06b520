package io.sluice.datanode.catalog;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.FeatureLevelInfo;
import io.sluice.common.rpc.HeartbeatReq;
import java.util.List;

/** This node's copy of the cluster feature level, which never falls. Thread-safe. */
public final class FeatureLevelCache {
  private volatile ClusterFeatures current;

  /** Starts with the catalog that the node received when it registered. */
  FeatureLevelCache(Catalog registration) {
    FeatureLevelInfo info = registration.getFeatures();
    if (info != null) {
      current = new ClusterFeatures(info.getLevel(), info.getOlderNodes());
    } else {
      // The ConfigNode is too old to report a level. Only 0.2.0 sends a list of templates.
      int level = registration.isSetTemplates() ? FeatureLevels.OF_0_2_0 : FeatureLevels.OF_0_1_0;
      current = new ClusterFeatures(level, List.of());
    }
  }

  public ClusterFeatures current() {
    return current;
  }

  /** Applies a heartbeat of the leading ConfigNode, which may be too old to report a level. */
  public synchronized void update(HeartbeatReq heartbeat) {
    FeatureLevelInfo info = heartbeat.getFeatures();
    current =
        info == null
            ? new ClusterFeatures(current.level(), List.of())
            : new ClusterFeatures(Math.max(current.level(), info.getLevel()), info.getOlderNodes());
  }
}
