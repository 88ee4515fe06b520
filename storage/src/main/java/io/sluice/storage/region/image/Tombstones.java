package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The deletions of a region, by series.
 *
 * <p>One statement can delete millions of series, and is never rejected for lack of memory.
 * Deletions are therefore stored by device: series with the same history share one list, and
 * neighboring devices with the same measurements share their names. Immutable.
 */
@SuppressWarnings(
    "ReferenceEquality") // Neighbors with the same history skip its hash and comparison.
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

  /**
   * Visits each deletion at least once. It is cheaper than {@link #forEach}, because it skips the
   * series of a device that share a history.
   */
  public void forEachDeletion(Consumer<Hidden> visitor) {
    devices.forEach(
        (path, device) ->
            new HashSet<>(device.histories()).forEach(one -> one.deletions().forEach(visitor)));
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
    Device named = withMeasurementsOf(changes, before);
    DeletionHistory[] histories = named.histories().toArray(new DeletionHistory[0]);
    long newestIndex = lastIndex;
    for (Change.PointsHidden change : changes) {
      extend(histories, named.names(), change, bounds);
      newestIndex = Math.max(newestIndex, change.hidden().atIndex());
    }
    long bytes =
        DEVICE_BYTES
            + HeapSizes.ofText(path)
            + named.namesBytes()
            + (long) REFERENCE_BYTES * histories.length
            + deduplicate(histories);
    return new Tombstones(
        devices.with(
            path, new Device(named.names(), List.of(histories), named.namesBytes(), bytes)),
        named.names(),
        heapBytes - before.heapBytes() + bytes,
        newestIndex);
  }

  /** Gives each measurement that is new to the device an empty history. */
  private Device withMeasurementsOf(List<Change.PointsHidden> changes, Device device) {
    SortedSet<String> added = new TreeSet<>();
    for (Change.PointsHidden change : changes) {
      if (!change.measurements().equals(device.names())) {
        change.measurements().stream()
            .filter(name -> device.history(name) == null)
            .forEach(name -> added.add(name.intern()));
      }
    }
    if (added.isEmpty()) {
      return device;
    }
    List<String> names = Stream.concat(device.names().stream(), added.stream()).sorted().toList();
    List<DeletionHistory> histories =
        names.stream()
            .map(name -> Objects.requireNonNullElse(device.history(name), DeletionHistory.EMPTY))
            .toList();
    if (names.equals(lastNames)) {
      return new Device(lastNames, histories, 0, device.heapBytes());
    }
    long namesBytes =
        names.stream().mapToLong(name -> REFERENCE_BYTES + HeapSizes.ofText(name)).sum();
    return new Device(names, histories, namesBytes, device.heapBytes());
  }

  /** Adds a deletion to the histories of its series, once for each distinct history. */
  private static void extend(
      DeletionHistory[] histories,
      List<String> names,
      Change.PointsHidden change,
      List<Long> bounds) {
    List<String> deleted = change.measurements();
    boolean all = deleted.equals(names);
    Map<DeletionHistory, DeletionHistory> extended = new HashMap<>();
    DeletionHistory old = null;
    DeletionHistory longer = null;
    for (int i = 0; i < deleted.size(); i++) {
      int position = all ? i : Collections.binarySearch(names, deleted.get(i));
      if (histories[position] != old) {
        old = histories[position];
        longer = extended.computeIfAbsent(old, one -> one.with(change.hidden(), bounds));
      }
      histories[position] = longer;
    }
  }

  /** Makes equal histories share one object, and returns the heap of those that remain. */
  private static long deduplicate(DeletionHistory[] histories) {
    Map<DeletionHistory, DeletionHistory> distinct = new HashMap<>();
    long bytes = 0;
    for (int i = 0; i < histories.length; i++) {
      if (i == 0 || histories[i] != histories[i - 1]) {
        DeletionHistory first = distinct.putIfAbsent(histories[i], histories[i]);
        if (first == null) {
          bytes += histories[i].heapBytes();
        } else {
          histories[i] = first;
        }
      }
    }
    return bytes;
  }
}
