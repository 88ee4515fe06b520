package io.sluice.storage.point;

import java.util.List;

/**
 * All properties that a sender has for one series. They replace what it has sent before.
 *
 * @param series defines the series for a receiver that lacks it; its own properties are not used
 * @param layers empty if the series has no properties any more
 */
public record PropertyUpdate(SeriesInfo series, List<PropertyLayer> layers) {
  public PropertyUpdate {
    series = series.with(SeriesProperties.NONE);
    layers = List.copyOf(layers);
  }
}
