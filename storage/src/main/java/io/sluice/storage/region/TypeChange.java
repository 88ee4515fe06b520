package io.sluice.storage.region;

import io.sluice.common.sync.Route;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;

/**
 * A change of the data type of a series.
 *
 * @param spec the measurement, its new type, and an encoding that supports that type
 * @param route the clusters that the change has passed; {@link Route#HERE} for a client's
 */
public record TypeChange(String device, SeriesSpec spec, Route route) {
  public SeriesKey series() {
    return new SeriesKey(device, spec.measurement());
  }
}
