package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
    var matcher = new SeriesMatcher(patterns);
    List<SeriesInfo> found = new ArrayList<>();
    forEachPossible(
        schema,
        patterns,
        (name, device) ->
            matcher.matchesIn(name, device).forEach(spec -> found.add(device.info(spec))));
    return found;
  }

  /** The same with a reservation for each device. */
  static List<SeriesInfo> matching(
      PersistentMap<String, DeviceSchema> schema, List<PathPattern> patterns, ListingMeter meter)
      throws StatusException {
    List<Map.Entry<String, DeviceSchema>> devices = new ArrayList<>();
    forEachPossible(schema, patterns, (name, device) -> devices.add(Map.entry(name, device)));
    var matcher = new SeriesMatcher(patterns);
    List<SeriesInfo> found = new ArrayList<>();
    for (Map.Entry<String, DeviceSchema> device : devices) {
      Collection<SeriesSpec> specs = matcher.matchesIn(device.getKey(), device.getValue());
      meter.reserve(device.getKey(), specs.size());
      for (SeriesSpec spec : specs) {
        found.add(device.getValue().info(spec));
      }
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
}
