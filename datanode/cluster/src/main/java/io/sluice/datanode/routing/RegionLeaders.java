package io.sluice.datanode.routing;

import java.util.Map;
import java.util.UUID;

/** What a node needs so that the leader of each region decides about collisions. Thread-safe. */
public interface RegionLeaders {
  /** Returns false if this is the only DataNode, or if another one is too old to take part. */
  boolean decideCollisions();

  /** Returns the ID of the DataNode that a call for the region tries first, or -1. */
  int presumedLeader(UUID region);

  /** Confirms that this node leads the region, and returns its Raft term. */
  long confirmedTerm(UUID region) throws ElsewhereException;

  /**
   * Tells the other DataNodes that this one begins to decide for some regions. Nodes that do not
   * answer are skipped.
   *
   * @param tenures by the UUID of the region
   * @return false if a node still has a write that was admitted in another tenure
   */
  boolean beginTenures(Map<String, Long> tenures);
}
