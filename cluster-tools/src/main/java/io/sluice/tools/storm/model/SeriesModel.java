package io.sluice.tools.storm.model;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.tsfile.enums.TSDataType;

/** The states of all points of one series, as intervals of equal states. Not thread-safe. */
final class SeriesModel {
  /** Each state applies from its key to the next key. */
  private final NavigableMap<Long, PointState> states = new TreeMap<>();

  private final List<WriteVersion> versions = new ArrayList<>();
  private TSDataType type;
  private boolean typeChanged;

  SeriesModel(TSDataType type) {
    this.type = type;
    states.put(Long.MIN_VALUE, new PointState());
  }

  /** Returns an independent model with the same states. */
  SeriesModel copy() {
    SeriesModel copy = new SeriesModel(type);
    states.forEach((timeMs, state) -> copy.states.put(timeMs, state.copy()));
    copy.versions.addAll(versions);
    return copy;
  }

  TSDataType type() {
    return type;
  }

  boolean typeChanged() {
    return typeChanged;
  }

  void changeType(TSDataType next) {
    typeChanged |= next != type;
    type = next;
  }

  WriteVersion newVersion(String origin, int salt, int textLength) {
    WriteVersion version = new WriteVersion(origin, salt, type, textLength);
    if (!versions.contains(version)) {
      versions.add(version);
    }
    return version;
  }

  /** Returns the newest write that could have produced a value, for messages. */
  Optional<WriteVersion> originOf(long timeMs, Object value) {
    return versions.stream()
        .filter(version -> value.equals(version.valueAt(timeMs)))
        .reduce((older, newer) -> newer);
  }

  PointState stateAt(long timeMs) {
    return states.floorEntry(timeMs).getValue();
  }

  /** Returns the first later timestamp that has another state. */
  long endOfStateAt(long timeMs) {
    Long next = states.higherKey(timeMs);
    return next == null ? Long.MAX_VALUE : next;
  }

  void update(Interval times, Consumer<PointState> change) {
    if (times.isEmpty()) {
      return;
    }
    splitAt(times.fromMs());
    splitAt(times.toMs());
    states.subMap(times.fromMs(), times.toMs()).values().forEach(change);
    mergeEqualNeighbours(times);
  }

  private void splitAt(long timeMs) {
    if (timeMs != Long.MAX_VALUE && !states.containsKey(timeMs)) {
      states.put(timeMs, stateAt(timeMs).copy());
    }
  }

  private void mergeEqualNeighbours(Interval times) {
    Long before = states.lowerKey(times.fromMs());
    long firstMs = before == null ? times.fromMs() : before;
    Iterator<PointState> run = states.subMap(firstMs, true, times.toMs(), true).values().iterator();
    PointState previous = run.next();
    while (run.hasNext()) {
      PointState state = run.next();
      if (state.sameAs(previous)) {
        run.remove();
      } else {
        previous = state;
      }
    }
  }
}
