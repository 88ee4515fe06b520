package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.Source;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.image.PropertySources.Skipped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The tags, attributes and aliases that pipes have brought to a region.
 *
 * @param series only the series that have received properties
 * @param skipped an index of the series that have a property that cannot be shown
 */
public record ReceivedProperties(
    Map<Source, PropertyPosition> positions,
    PersistentMap<SeriesKey, PropertySources> series,
    PersistentMap<SeriesKey, Skipped> skipped,
    long heapBytes) {

  static final ReceivedProperties NONE =
      new ReceivedProperties(Map.of(), PersistentMap.empty(), PersistentMap.empty(), 0);

  /** Returns the position of a source and the warning for its operator. */
  public PropertyState state(Source source) {
    List<Skipped> all = skipped.values().stream().filter(s -> s.source().equals(source)).toList();
    String others = all.size() > 1 ? " (and " + (all.size() - 1) + " more series)" : "";
    return new PropertyState(position(source), all.isEmpty() ? "" : all.get(0).reason() + others);
  }

  PropertyPosition position(Source source) {
    return positions.getOrDefault(source, PropertyPosition.NONE);
  }

  /** Returns changes that rebuild this state. */
  public List<Change> asChanges() {
    List<Change> changes = new ArrayList<>();
    positions.forEach((source, at) -> changes.add(new Change.PropertyPositionSet(source, at)));
    series.forEach((key, sources) -> changes.add(new Change.PropertySourcesSet(key, sources)));
    return changes;
  }

  ReceivedProperties with(Source source, PropertyPosition position) {
    Map<Source, PropertyPosition> all = new HashMap<>(positions);
    all.put(source, position);
    return new ReceivedProperties(Map.copyOf(all), series, skipped, heapBytes);
  }

  /** Sets the sources of a series, or forgets the series if it has no received properties. */
  ReceivedProperties with(SeriesKey key, PropertySources sources) {
    ReceivedProperties rest = without(key);
    if (sources.received().isEmpty()) {
      return rest;
    }
    return new ReceivedProperties(
        positions,
        rest.series.with(key, sources),
        sources.skipped() == null ? rest.skipped : rest.skipped.with(key, sources.skipped()),
        rest.heapBytes + sources.heapBytes());
  }

  ReceivedProperties without(String device, List<String> measurements) {
    ReceivedProperties rest = this;
    for (String measurement : measurements) {
      rest = rest.without(new SeriesKey(device, measurement));
    }
    return rest;
  }

  private ReceivedProperties without(SeriesKey key) {
    PropertySources old = series.get(key);
    return old == null
        ? this
        : new ReceivedProperties(
            positions, series.without(key), skipped.without(key), heapBytes - old.heapBytes());
  }
}
