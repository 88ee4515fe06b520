package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds series by patterns. It visits only devices whose names begin with the fixed part of a
 * pattern, so that a client that asks for one device after another does not cause quadratic work.
 */
final class SeriesSearch {
  private SeriesSearch() {}

  /** Names of devices, from the first one on and before the second. */
  private record Names(String from, String to) {
    private static final Names ALL = new Names("", "\uffff");

    /** The device of that name, and those below it. */
    static Stream<Names> below(String name) {
      if (name.isEmpty()) {
        return Stream.of(ALL);
      }
      return Stream.of(
          new Names(name, name + '\0'), new Names(name + '.', name + (char) ('.' + 1)));
    }
  }

  /** Series whose path matches any pattern, ordered by key. */
  static List<SeriesInfo> matching(
      PersistentMap<String, DeviceSchema> schema, List<PathPattern> patterns) {
    List<SeriesInfo> found = new ArrayList<>();
    forEachPossible(
        schema,
        patterns,
        (name, device) ->
            matchesIn(name, device, patterns).forEach(spec -> found.add(device.info(spec))));
    return found;
  }

  /** The same with a reservation for each device. */
  static List<SeriesInfo> matching(
      PersistentMap<String, DeviceSchema> schema, List<PathPattern> patterns, ListingMeter meter)
      throws StatusException {
    List<Map.Entry<String, DeviceSchema>> devices = new ArrayList<>();
    forEachPossible(schema, patterns, (name, device) -> devices.add(Map.entry(name, device)));
    List<SeriesInfo> found = new ArrayList<>();
    for (Map.Entry<String, DeviceSchema> device : devices) {
      List<SeriesSpec> specs = matchesIn(device.getKey(), device.getValue(), patterns);
      meter.reserve(device.getKey(), specs.size());
      specs.forEach(spec -> found.add(device.getValue().info(spec)));
    }
    return found;
  }

  /** Visits, once and in order, each device that may have a series that matches. */
  static void forEachPossible(
      PersistentMap<String, DeviceSchema> schema,
      List<PathPattern> patterns,
      BiConsumer<String, DeviceSchema> visitor) {
    List<Names> ranges =
        patterns.stream()
            .map(SeriesSearch::fixedDevice)
            .distinct()
            .flatMap(Names::below)
            .sorted(Comparator.comparing(Names::from))
            .toList();
    String visited = "";
    for (Names range : ranges) {
      // If two ranges overlap, the later one lies within the other.
      if (range.from().compareTo(visited) >= 0) {
        schema.forEachIn(range.from(), range.to(), visitor);
        visited = range.to();
      }
    }
  }

  /** The last node of a path is a measurement. */
  private static String fixedDevice(PathPattern pattern) {
    List<String> fixed = pattern.fixedNodes();
    int nodes = Math.min(fixed.size(), pattern.nodes().size() - 1);
    return String.join(".", fixed.subList(0, nodes));
  }

  /** Measurements whose aliases the patterns name. */
  private static Set<String> named(
      DeviceSchema device, List<String> path, List<PathPattern> patterns) {
    Map<String, String> aliases = device.properties().aliases();
    if (aliases.isEmpty()) {
      return Set.of();
    }
    Set<String> named = new HashSet<>();
    for (PathPattern pattern : patterns) {
      String measurement = aliases.get(pattern.lastNode());
      path.set(path.size() - 1, pattern.lastNode());
      if (measurement != null && pattern.matches(path)) {
        named.add(measurement);
      }
    }
    return named;
  }

  private static List<SeriesSpec> matchesIn(
      String name, DeviceSchema device, List<PathPattern> patterns) {
    List<String> nodes = PathPattern.split(name);
    List<PathPattern> possible =
        patterns.stream().filter(pattern -> pattern.couldMatchBelow(nodes)).toList();
    if (possible.isEmpty()) {
      return List.of();
    }
    List<String> path = new ArrayList<>(nodes);
    path.add("");
    Set<String> named = named(device, path, possible);
    List<SeriesSpec> found = new ArrayList<>();
    for (SeriesSpec spec : device.specs().values()) {
      path.set(nodes.size(), spec.measurement());
      if (possible.stream().anyMatch(pattern -> pattern.matches(path))
          || named.contains(spec.measurement())) {
        found.add(spec);
      }
    }
    found.sort(Comparator.comparing(SeriesSpec::measurement));
    return found;
  }
}
