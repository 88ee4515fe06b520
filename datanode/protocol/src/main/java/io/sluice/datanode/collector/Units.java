package io.sluice.datanode.collector;

import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.SeriesStore;
import io.sluice.datanode.collector.search.Found;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Sets the unit of each series as soon as its first value has created it. */
final class Units {
  private final SeriesStore store;
  private final Executor background;

  /** The units of the series that may not exist yet. */
  private Map<Variable, String> pending = Map.of();

  Units(SeriesStore store, Executor background) {
    this.store = store;
    this.background = background;
  }

  void found(Collection<Found> variables) {
    Map<Variable, String> units = new ConcurrentHashMap<>();
    for (Found one : variables) {
      int series = one.shape().isArray() ? Reading.ELEMENTS_MAX : 1;
      for (int i = 0; i < series && !one.unit().isEmpty(); i++) {
        units.put(one.shape().isArray() ? one.variable().element(i) : one.variable(), one.unit());
      }
    }
    pending = units;
    if (!units.isEmpty()) {
      background.execute(() -> store.setUnits(Map.copyOf(units)).forEach(units::remove));
    }
  }

  void stored(Batch batch) {
    Map<Variable, String> units = new HashMap<>();
    for (int i = 0; i < batch.samples().size() && !pending.isEmpty(); i++) {
      Batch.Sample sample = batch.samples().get(i);
      String unit = sample.type() == null ? null : pending.remove(sample.variable());
      if (unit != null) {
        units.put(sample.variable(), unit);
      }
    }
    if (!units.isEmpty()) {
      background.execute(() -> store.setUnits(units));
    }
  }
}
