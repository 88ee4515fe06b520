package io.sluice.datanode.authority;

import io.sluice.common.rpc.Catalog;
import java.util.List;

/**
 * The hosts at which edges reach a cluster. An authority without hosts only certifies the DataNodes
 * for their clients, and does not make the cluster a cloud (ADR 122).
 */
public final class EdgeHosts {
  private EdgeHosts() {}

  /** Returns the hosts, the preferred one first. */
  public static List<String> of(Catalog catalog) {
    return catalog.isSetJoins() && catalog.getJoins().isSetAuthority()
        ? catalog.getJoins().getAuthority().getHosts()
        : List.of();
  }

  /** Returns whether the cluster has an authority for edges. */
  public static boolean exist(Catalog catalog) {
    return !of(catalog).isEmpty();
  }
}
