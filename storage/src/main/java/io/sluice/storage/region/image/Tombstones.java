package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
      List<String> names, List<DeletionHistory> histories, long namesBytes, long heapBytes) {
    static final Device EMPTY = new Device(List.of(), List.of(), 0, 0);

    DeletionHistory history(String measurement) {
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
    DeletionHistory history = device == null ? null : device.history(series.measurement());
    return history == null ? null : history.deletions();
  }

  public boolean isEmpty() {
    return devices.isEmpty();
  }

  /** Visits each series that has deletions, in ascending order. */
  public void forEach(BiConsumer<SeriesKey, List<Hidden>> visitor) {
    devices.forEach(
        (path, device) -> {
          for (int i = 0; i < device.names().size(); i++) {
            visitor.accept(
                new SeriesKey(path, device.names().get(i)), device.histories().get(i).deletions());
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
            for (Hidden hidden : device.histories().get(i).deletions()) {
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
    Map<String, DeletionHistory> changed = new HashMap<>();
    long newestIndex = lastIndex;
    for (Change.PointsHidden change : changes) {
      Map<DeletionHistory, DeletionHistory> extended = new HashMap<>();
      for (String name : change.measurements()) {
        DeletionHistory history =
            changed.containsKey(name) ? changed.get(name) : before.history(name);
        changed.put(
            name,
            extended.computeIfAbsent(
                history == null ? DeletionHistory.EMPTY : history,
                old -> old.with(change.hidden(), bounds)));
      }
      newestIndex = Math.max(newestIndex, change.hidden().atIndex());
    }
    Device after = merged(path, before, changed);
    return new Tombstones(
        devices.with(path, after),
        after.names(),
        heapBytes - before.heapBytes() + after.heapBytes(),
        newestIndex);
  }

  private Device merged(String path, Device before, Map<String, DeletionHistory> changed) {
    List<String> names = new ArrayList<>(before.names());
    changed.keySet().stream()
        .filter(name -> before.history(name) == null)
        .forEach(name -> names.add(name.intern()));
    Collections.sort(names);

    Map<DeletionHistory, DeletionHistory> distinct = new HashMap<>();
    List<DeletionHistory> histories = new ArrayList<>();
    for (String name : names) {
      DeletionHistory history =
          changed.containsKey(name) ? changed.get(name) : before.history(name);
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
    for (DeletionHistory history : distinct.keySet()) {
      bytes += history.heapBytes();
    }
    return new Device(kept, List.copyOf(histories), namesBytes, bytes);
  }
}
