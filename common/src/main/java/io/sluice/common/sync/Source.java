package io.sluice.common.sync;

import java.util.UUID;

/** Where changesets come from: one region of one sending cluster. */
public record Source(UUID clusterId, UUID regionId) implements Comparable<Source> {
  private static final UUID NO_REGION = new UUID(0, 0);

  /**
   * Stands for LOAD in this cluster. Its cluster ID is the one by which a region's schema names its
   * own cluster.
   */
  public static final Source LOAD = new Source(new UUID(0, 1), new UUID(0, 1));

  /** Returns the source of all points that FETCH PIPE copies from a cluster. */
  public static Source ofFetch(UUID clusterId) {
    return new Source(clusterId, NO_REGION);
  }

  /** Returns whether this stands for FETCH PIPE rather than for a region that sends. */
  public boolean isFetch() {
    return regionId.equals(NO_REGION);
  }

  @Override
  public int compareTo(Source other) {
    int byCluster = clusterId.compareTo(other.clusterId);
    return byCluster != 0 ? byCluster : regionId.compareTo(other.regionId);
  }
}
