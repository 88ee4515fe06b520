package io.sluice.datanode.pipe;

import io.sluice.common.time.TimeRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The points of a {@link FakeIotdb}, ranked as IoTDB ranks out-of-order writes: the memtable wins
 * while it is in memory, and as a file it ranks by the time at which it was opened.
 */
final class FakeIotdbStore {
  private final List<Map<Point, String>> files = new ArrayList<>();
  private Map<Point, String> memtable = new HashMap<>();
  private int memtableRank;

  record Point(String path, long time) {}

  synchronized void insert(Point point, String value) {
    if (memtable.isEmpty()) {
      memtableRank = files.size();
    }
    memtable.put(point, value);
  }

  synchronized void load(Map<Point, String> file) {
    files.add(file);
  }

  synchronized void flush() {
    files.add(memtableRank, memtable);
    memtable = new HashMap<>();
  }

  synchronized void delete(List<String> paths, TimeRange times) {
    Predicate<Point> deleted =
        point -> paths.contains(point.path()) && times.contains(point.time());
    files.forEach(file -> file.keySet().removeIf(deleted));
    memtable.keySet().removeIf(deleted);
  }

  synchronized void loseMemtable() {
    memtable.clear();
  }

  synchronized int pointsInMemory() {
    return memtable.size();
  }

  /** Returns the visible points in the form of {@link PipeNode#points}. */
  synchronized Map<String, String> points() {
    Map<String, String> visible = new TreeMap<>();
    Stream.concat(files.stream(), Stream.of(memtable))
        .forEach(
            layer ->
                layer.forEach(
                    (point, value) -> visible.put(point.path() + " " + point.time(), value)));
    return visible;
  }
}
