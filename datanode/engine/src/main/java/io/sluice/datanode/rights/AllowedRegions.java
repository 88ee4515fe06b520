package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Permission;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.ForwardingRegion;
import io.sluice.datanode.routing.ForwardingRegions;
import io.sluice.datanode.routing.RegionAccess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The cluster as seen by a user with a privilege for some paths only: series on other paths are
 * invisible, and databases that cannot hold any visible series too. Thread-safe.
 */
public record AllowedRegions(ClusterRegions regions, Rights rights, Permission privilege)
    implements ForwardingRegions {
  @Override
  public Catalog catalog() {
    Catalog all = regions.catalog();
    List<DatabaseInfo> databases =
        all.getDatabases().stream().filter(one -> reach(one.getName())).toList();
    return new Catalog(
            all.getVersion(),
            all.getClusterId(),
            all.getClusterName(),
            all.getSeriesSlotNum(),
            all.getDataNodes(),
            all.getConfigNodes(),
            databases,
            all.getRegions())
        .setTimestampPrecision(all.getTimestampPrecision())
        .setTtlRules(visible(all.getTtlRules()))
        .setReceivedTtlRules(visible(all.getReceivedTtlRules()));
  }

  private Map<String, Long> visible(Map<String, Long> ttlRules) {
    Map<String, Long> rules = new HashMap<>(ttlRules == null ? Map.of() : ttlRules);
    rules.keySet().removeIf(path -> !reach(path));
    return rules;
  }

  private boolean reach(String database) {
    return rights.reachBelow(privilege, PathPattern.parse(database));
  }

  @Override
  public List<String> databasesOf(List<PathPattern> patterns) {
    return regions.databasesOf(patterns).stream().filter(this::reach).toList();
  }

  @Override
  public RegionAccess read(RegionAccess region) {
    return new Region(region, this);
  }

  private record Region(RegionAccess region, AllowedRegions of) implements ForwardingRegion {
    @Override
    public <T> T ask(RegionRequest<T> request) throws StatusException {
      return request.of(
          region.ask(request),
          series -> of.rights.cover(of.privilege, PathPattern.parse(series.key().path())));
    }
  }
}
