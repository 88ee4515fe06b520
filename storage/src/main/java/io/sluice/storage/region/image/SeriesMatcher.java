package io.sluice.storage.region.image;

import io.sluice.common.path.PathPattern;
import io.sluice.storage.point.SeriesSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Matches the series of many devices against some patterns. A measurement without a wildcard is
 * looked up, and the path of a device is parsed only if its beginning and its end do not decide.
 * Not thread-safe.
 */
final class SeriesMatcher {
  private static final String ANY_NODES = "**";

  private final List<Wanted> patterns;

  /**
   * The nodes of the current device and a place for a measurement, or null until they are needed.
   */
  private List<String> path;

  /**
   * A pattern with what is known about the paths of its devices.
   *
   * @param measurement null if the last node has a wildcard
   * @param prefixDecides whether every device with the prefix matches
   */
  private record Wanted(
      PathPattern pattern,
      String measurement,
      String prefix,
      String suffix,
      boolean prefixDecides) {
    static Wanted of(PathPattern pattern) {
      List<String> nodes = pattern.nodes();
      int last = nodes.size() - 1;
      int fixed = Math.min(pattern.fixedNodes().size(), last);
      String prefix =
          String.join(".", nodes.subList(0, fixed)) + (fixed > 0 && fixed < last ? "." : "");
      boolean fixedEnd =
          last > 0 && !pattern.isWildcard(last - 1) && !nodes.get(last).equals(ANY_NODES);
      return new Wanted(
          pattern,
          pattern.isWildcard(last) ? null : nodes.get(last),
          prefix,
          fixedEnd ? nodes.get(last - 1) : "",
          fixed == last - 1 && nodes.get(fixed).equals(ANY_NODES));
    }
  }

  SeriesMatcher(List<PathPattern> patterns) {
    this.patterns = patterns.stream().map(Wanted::of).toList();
  }

  /** Returns the series that match by their path or alias, in the order of their measurements. */
  Collection<SeriesSpec> matchesIn(String name, DeviceSchema device) {
    path = null;
    Map<String, SeriesSpec> found = new TreeMap<>();
    for (Wanted wanted : patterns) {
      if (!name.endsWith(wanted.suffix()) || !name.startsWith(wanted.prefix())) {
        continue;
      }
      String measurement = wanted.measurement();
      if (measurement == null) {
        addMatches(wanted.pattern(), name, device, found);
      } else if (wanted.prefixDecides() || wanted.pattern().matches(pathOf(name, measurement))) {
        add(device.specs().get(measurement), found);
        add(device.specs().get(device.properties().aliases().get(measurement)), found);
      }
    }
    return found.values();
  }

  private void addMatches(
      PathPattern pattern, String name, DeviceSchema device, Map<String, SeriesSpec> found) {
    List<String> nodes = pathOf(name, "");
    if (pattern.couldMatchBelow(nodes.subList(0, nodes.size() - 1))) {
      for (SeriesSpec spec : device.specs().values()) {
        if (pattern.matches(pathOf(name, spec.measurement()))) {
          add(spec, found);
        }
      }
    }
  }

  private List<String> pathOf(String device, String measurement) {
    if (path == null) {
      path = PathPattern.split(device);
      path.add(measurement);
    } else {
      path.set(path.size() - 1, measurement);
    }
    return path;
  }

  private static void add(SeriesSpec spec, Map<String, SeriesSpec> found) {
    if (spec != null) {
      found.put(spec.measurement(), spec);
    }
  }
}
