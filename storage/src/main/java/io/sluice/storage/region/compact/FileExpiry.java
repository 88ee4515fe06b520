package io.sluice.storage.region.compact;

import io.sluice.storage.region.image.RegionImage;
import java.util.Optional;

/** Says which points are so old that their files may be removed. Thread-safe; must not block. */
@FunctionalInterface
public interface FileExpiry {
  /** No points expire. */
  FileExpiry NEVER = database -> Long.MIN_VALUE;

  /**
   * The first time stamp of a database that has not expired; Long.MIN_VALUE when points never
   * expire or when that is not known for sure now.
   */
  long firstTimeMs(String database);

  /** Like {@link #firstTimeMs(String)}, but considers only the devices that a region has. */
  default long firstTimeMs(String database, RegionImage region) {
    return byDevice(database)
        .flatMap(
            expiry -> region.schema().keySet().stream().map(expiry::firstTimeMs).min(Long::compare))
        .orElseGet(() -> firstTimeMs(database));
  }

  /** Returns empty if all devices have the same TTL, or if the TTLs are not known for sure now. */
  default Optional<DeviceExpiry> byDevice(String database) {
    return Optional.empty();
  }
}
