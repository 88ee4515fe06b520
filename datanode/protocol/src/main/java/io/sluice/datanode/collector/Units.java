package io.sluice.datanode.collector;

import io.sluice.datanode.collector.core.Batch;
import io.sluice.datanode.collector.core.Variable;
import io.sluice.datanode.collector.port.SeriesStore;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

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

  void found(Collection<VariableSearch.Found> variables) {
    Map<Variable, String> units =
        variables.stream()
            .filter(one -> !one.unit().isEmpty())
            .collect(
                Collectors.toConcurrentMap(
                    VariableSearch.Found::variable, VariableSearch.Found::unit));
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
