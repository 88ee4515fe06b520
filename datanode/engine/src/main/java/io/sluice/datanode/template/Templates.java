package io.sluice.datanode.template;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.ClusterRegions;

/** The templates in this node's copy of the catalog. Thread-safe. */
public final class Templates {
  private final ClusterRegions regions;
  private volatile Version last;

  private record Version(Catalog catalog, TemplateIndex index) {}

  public Templates(ClusterRegions regions) {
    this.regions = regions;
  }

  public TemplateIndex now() {
    Catalog catalog = regions.catalog();
    Version known = last;
    if (known == null || known.catalog() != catalog) {
      known = new Version(catalog, new TemplateIndex(catalog));
      last = known;
    }
    return known.index();
  }

  /** The templates after a refresh of the catalog. */
  TemplateIndex latest() throws StatusException {
    regions.refresh();
    return now();
  }
}
