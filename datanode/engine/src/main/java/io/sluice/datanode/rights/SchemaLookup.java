package io.sluice.datanode.rights;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.template.Templates;
import io.sluice.storage.point.SeriesInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Answers the questions about the schema on which a privilege check depends. It sees all series,
 * whatever the user may read. Nothing is cached. Thread-safe.
 */
public final class SchemaLookup {
  /** Devices in one request to a region. */
  private static final int DEVICES_PER_REQUEST = 100;

  private final ClusterRegions regions;
  private final Templates templates;

  public SchemaLookup(ClusterRegions regions) {
    this.regions = regions;
    this.templates = new Templates(regions);
  }

  /** Returns the existing database that contains everything that the pattern matches. */
  Optional<String> databaseOf(PathPattern pattern) {
    return knownDatabaseOf(pattern)
        .or(
            () -> {
              regions.refreshIfReachable();
              return knownDatabaseOf(pattern);
            });
  }

  private Optional<String> knownDatabaseOf(PathPattern pattern) {
    String fixed = String.join(".", pattern.fixedNodes()) + ".";
    return regions.databasesOf(List.of(pattern)).stream()
        .filter(database -> fixed.startsWith(database + "."))
        .findFirst();
  }

  boolean hasTemplate(PathPattern series) {
    return templates.now().of(series.toString()).isPresent();
  }

  /** Returns the first path that is neither a series nor an alias. A wildcard counts as such. */
  Optional<PathPattern> firstMissing(List<PathPattern> paths) throws StatusException {
    for (PathPattern path : paths) {
      if (path.hasWildcard() || path.nodes().size() <= 2) {
        return Optional.of(path);
      }
    }
    Map<String, Set<String>> missing = byDevice(paths);
    for (SeriesInfo series : seriesOf(missing.keySet())) {
      missing.get(series.device()).remove(series.spec().measurement());
      missing.get(series.device()).remove(series.properties().alias());
    }
    return paths.stream()
        .filter(path -> missing.get(deviceOf(path)).contains(path.lastNode()))
        .findFirst();
  }

  private static Map<String, Set<String>> byDevice(List<PathPattern> series) {
    Map<String, Set<String>> measurements = new LinkedHashMap<>();
    for (PathPattern path : series) {
      measurements.computeIfAbsent(deviceOf(path), device -> new HashSet<>()).add(path.lastNode());
    }
    return measurements;
  }

  private static String deviceOf(PathPattern series) {
    return String.join(".", series.nodes().subList(0, series.nodes().size() - 1));
  }

  /**
   * Returns the real paths of the series that the patterns name by an alias, by alias path. A
   * region resolves aliases when it applies a change, so the privilege for a path as written does
   * not show that its series may be changed.
   */
  Map<String, PathPattern> resolveAliases(List<PathPattern> patterns) throws StatusException {
    Map<String, PathPattern> targets = new TreeMap<>();
    List<PathPattern> wildcards = patterns.stream().filter(PathPattern::hasWildcard).toList();
    if (!wildcards.isEmpty()) {
      regions.refresh(); // Unlike a read, the check must fail rather than miss a new database.
      for (SelectedSeries.Found found : SelectedSeries.matching(regions, wildcards)) {
        SeriesInfo series = found.series();
        wildcards.forEach(pattern -> putIfAlias(targets, series.pathFor(pattern), series));
      }
    }
    Map<String, Set<String>> named =
        byDevice(
            patterns.stream()
                .filter(path -> !path.hasWildcard() && path.nodes().size() > 2)
                .toList());
    for (SeriesInfo series : seriesOf(named.keySet())) {
      String alias = series.properties().alias();
      if (alias != null && named.get(series.device()).contains(alias)) {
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
