package io.sluice.storage.region.compact;

import java.util.Optional;

/** Says which points are so old that they may be removed. Thread-safe; must not block. */
@FunctionalInterface
public interface FileExpiry {
  /** No points expire. */
  FileExpiry NEVER = database -> Optional.empty();

  /** Returns nothing if the TTLs or the time are not known for sure now. */
  Optional<DeviceExpiry> of(String database);
}
