package io.sluice.storage.point;

import io.sluice.common.sync.Route;
import io.sluice.common.time.Sampling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The sampling of some series of one device.
 *
 * @param route the clusters through which the sampling has come, first the one that has set it
 */
public record SamplingUpdate(
    String device, List<String> measurements, Sampling sampling, Route route) {
  public SamplingUpdate {
    measurements = List.copyOf(measurements);
  }

  /** Returns an update that this cluster makes. */
  public static SamplingUpdate of(SeriesKey series, Sampling sampling) {
    return new SamplingUpdate(series.device(), List.of(series.measurement()), sampling, Route.HERE);
  }

  /** Combines the updates that differ only in their measurements. */
  public static List<SamplingUpdate> combined(List<SamplingUpdate> updates) {
    Map<SamplingUpdate, List<String>> groups = new LinkedHashMap<>();
    for (SamplingUpdate update : updates) {
      groups
          .computeIfAbsent(update.withMeasurements(List.of()), first -> new ArrayList<>())
          .addAll(update.measurements);
    }
    return groups.entrySet().stream()
        .map(group -> group.getKey().withMeasurements(group.getValue()))
        .toList();
  }

  private SamplingUpdate withMeasurements(List<String> others) {
    return new SamplingUpdate(device, others, sampling, route);
  }
}
