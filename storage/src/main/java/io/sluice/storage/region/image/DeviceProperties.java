package io.sluice.storage.region.image;

import io.sluice.storage.point.SeriesProperties;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Aliases, tags and attributes of a device's series. Immutable; devices without any share {@link
 * #NONE}.
 *
 * @param series by measurement, those alone that have some
 * @param aliases the measurement each stands for
 * @param heapBytes the estimated heap of both
 */
public record DeviceProperties(
    Map<String, SeriesProperties> series, Map<String, String> aliases, long heapBytes) {
  public static final DeviceProperties NONE = new DeviceProperties(Map.of(), Map.of(), 0);

  SeriesProperties of(String measurement) {
    return series.getOrDefault(measurement, SeriesProperties.NONE);
  }

  DeviceProperties with(String measurement, SeriesProperties properties) {
    Map<String, SeriesProperties> all = new HashMap<>(series);
    if (properties.isEmpty()) {
      all.remove(measurement);
    } else {
      all.put(measurement, properties);
    }
    long grownBytes = HeapSizes.ofProperties(properties) - HeapSizes.ofProperties(of(measurement));
    return of(all, heapBytes + grownBytes);
  }

  DeviceProperties without(Collection<String> measurements) {
    if (series.isEmpty()) {
      return this;
    }
    Map<String, SeriesProperties> rest = new HashMap<>(series);
    rest.keySet().removeAll(measurements);
    return of(rest, rest.values().stream().mapToLong(HeapSizes::ofProperties).sum());
  }

  private static DeviceProperties of(Map<String, SeriesProperties> series, long heapBytes) {
    if (series.isEmpty()) {
      return NONE;
    }
    Map<String, String> aliases = new HashMap<>();
    series.forEach(
        (measurement, properties) -> {
          if (properties.alias() != null) {
            aliases.put(properties.alias(), measurement);
          }
        });
    return new DeviceProperties(series, aliases, heapBytes);
  }
}
