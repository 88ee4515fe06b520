package io.sluice.storage.region.image;

import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The series of one device. Immutable; a device without series does not exist.
 *
 * @param specs by measurement
 * @param origins the clusters that have written rows or series of it, {@link #HERE} for this one. A
 *     deletion by a pipe removes a series only if no other cluster has written the device
 */
public record DeviceSchema(
    String device,
    boolean aligned,
    SpecTable specs,
    Set<UUID> origins,
    DeviceProperties properties,
    SamplingTable sampling) {
  public static final UUID HERE = new UUID(0, 1);

  /** The series' spec, null for none; an alias names none. */
  public SeriesSpec spec(String measurement) {
    return specs.get(measurement);
  }

  public SeriesInfo info(SeriesSpec spec) {
    String name = spec.measurement();
    return new SeriesInfo(device, aligned, spec, properties.of(name), sampling.of(name).visible());
  }

  /** The measurement that a name stands for: the one of that alias, or else the name itself. */
  public String measurement(String name) {
    return properties.aliases().getOrDefault(name, name);
  }

  /** Returns the estimated heap of this device and its series. */
  long heapBytes() {
    return HeapSizes.ofDevice(device) + specs.heapBytes() + properties.heapBytes();
  }

  static DeviceSchema of(String device, boolean aligned, List<SeriesSpec> added) {
    return new DeviceSchema(
            device, aligned, SpecTable.EMPTY, Set.of(), DeviceProperties.NONE, SamplingTable.EMPTY)
        .with(added);
  }

  DeviceSchema with(List<SeriesSpec> added) {
    return new DeviceSchema(device, aligned, specs.with(added), origins, properties, sampling);
  }

  DeviceSchema without(Collection<String> measurements) {
    SpecTable rest = specs.without(measurements);
    return new DeviceSchema(
        device, aligned, rest, origins, properties.without(measurements), sampling);
  }

  DeviceSchema writtenFrom(UUID origin) {
    Set<UUID> all = new HashSet<>(origins);
    all.add(origin);
    return new DeviceSchema(device, aligned, specs, Set.copyOf(all), properties, sampling);
  }

  DeviceSchema with(String measurement, SeriesProperties now) {
    return new DeviceSchema(
        device, aligned, specs, origins, properties.with(measurement, now), sampling);
  }

  DeviceSchema with(SamplingTable now) {
    return new DeviceSchema(device, aligned, specs, origins, properties, now);
  }

  /** Whether no other cluster has written the device. */
  public boolean onlyFrom(UUID origin) {
    return origins.equals(Set.of(origin));
  }
}
