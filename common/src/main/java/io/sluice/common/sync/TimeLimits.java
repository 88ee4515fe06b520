package io.sluice.common.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.value.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The times after which some series of a database are not complete, in epoch milliseconds.
 *
 * @param allMs applies to every series
 * @param byPath each applies to the series with this path and to those below it
 */
public record TimeLimits(long allMs, SortedMap<String, Long> byPath) {
  public static final TimeLimits NONE = new TimeLimits(Long.MAX_VALUE, new TreeMap<>());

  /** The most that the paths and their times may take. */
  public static final int BYTES_MAX = 16_000;

  private static final int BYTES_PER_PATH = Short.BYTES + Long.BYTES;

  /** Omits the paths that limit nothing further. */
  public TimeLimits {
    SortedMap<String, Long> effective = new TreeMap<>();
    byPath.forEach(
        (path, ms) -> {
          if (ms < allMs && ms < atOrAbove(effective, path)) {
            effective.put(path, ms);
          }
        });
    byPath = Collections.unmodifiableSortedMap(effective);
  }

  private static long atOrAbove(Map<String, Long> byPath, String path) {
    long ms = Long.MAX_VALUE;
    for (int end = path.length(); end > 0 && !byPath.isEmpty(); ) {
      ms = Math.min(ms, byPath.getOrDefault(path.substring(0, end), Long.MAX_VALUE));
      end = path.lastIndexOf('.', end - 1);
    }
    return ms;
  }

  /** Returns the limit of a series, or the one that all series below a path have. */
  public long of(String path) {
    return Math.min(allMs, atOrAbove(byPath, path));
  }

  /** Returns the lower of two limits for each series. */
  public TimeLimits and(TimeLimits other) {
    SortedMap<String, Long> both = new TreeMap<>(byPath);
    other.byPath.forEach((path, ms) -> both.merge(path, ms, Math::min));
    return new TimeLimits(Math.min(allMs, other.allMs), both);
  }

  /** Returns these limits for other paths. Those that become equal keep the lowest. */
  public TimeLimits map(UnaryOperator<String> change) {
    SortedMap<String, Long> changed = new TreeMap<>();
    byPath.forEach((path, ms) -> changed.merge(change.apply(path), ms, Math::min));
    return new TimeLimits(allMs, changed);
  }

  /** Replaces the longest paths with their parents until the rest fits. No limit rises. */
  public TimeLimits fitInto(int bytesMax) {
    TimeLimits limits = this;
    int depth =
        byPath.keySet().stream().mapToInt(path -> PathPattern.split(path).size()).max().orElse(0);
    while (limits.bytes() > bytesMax && depth > 1) {
      int kept = --depth;
      limits =
          limits.map(
              path -> {
                List<String> nodes = PathPattern.split(path);
                return String.join(".", nodes.subList(0, Math.min(kept, nodes.size())));
              });
    }
    return limits.bytes() <= bytesMax
        ? limits
        : new TimeLimits(Collections.min(byPath.values()), NONE.byPath);
  }

  /** Returns the size of the paths and their times. */
  public long bytes() {
    return byPath.keySet().stream()
        .mapToLong(path -> BYTES_PER_PATH + path.chars().map(c -> c < 0x80 ? 1 : 3).sum())
        .sum();
  }

  /** Writes everything except {@link #allMs}. */
  public void writePaths(DataOutput out) throws IOException {
    out.writeInt(byPath.size());
    for (Map.Entry<String, Long> limit : byPath.entrySet()) {
      out.writeUTF(limit.getKey());
      out.writeLong(limit.getValue());
    }
  }

  /** Reverses {@link #writePaths}. */
  public static TimeLimits read(long allMs, DataInput in) throws IOException {
    SortedMap<String, Long> byPath = new TreeMap<>();
    Fields.readList(
            in, BYTES_MAX / BYTES_PER_PATH, item -> Map.entry(item.readUTF(), item.readLong()))
        .forEach(limit -> byPath.put(limit.getKey(), limit.getValue()));
    var limits = new TimeLimits(allMs, byPath);
    if (limits.bytes() > BYTES_MAX) {
      throw new IOException("the limits of a region exceed " + BYTES_MAX + " bytes");
    }
    return limits;
  }
}
