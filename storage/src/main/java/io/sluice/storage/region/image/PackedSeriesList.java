package io.sluice.storage.region.image;

import io.sluice.storage.region.QuarantinedSeries;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An immutable list of quarantined series that takes 12 bytes for each, because equal names and
 * states are shared. Changes stay in the heap until the manifest has them.
 */
final class PackedSeriesList extends AbstractList<QuarantinedSeries> {
  private final String[] devices;
  private final String[] measurements;
  private final OmittedSeries.State[] states;

  PackedSeriesList(List<QuarantinedSeries> series) {
    devices = new String[series.size()];
    measurements = new String[series.size()];
    states = new OmittedSeries.State[series.size()];
    Map<String, String> names = new HashMap<>();
    Map<OmittedSeries.State, OmittedSeries.State> shared = new HashMap<>();
    for (int i = 0; i < series.size(); i++) {
      QuarantinedSeries one = series.get(i);
      devices[i] = names.computeIfAbsent(one.key().device(), same -> same);
      measurements[i] = names.computeIfAbsent(one.key().measurement(), same -> same);
      states[i] = shared.computeIfAbsent(new OmittedSeries.State(one), same -> same);
    }
  }

  @Override
  public QuarantinedSeries get(int index) {
    return states[index].of(devices[index], measurements[index]);
  }

  @Override
  public int size() {
    return states.length;
  }
}
