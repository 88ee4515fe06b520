package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.storage.point.SeriesProperties;
import java.util.Collection;

/**
 * Aliases, tags and attributes of a device's series. Immutable; devices without any share {@link
 * #NONE}.
 *
 * @param series by measurement, those alone that have some
 * @param aliases the measurement each stands for
 * @param heapBytes the estimated heap of both
 */
public record DeviceProperties(
    PersistentMap<String, SeriesProperties> series,
    PersistentMap<String, String> aliases,
    long heapBytes) {
  public static final DeviceProperties NONE =
      new DeviceProperties(PersistentMap.empty(), PersistentMap.empty(), 0);

  SeriesProperties of(String measurement) {
    return series.getOrDefault(measurement, SeriesProperties.NONE);
  }

  DeviceProperties with(String measurement, SeriesProperties properties) {
    SeriesProperties old = of(measurement);
    PersistentMap<String, SeriesProperties> all =
        properties.isEmpty() ? series.without(measurement) : series.with(measurement, properties);
    if (all.isEmpty()) {
      return NONE;
    }
    PersistentMap<String, String> names =
        old.alias() == null ? aliases : aliases.without(old.alias());
    if (properties.alias() != null) {
      names = names.with(properties.alias(), measurement);
    }
    long grownBytes = HeapSizes.ofProperties(properties) - HeapSizes.ofProperties(old);
    return new DeviceProperties(all, names, heapBytes + grownBytes);
  }

  DeviceProperties without(Collection<String> measurements) {
    DeviceProperties rest = this;
    for (String measurement : measurements) {
      rest = rest.with(measurement, SeriesProperties.NONE);
    }
    return rest;
  }
}
