package io.sluice.datanode.lineprotocol;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds points that replace a point with a different timestamp, because both timestamps are equal
 * in the cluster's precision. It compares the lines of a batch with each other and with the latest
 * line that the device has had before; it does not read stored points. Thread-safe.
 */
final class Collisions {
  private static final int REMEMBERED_BYTES_MAX = 4 << 20;
  private static final int BYTES_PER_NAME = 64;

  private final Cache<String, Stamp> latest =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(REMEMBERED_BYTES_MAX)
          .<String, Stamp>weigher(Collisions::bytes)
          .build();

  private record Stamp(long time, int droppedNanos, List<String> fields) {
    static Stamp of(Line line) {
      return new Stamp(line.time, line.droppedNanos, line.fields.names());
    }
  }

  private static int bytes(String device, Stamp stamp) {
    int bytes = 2 * BYTES_PER_NAME + device.length();
    for (String field : stamp.fields()) {
      bytes += BYTES_PER_NAME + field.length();
    }
    return bytes;
  }

  /** Returns the number of points that the lines of one device replace in this way. */
  int count(List<Line> lines) {
    String device = lines.get(0).device;
    Stamp before = latest.getIfPresent(device);
    boolean ascending = true;
    long previous = before == null ? Long.MIN_VALUE : before.time();
    for (Line line : lines) {
      ascending &= line.time > previous;
      previous = line.time;
    }
    latest.put(device, Stamp.of(lines.get(lines.size() - 1)));
    return ascending ? 0 : countSorted(before, lines);
  }

  private static int countSorted(Stamp before, List<Line> lines) {
    List<Stamp> stamps = new ArrayList<>(lines.size() + 1);
    if (before != null) {
      stamps.add(before);
    }
    lines.forEach(line -> stamps.add(Stamp.of(line)));
    stamps.sort(Comparator.comparingLong(Stamp::time));
    int collisions = 0;
    Map<String, Stamp> byField = new HashMap<>();
    for (Stamp stamp : stamps) {
      for (String field : stamp.fields()) {
        Stamp replaced = byField.put(field, stamp);
        if (replaced != null
            && replaced.time() == stamp.time()
            && replaced.droppedNanos() != stamp.droppedNanos()) {
          collisions++;
        }
      }
    }
    return collisions;
  }
}
