package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.common.sync.Source;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SourceProgress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The deletions of a region, by series.
 *
 * <p>One statement can delete millions of series, and is never rejected for lack of memory.
 * Deletions are therefore stored by device: series with the same history share one list, and
 * neighboring devices with the same measurements share their names. Immutable.
 */
public final class Tombstones {
  static final Tombstones NONE = new Tombstones(PersistentMap.empty(), List.of(), 0, 0);

  /** A device's entry and its lists, without their elements. */
  private static final int DEVICE_BYTES = 160;

  /** A list of deletions with one element, and the deletion itself. */
  private static final int HISTORY_BYTES = 128;

  private static final int REFERENCE_BYTES = 4;

  private final PersistentMap<String, Device> devices;

  /** The measurements of the device that was changed last. */
  private final List<String> lastNames;

  private final long heapBytes;
  private final long lastIndex;

  /**
   * The deletions of one device.
   *
   * @param names measurements in ascending order
   * @param histories for each measurement, its deletions from the oldest to the newest
   * @param namesBytes the heap that this device accounts for its names; 0 if it shares another's
   */
  private record Device(
      List<String> names, List<List<Hidden>> histories, long namesBytes, long heapBytes) {
    static final Device EMPTY = new Device(List.of(), List.of(), 0, 0);

    List<Hidden> history(String measurement) {
      int position = Collections.binarySearch(names, measurement);
      return position < 0 ? null : histories.get(position);
    }
  }

  private Tombstones(
      PersistentMap<String, Device> devices,
      List<String> lastNames,
      long heapBytes,
      long lastIndex) {
    this.lastIndex = lastIndex;
    this.devices = devices;
    this.lastNames = lastNames;
    this.heapBytes = heapBytes;
  }

  /** Returns the deletions of a series from the oldest to the newest, or null if it has none. */
  public List<Hidden> get(SeriesKey series) {
    Device device = devices.get(series.device());
    return device == null ? null : device.history(series.measurement());
  }

  public boolean isEmpty() {
    return devices.isEmpty();
  }

  /** Visits each series that has deletions, in ascending order. */
  public void forEach(BiConsumer<SeriesKey, List<Hidden>> visitor) {
    devices.forEach(
        (path, device) -> {
          for (int i = 0; i < device.names().size(); i++) {
            visitor.accept(new SeriesKey(path, device.names().get(i)), device.histories().get(i));
          }
        });
  }

  /** Returns changes that rebuild these deletions: one for each device and deletion. */
  public List<Change.PointsHidden> asChanges() {
    List<Change.PointsHidden> changes = new ArrayList<>();
    devices.forEach(
        (path, device) -> {
          Map<Hidden, List<String>> series = new LinkedHashMap<>();
          for (int i = 0; i < device.names().size(); i++) {
            for (Hidden hidden : device.histories().get(i)) {
              series.computeIfAbsent(hidden, any -> new ArrayList<>()).add(device.names().get(i));
            }
          }
          series.keySet().stream()
              .sorted(Comparator.comparingLong(Hidden::atIndex))
              .forEach(one -> changes.add(new Change.PointsHidden(path, series.get(one), one)));
        });
    return changes;
  }

  /** Returns the log index of the newest deletion, or 0. */
  long lastIndex() {
    return lastIndex;
  }

  long heapBytes() {
    return heapBytes;
  }

  /**
   * Adds deletions in the given order. The device's entry is copied once for all of them.
   *
   * @param changes at least one, all for the same device
   * @param bounds log indexes up to which a pipe or a pending merge applies deletions
   */
  Tombstones with(List<Change.PointsHidden> changes, List<Long> bounds) {
    String path = changes.get(0).device();
    Device found = devices.get(path);
    Device before = found == null ? Device.EMPTY : found;
    NavigableMap<String, List<Hidden>> changed = new TreeMap<>();
    for (Change.PointsHidden change : changes) {
      for (String name : change.measurements()) {
        List<Hidden> history = changed.getOrDefault(name, before.history(name));
        changed.put(name, extended(history == null ? List.of() : history, change.hidden(), bounds));
      }
    }
    Device after = merged(path, before, changed);
    return new Tombstones(
        devices.with(path, after),
        after.names(),
        heapBytes - before.heapBytes() + after.heapBytes(),
        changes.stream()
            .mapToLong(change -> change.hidden().atIndex())
            .reduce(lastIndex, Math::max));
  }

  private Device merged(String path, Device before, NavigableMap<String, List<Hidden>> changed) {
    List<String> names = new ArrayList<>(before.names());
    changed.keySet().stream()
        .filter(name -> before.history(name) == null)
        .forEach(name -> names.add(name.intern()));
    Collections.sort(names);

    Map<List<Hidden>, List<Hidden>> distinct = new HashMap<>();
    List<List<Hidden>> histories = new ArrayList<>();
    for (String name : names) {
      List<Hidden> history = changed.getOrDefault(name, before.history(name));
      histories.add(distinct.computeIfAbsent(history, first -> first));
    }

    List<String> kept;
    long namesBytes;
    if (names.size() == before.names().size()) {
      kept = before.names();
      namesBytes = before.namesBytes();
    } else if (names.equals(lastNames)) {
      kept = lastNames;
      namesBytes = 0;
    } else {
      kept = List.copyOf(names);
      namesBytes = names.stream().mapToLong(name -> REFERENCE_BYTES + HeapSizes.ofText(name)).sum();
    }
    long bytes = DEVICE_BYTES + HeapSizes.ofText(path) + namesBytes;
    bytes += (long) REFERENCE_BYTES * names.size();
    bytes +=
        distinct.keySet().stream()
            .flatMap(List::stream)
            .mapToLong(one -> (long) HISTORY_BYTES * Math.max(1, one.marks().size()))
            .sum();
    return new Device(kept, List.copyOf(histories), namesBytes, bytes);
  }

  private static List<Hidden> extended(List<Hidden> history, Hidden newer, List<Long> bounds) {
    List<Hidden> more = new ArrayList<>();
    DeletionEffect effect = newer.effect();
    for (Hidden older : history) {
      if (covers(newer, older) && !separated(older, newer, bounds)) {
        effect = effect.including(older.effect());
      } else {
        more.add(older);
      }
    }
    more.add(newer.with(effect));
    return List.copyOf(more);
  }

  /**
   * Returns whether a bound lies between two deletions. A pipe without SyncDelOp or a pending merge
   * ignores the newer deletion, and still needs the older one.
   */
  private static boolean separated(Hidden older, Hidden newer, List<Long> bounds) {
    return bounds.stream().anyMatch(index -> older.atIndex() <= index && index < newer.atIndex());
  }

  /** Returns whether the newer deletion makes the older one superfluous. */
  private static boolean covers(Hidden newer, Hidden older) {
    return older.atIndex() <= newer.atIndex()
        && newer.range().contains(older.range())
        && older.route().equals(newer.route())
        && newer.effect().canInclude(older.effect())
        && (newer.series() || !older.series())
        && sourcesOf(newer).containsAll(sourcesOf(older));
  }

  private static List<Source> sourcesOf(Hidden deletion) {
    return deletion.marks().stream().map(SourceProgress.Mark::source).toList();
  }
}
