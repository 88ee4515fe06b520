package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.sender.sim.VirtualLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;

/** Writes at an edge, and knows what the cloud must have in the end. */
final class Plant {
  private final VirtualLoop loop;
  private final VirtualNode edge;
  private final Random random = new Random(1);
  private final Map<SeriesKey, NavigableMap<Long, Object>> expected = new LinkedHashMap<>();
  private final Map<String, Long> newest = new HashMap<>();
  private final Queue<Write> unconfirmed = new ArrayDeque<>();

  /** One request, of which {@code last} is the series that slices send last. */
  record Write(SeriesKey last, TimeRange times, long atMs) {}

  Plant(VirtualLoop loop, VirtualNode edge) {
    this.loop = loop;
    this.edge = edge;
  }

  /** Writes random values of one series, which take eight bytes each on any link. */
  Write noise(String device, int rows) {
    return write(device, 1, rows, random::nextLong);
  }

  /** Writes a row of values that take about a byte each. */
  Write readings(String device, int series) {
    return write(device, series, 1, () -> random.nextInt(64));
  }

  private Write write(String device, int series, int count, LongSupplier values) {
    long first =
        Math.max(VirtualPipe.EPOCH_MS + loop.nowMs() - count, newest.getOrDefault(device, 0L)) + 1;
    List<SeriesSpec> specs =
        IntStream.range(0, series)
            .mapToObj(i -> Writes.spec("s" + (1_000 + i), TSDataType.INT64))
            .toList();
    List<LogEntry.Row> rows = new ArrayList<>();
    for (long time = first; time < first + count; time++) {
      List<Object> row = new ArrayList<>();
      for (SeriesSpec spec : specs) {
        long value = values.getAsLong();
        row.add(value);
        expected
            .computeIfAbsent(new SeriesKey(device, spec.measurement()), any -> new TreeMap<>())
            .put(time, value);
      }
      rows.add(new LogEntry.Row(device, false, time, specs, row));
    }
    newest.put(device, first + count - 1);
    assertThat(edge.region(device).apply(new LogEntry.InsertRows(rows)))
        .isInstanceOf(ApplyResult.Applied.class);
    var write =
        new Write(
            new SeriesKey(device, specs.get(series - 1).measurement()),
            new TimeRange(first, first + count - 1),
            loop.nowMs());
    unconfirmed.add(write);
    return write;
  }

  /** Writes a collector's progress, which may arrive after later writes. */
  void progress(String device) {
    long time = VirtualPipe.EPOCH_MS + loop.nowMs();
    expected
        .computeIfAbsent(new SeriesKey(device, Quality.SEQUENCE), any -> new TreeMap<>())
        .put(time, 1L);
    edge.region(device).apply(Writes.row(device, Quality.SEQUENCE, time, 1L));
  }

  /** Gives the first point of a write another value, as a client of a node does. */
  void correct(Write write, VirtualNode node) {
    long value = random.nextLong();
    SeriesKey key = write.last();
    expected.get(key).put(write.times().first(), value);
    // A gap omits the replaced point, so the write can stay incomplete without being late.
    unconfirmed.remove(write);
    node.region(key.device())
        .apply(Writes.row(key.device(), key.measurement(), write.times().first(), value));
  }

  /** Creates an integer series, widens it, and writes a fraction to it. */
  void widen(String device) {
    var key = new SeriesKey(device, "level" + expected.size());
    SeriesSpec wide = Writes.spec(key.measurement(), TSDataType.DOUBLE);
    long time = VirtualPipe.EPOCH_MS + loop.nowMs();
    DirectRegion region = edge.region(device);
    region.apply(Writes.row(device, key.measurement(), time - 1, 21));
    region.apply(new LogEntry.SetDataType(new TypeChange(device, wide, Route.HERE)));
    region.apply(
        new LogEntry.InsertRows(
            List.of(new LogEntry.Row(device, false, time, List.of(wide), List.of(21.5)))));
    expected.put(key, new TreeMap<>(Map.of(time - 1, 21.0, time, 21.5)));
  }

  /** Returns the number of points below a path. */
  long points(String path) {
    return expected.entrySet().stream()
        .filter(series -> series.getKey().path().startsWith(path + "."))
        .mapToLong(series -> series.getValue().size())
        .sum();
  }

  /** Deletes the last series of a write at the edge. */
  void delete(Write write) {
    pointsOf(write).clear();
    edge.region(write.last().device())
        .apply(
            new LogEntry.DeleteData(
                List.of(PathPattern.parse(write.last().path())), write.times()));
  }

  private Map<Long, Object> pointsOf(Write write) {
    return expected
        .get(write.last())
        .subMap(write.times().first(), true, write.times().last(), true);
  }

  boolean hasArrived(Write write, VirtualNode node) {
    return node.read(write.last(), write.times()).keySet().containsAll(pointsOf(write).keySet());
  }

  /** Excludes a device's writes so far from {@link #lagMs}, because they travel as history. */
  void disregard(String device) {
    unconfirmed.removeIf(write -> write.last().device().equals(device));
  }

  /** Returns the age of the oldest write that the edge's receiver has never had. */
  long lagMs(VirtualNode receiver) {
    while (!unconfirmed.isEmpty() && hasArrived(unconfirmed.peek(), receiver)) {
      unconfirmed.remove();
    }
    return unconfirmed.isEmpty() ? 0 : loop.nowMs() - unconfirmed.peek().atMs();
  }

  /** Checks that a node does not claim the time of the oldest write that the first one lacks. */
  void assertNotClaimedBy(VirtualNode node) {
    Write missing = unconfirmed.peek();
    if (missing != null
        && node.region(missing.last().device()).image().series(missing.last()).isPresent()) {
      assertThat(node.horizon(missing.last()))
          .as("the horizon without %s", missing)
          .isLessThan(VirtualPipe.EPOCH_MS + missing.atMs());
    }
  }

  /** Checks that a node has every point of a series up to its horizon, and returns that. */
  long assertCompleteAt(VirtualNode node, SeriesKey key) {
    Set<Long> arrived = node.read(key, TimeRange.ALL).keySet();
    long horizon = arrived.isEmpty() ? Long.MIN_VALUE : node.horizon(key);
    assertThat(arrived.containsAll(expected.get(key).headMap(horizon, true).keySet()))
        .as("%s is complete up to %d with %d points", key.path(), horizon, arrived.size())
        .isTrue();
    return horizon;
  }

  void assertEqualTo(VirtualNode cloud) {
    expected.forEach(
        (key, points) -> {
          Map<Long, Object> actual = cloud.read(key, TimeRange.ALL);
          assertThat(actual.size()).as("points of %s", key.path()).isEqualTo(points.size());
          assertThat(actual.equals(points)).as("the values of %s are equal", key.path()).isTrue();
        });
  }
}
