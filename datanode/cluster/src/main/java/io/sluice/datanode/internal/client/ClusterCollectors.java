package io.sluice.datanode.internal.client;

import io.sluice.common.rpc.CollectorInfo;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.routing.RegionRoutes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** The collectors of all DataNodes that answer, by name. Thread-safe. */
public final class ClusterCollectors implements Supplier<List<CollectorInfo>> {
  private final Supplier<List<CollectorInfo>> here;
  private final OtherDataNodes others;

  public ClusterCollectors(
      int selfId, CatalogCache catalog, RegionRoutes routes, Supplier<List<CollectorInfo>> here) {
    this.here = here;
    this.others = new OtherDataNodes(selfId, catalog, routes);
  }

  @Override
  public List<CollectorInfo> get() {
    List<CollectorInfo> all = new ArrayList<>(here.get());
    all.addAll(others.ask("SHOW COLLECTORS", DataNodeService.Client::collectors, rows -> rows));
    all.sort(
        Comparator.comparing(CollectorInfo::getName).thenComparingInt(CollectorInfo::getNodeId));
    return all;
  }
}
