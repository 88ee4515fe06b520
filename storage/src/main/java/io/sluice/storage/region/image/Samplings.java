package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The sampling of a region's series. The {@link DeviceSchema} of a device refers to its table.
 *
 * @param tables by device, only those that are not empty
 */
public record Samplings(PersistentMap<String, SamplingTable> tables, long heapBytes) {
  static final Samplings NONE = new Samplings(PersistentMap.empty(), 0);

  /** Bounds a record of the manifest, and what one revision adds to a batch of a pipe. */
  private static final int PART_SERIES = 500;

  /** No measurement begins with this. */
  private static final String PART_PREFIX = ".";

  public SamplingTable of(String device) {
    return tables.getOrDefault(device, SamplingTable.EMPTY);
  }

  /** Returns whether a key of the {@link PropertyJournal} stands for a part of a table. */
  public static boolean isPart(SeriesKey key) {
    return key.measurement().startsWith(PART_PREFIX);
  }

  /** Returns the measurements for which such a key stands. */
  public List<String> measurementsOf(SeriesKey part) {
    List<String> all = of(part.device()).measurements();
    int from = PART_SERIES * Integer.parseInt(part.measurement().substring(PART_PREFIX.length()));
    return all.subList(Math.min(from, all.size()), Math.min(from + PART_SERIES, all.size()));
  }

  /** Returns the journal's keys for a table that is about to grow by at most {@code added}. */
  List<SeriesKey> partsOf(String device, int added) {
    int series = of(device).measurements().size() + added;
    return IntStream.range(0, (series + PART_SERIES - 1) / PART_SERIES)
        .mapToObj(part -> new SeriesKey(device, PART_PREFIX + part))
        .toList();
  }

  /** Returns the journal's keys for all tables. */
  List<SeriesKey> parts() {
    return tables.keySet().stream().flatMap(device -> partsOf(device, 0).stream()).toList();
  }

  /** Returns changes that rebuild these tables once the series exist. */
  public List<Change> asChanges() {
    List<Change> changes = new ArrayList<>();
    tables.forEach(
        (device, table) -> changes.addAll(changes(device, table.measurements(), table::of)));
    return changes;
  }

  /** Returns the changes that give some series of a device their layers. */
  static List<Change> changes(
      String device, Collection<String> measurements, Function<String, SamplingLayers> layers) {
    Map<SamplingLayers, List<String>> groups = new LinkedHashMap<>();
    for (String measurement : measurements) {
      groups
          .computeIfAbsent(layers.apply(measurement), first -> new ArrayList<>())
          .add(measurement);
    }
    List<Change> changes = new ArrayList<>();
    groups.forEach(
        (shared, names) -> {
          for (int from = 0; from < names.size(); from += PART_SERIES) {
            List<String> part = names.subList(from, Math.min(from + PART_SERIES, names.size()));
            changes.add(new Change.SamplingSet(device, List.copyOf(part), shared));
          }
        });
    return changes;
  }

  /** Applies a change to a device that has these series. */
  Samplings with(Change.SamplingSet set, SpecTable specs) {
    String device = set.device();
    SamplingTable now = of(device).with(device, set.measurements(), set.layers(), specs);
    return new Samplings(
        now.measurements().isEmpty() ? tables.without(device) : tables.with(device, now),
        heapBytes + now.heapBytes() - of(device).heapBytes());
  }
}
