package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Finds the series that paths name by an alias. A region resolves aliases when it applies a change,
 * so the privilege for a path as written does not show that its series may be changed. Nothing is
 * cached. Thread-safe.
 */
public final class AliasResolver {
  /** Devices in one request to a region. */
  private static final int DEVICES_PER_REQUEST = 100;

  private final ClusterRegions regions;

  /** Creates a resolver that sees all series of {@code regions}, whatever the user may read. */
  public AliasResolver(ClusterRegions regions) {
    this.regions = regions;
  }

  /** Returns the real paths of the series that the patterns name by an alias, by alias path. */
  Map<String, PathPattern> resolve(List<PathPattern> patterns) throws StatusException {
    Map<String, PathPattern> targets = new TreeMap<>();
    List<PathPattern> wildcards = patterns.stream().filter(PathPattern::hasWildcard).toList();
    if (!wildcards.isEmpty()) {
      regions.refresh(); // Unlike a read, the check must fail rather than miss a new database.
      for (SelectedSeries.Found found : SelectedSeries.matching(regions, wildcards)) {
        SeriesInfo series = found.series();
        wildcards.forEach(pattern -> putIfAlias(targets, series.pathFor(pattern), series));
      }
    }
    Set<String> paths = new HashSet<>();
    Set<String> devices = new LinkedHashSet<>();
    for (PathPattern pattern : patterns) {
      List<String> nodes = pattern.nodes();
      if (!pattern.hasWildcard() && nodes.size() > 2) {
        paths.add(pattern.toString());
        devices.add(String.join(".", nodes.subList(0, nodes.size() - 1)));
      }
    }
    for (SeriesInfo series : seriesOf(devices)) {
      String alias = series.properties().alias();
      if (alias != null && paths.contains(series.device() + "." + alias)) {
        putIfAlias(targets, series.device() + "." + alias, series);
      }
    }
    return targets;
  }

  private static void putIfAlias(Map<String, PathPattern> targets, String path, SeriesInfo series) {
    if (!path.equals(series.key().path())) {
      targets.put(path, PathPattern.parse(series.key().path()));
    }
  }

  /** Asks only the regions of these devices, so that a write depends on no other region. */
  private List<SeriesInfo> seriesOf(Set<String> devices) throws StatusException {
    Map<UUID, RegionAccess> regionsById = new HashMap<>();
    Map<UUID, List<PathPattern>> patternsByRegion = new LinkedHashMap<>();
    for (String device : devices) {
      try {
        RegionAccess region = regions.regionOf(device);
        regionsById.put(region.id(), region);
        patternsByRegion
            .computeIfAbsent(region.id(), id -> new ArrayList<>())
            .add(PathPattern.parse(device + ".*"));
      } catch (StatusException e) {
        if (e.code() != StatusCode.DATABASE_NOT_EXIST) {
          throw e;
        }
      }
    }
    List<SeriesInfo> series = new ArrayList<>();
    for (Map.Entry<UUID, List<PathPattern>> region : patternsByRegion.entrySet()) {
      List<PathPattern> all = region.getValue();
      for (int from = 0; from < all.size(); from += DEVICES_PER_REQUEST) {
        List<PathPattern> some =
            all.subList(from, Math.min(all.size(), from + DEVICES_PER_REQUEST));
        series.addAll(regionsById.get(region.getKey()).ask(new SeriesRequest(some)));
      }
    }
    return series;
  }
}
