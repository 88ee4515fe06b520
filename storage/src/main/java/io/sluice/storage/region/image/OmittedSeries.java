package io.sluice.storage.region.image;

import io.sluice.common.collect.PersistentMap;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.QuarantinedSeries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The series that one pipe omits from some ranges of a region, including those that it has
 * released.
 *
 * <p>A flood of new paths can put most of a region's series here. They are therefore stored by
 * device, series with the same state share it, and no question about one series or about the totals
 * iterates over them. Immutable.
 */
public final class OmittedSeries {
  static final OmittedSeries NONE = new OmittedSeries(PersistentMap.empty(), new Totals());

  // Estimates of the heap. The names are shared with the schema or with its deletions.
  private static final int DEVICE_BYTES = 96;
  private static final int SERIES_BYTES = 8;
  private static final int STATE_BYTES = 80;

  private static final long HELD = 0;

  private final PersistentMap<String, Device> devices;
  private final Totals totals;

  /** A {@link QuarantinedSeries} without its key. */
  record State(long sinceIndex, long rejoinIndex, long sinceMs, String reason, long discardedTo) {
    State(QuarantinedSeries one) {
      this(one.sinceIndex(), one.rejoinIndex(), one.sinceMs(), one.reason(), one.discardedTo());
    }

    QuarantinedSeries of(String device, String measurement) {
      return new QuarantinedSeries(
          new SeriesKey(device, measurement),
          sinceIndex,
          rejoinIndex,
          sinceMs,
          reason,
          discardedTo);
    }
  }

  /** The measurements of a device in ascending order, and the state of each. */
  private record Device(List<String> names, List<State> states) {}

  /** Changed only while the instance that will own it is being built. */
  private static final class Totals {
    /** The number of series by their index of release, and then by their first omitted index. */
    PersistentMap<Long, PersistentMap<Long, Integer>> counts = PersistentMap.empty();

    /** The number of series by the index up to which their deleted points were given up. */
    PersistentMap<Long, Integer> discards = PersistentMap.empty();

    int states;
    int series;
    int held;
    int waiting;
    int conflicts;

    Totals copy() {
      var copy = new Totals();
      copy.counts = counts;
      copy.discards = discards;
      copy.states = states;
      copy.series = series;
      copy.held = held;
      copy.waiting = waiting;
      copy.conflicts = conflicts;
      return copy;
    }

    void add(State state, int change) {
      PersistentMap<Long, Integer> group =
          counts.getOrDefault(state.rejoinIndex, PersistentMap.empty());
      int count = group.getOrDefault(state.sinceIndex, 0) + change;
      states -= group.size();
      group = count == 0 ? group.without(state.sinceIndex) : group.with(state.sinceIndex, count);
      states += group.size();
      counts =
          group.isEmpty()
              ? counts.without(state.rejoinIndex)
              : counts.with(state.rejoinIndex, group);

      if (state.discardedTo > 0) {
        int left = discards.getOrDefault(state.discardedTo, 0) + change;
        discards =
            left == 0
                ? discards.without(state.discardedTo)
                : discards.with(state.discardedTo, left);
      }

      boolean conflict = !state.reason.equals(QuarantinedSeries.NO_ROOM);
      series += change;
      conflicts += conflict ? change : 0;
      held += state.rejoinIndex == HELD ? change : 0;
      waiting += state.rejoinIndex == HELD && !conflict ? change : 0;
    }
  }

  private OmittedSeries(PersistentMap<String, Device> devices, Totals totals) {
    this.devices = devices;
    this.totals = totals;
  }

  /** Returns all of them in the order of their keys. */
  public Stream<QuarantinedSeries> all() {
    return devices.entrySet().stream()
        .flatMap(
            entry -> {
              Device device = entry.getValue();
              return IntStream.range(0, device.names.size())
                  .mapToObj(i -> device.states.get(i).of(entry.getKey(), device.names.get(i)));
            });
  }

  public boolean isEmpty() {
    return devices.isEmpty();
  }

  public Optional<QuarantinedSeries> find(SeriesKey key) {
    Device device = devices.get(key.device());
    int at = device == null ? -1 : Collections.binarySearch(device.names, key.measurement());
    return at < 0
        ? Optional.empty()
        : Optional.of(device.states.get(at).of(key.device(), key.measurement()));
  }

  /** Returns whether a series is omitted and has not been released. */
  public boolean holds(SeriesKey key) {
    return find(key).filter(QuarantinedSeries::held).isPresent();
  }

  /** Returns the series that have not been released, in the order of their keys. */
  public Stream<QuarantinedSeries> held() {
    return all().filter(QuarantinedSeries::held).limit(totals.held);
  }

  /** Returns the number of series that have not been released. */
  public int heldCount() {
    return totals.held;
  }

  /** Returns the number of series that wait for room. */
  public int waitingCount() {
    return totals.waiting;
  }

  /** Returns the number of series that have or had a conflict. */
  int conflictCount() {
    return totals.conflicts;
  }

  /** Returns the series that are held either now or in an earlier state, some of them twice. */
  public Stream<SeriesKey> changedSince(OmittedSeries before) {
    var changed = devices.since(before.devices);
    return Stream.concat(changed.set().keySet().stream(), changed.gone().stream())
        .flatMap(
            device ->
                Stream.of(devices.get(device), before.devices.get(device))
                    .filter(Objects::nonNull)
                    .flatMap(one -> one.names.stream())
                    .map(name -> new SeriesKey(device, name)))
        .filter(key -> holds(key) != before.holds(key));
  }

  long heapBytes() {
    return (long) DEVICE_BYTES * devices.size()
        + (long) SERIES_BYTES * totals.series
        + (long) STATE_BYTES * totals.states;
  }

  /** Returns at least the heap that adding series with one state takes. */
  long growthBy(List<SeriesKey> series) {
    long newDevices =
        series.stream()
            .map(SeriesKey::device)
            .filter(one -> !devices.containsKey(one))
            .distinct()
            .count();
    return DEVICE_BYTES * newDevices + (long) SERIES_BYTES * series.size() + STATE_BYTES;
  }

  /** Returns whether any series is omitted from the range with this end. */
  public boolean omitsFrom(long end) {
    return firstOmittedIndex(end) <= end;
  }

  /**
   * Returns the first index that a receiver at this position lacks of any series, or {@link
   * Long#MAX_VALUE}.
   */
  public long firstOmittedIndex(long position) {
    long first = totals.held > 0 ? firstOf(totals.counts.get(HELD)) : Long.MAX_VALUE;
    for (var release : totals.counts.from(Math.max(HELD, position) + 1)) {
      first = Math.min(first, firstOf(release.getValue()));
    }
    return first;
  }

  /** Returns, for the index of each release, the first index that its series were omitted from. */
  public NavigableMap<Long, Long> releases() {
    NavigableMap<Long, Long> releases = new TreeMap<>();
    totals
        .counts
        .from(HELD + 1)
        .forEach(one -> releases.put(one.getKey(), firstOf(one.getValue())));
    return releases;
  }

  /** Returns the indexes up to which the deleted points of some series were given up. */
  Stream<Long> discardIndexes() {
    return totals.discards.keySet().stream();
  }

  /** Returns whether any series was released after an index. */
  public boolean hasReleaseAfter(long index) {
    return totals.counts.from(Math.max(HELD, index) + 1).iterator().hasNext();
  }

  private static long firstOf(PersistentMap<Long, Integer> bySinceIndex) {
    return bySinceIndex.keySet().iterator().next();
  }

  /** Adds or replaces series. */
  OmittedSeries with(List<QuarantinedSeries> changed) {
    Map<State, State> shared = new HashMap<>();
    Map<String, SortedMap<String, State>> byDevice = new HashMap<>();
    for (QuarantinedSeries one : changed) {
      byDevice
          .computeIfAbsent(one.key().device(), device -> new TreeMap<>())
          .put(one.key().measurement(), shared.computeIfAbsent(new State(one), same -> same));
    }
    Totals sums = totals.copy();
    PersistentMap<String, Device> all = devices;
    for (var device : byDevice.entrySet()) {
      Device before = all.getOrDefault(device.getKey(), new Device(List.of(), List.of()));
      all = all.with(device.getKey(), merged(before, device.getValue(), sums));
    }
    return new OmittedSeries(all, sums);
  }

  private static Device merged(Device before, SortedMap<String, State> changed, Totals sums) {
    List<String> names = new ArrayList<>();
    List<State> states = new ArrayList<>();
    int from = 0;
    for (var change : changed.entrySet()) {
      int at = Collections.binarySearch(before.names, change.getKey());
      int to = at < 0 ? -at - 1 : at;
      names.addAll(before.names.subList(from, to));
      states.addAll(before.states.subList(from, to));
      from = at < 0 ? to : to + 1;
      if (at >= 0) {
        sums.add(before.states.get(at), -1);
      }
      names.add(change.getKey());
      states.add(change.getValue());
      sums.add(change.getValue(), 1);
    }
    names.addAll(before.names.subList(from, before.names.size()));
    states.addAll(before.states.subList(from, before.states.size()));
    return new Device(List.copyOf(names), List.copyOf(states));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OmittedSeries omitted && devices.equals(omitted.devices);
  }

  @Override
  public int hashCode() {
    return devices.hashCode();
  }

  @Override
  public String toString() {
    return all().toList().toString();
  }
}
