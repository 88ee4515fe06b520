package io.sluice.datanode.internal.client;

import io.sluice.common.feature.Feature;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.routing.ElsewhereException;
import io.sluice.datanode.routing.LocalRegionCall;
import io.sluice.datanode.routing.RegionLeaders;
import io.sluice.datanode.routing.RegionRoutes;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The leaders of the regions, as this DataNode knows and reaches them. Thread-safe. */
public final class ClusterLeaders implements RegionLeaders {
  private final RegionRoutes.Local local;
  private final CatalogCache catalog;
  private final RegionRoutes routes;
  private final OtherDataNodes others;

  public ClusterLeaders(RegionRoutes.Local local, CatalogCache catalog, RegionRoutes routes) {
    this.local = local;
    this.catalog = catalog;
    this.routes = routes;
    this.others = new OtherDataNodes(local.nodeId(), catalog, routes);
  }

  @Override
  public boolean decideCollisions() {
    return catalog.catalog().getDataNodesSize() > 1
        && catalog.features().current().supports(Feature.CLAIMS_AT_LEADERS);
  }

  @Override
  public int presumedLeader(UUID region) {
    return routes.presumedLeader(region);
  }

  @Override
  public long confirmedTerm(UUID region) throws ElsewhereException {
    return new LocalRegionCall(region, local).confirmedTerm();
  }

  @Override
  public boolean beginTenures(Map<String, Long> tenures) {
    return !others
        .ask(
            "A new leader checks for colliding points",
            node -> node.beginTenures(tenures),
            (Boolean finished) -> List.of(finished))
        .contains(false);
  }
}
