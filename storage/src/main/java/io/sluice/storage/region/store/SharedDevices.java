package io.sluice.storage.region.store;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.SharedDevice;
import io.sluice.storage.region.image.DeviceSchema;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Finds devices that several clusters write. The region's image knows all clusters that ever wrote
 * a device; this class remembers which one did last since the process started, so that a cluster
 * that has stopped is not reported for ever. For the applying thread.
 */
final class SharedDevices {
  /**
   * Limit for one region. Of further devices, those that were written longest ago are reported with
   * each changeset.
   */
  static final int DEVICES_MAX = 10_000;

  /** The last cluster that wrote each device that several clusters write. */
  private final Map<String, UUID> latest = new LastUsed<>(DEVICES_MAX);

  /**
   * The first of these devices that another cluster wrote last, null for none. Then records {@code
   * cluster} as the last one for all of them.
   *
   * @param schema with or without the changes of this changeset
   */
  SharedDevice brought(
      UUID cluster, Collection<String> devices, PersistentMap<String, DeviceSchema> schema) {
    SharedDevice first = null;
    for (String device : devices) {
      UUID other = other(cluster, schema.get(device));
      if (other != null) {
        UUID before = Objects.requireNonNullElse(latest.put(device, cluster), other);
        if (first == null && !before.equals(cluster)) {
          first = new SharedDevice(device, before);
        }
      }
    }
    return first;
  }

  /** Any other cluster that has written the device; null for none. */
  private static UUID other(UUID cluster, DeviceSchema device) {
    if (device == null || device.origins().size() < 2) {
      return null;
    }
    return device.origins().stream()
        .filter(origin -> !origin.equals(cluster) && !origin.equals(DeviceSchema.HERE))
        .min(UUID::compareTo)
        .orElse(null);
  }
}
