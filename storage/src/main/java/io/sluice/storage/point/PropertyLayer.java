package io.sluice.storage.point;

import io.sluice.common.sync.Route;

/**
 * Those properties of a series that came by one route.
 *
 * @param properties never has a deadband, which stays in the cluster where it was set
 */
public record PropertyLayer(Route route, SeriesProperties properties) {
  public PropertyLayer {
    if (!properties.deadband().isEmpty()) {
      throw new IllegalArgumentException("LOSS settings cannot be replicated");
    }
  }
}
