package io.sluice.storage.region.compact;

import io.sluice.common.sync.Route;
import io.sluice.storage.region.SealedFile;
import java.util.HashMap;
import java.util.Map;

/**
 * The bytes that merging a run of files would rewrite, and by how much files would grow. Files of
 * each route become one file, so they are compared with each other alone. Not thread-safe.
 */
final class RunSizes {
  /** Smaller files count as this large: rewriting them costs next to nothing. */
  private static final long SMALL_FILE_BYTES = 64 << 10;

  private final Map<Route, OfRoute> routes = new HashMap<>();
  private int files;
  private long bytes;
  private long weight;
  private long doubling;
  private int routeFilesMax;
  private long routeBytesMax;

  private static final class OfRoute {
    private long weight;
    private long largest;
    private int files;
    private long bytes;

    /** Bytes of files that would at least double. */
    long doubling() {
      return largest <= weight - largest ? weight : 0;
    }
  }

  void add(SealedFile file) {
    long fileWeight = Math.max(SMALL_FILE_BYTES, file.lengthBytes());
    OfRoute route = routes.computeIfAbsent(file.route(), first -> new OfRoute());
    doubling -= route.doubling();
    route.weight += fileWeight;
    route.largest = Math.max(route.largest, fileWeight);
    doubling += route.doubling();
    weight += fileWeight;
    bytes += file.lengthBytes();
    files++;
    route.files++;
    route.bytes += file.lengthBytes();
    routeFilesMax = Math.max(routeFilesMax, route.files);
    routeBytesMax = Math.max(routeBytesMax, route.bytes);
  }

  int routes() {
    return routes.size();
  }

  /** Returns the most files that one route has. */
  int routeFilesMax() {
    return routeFilesMax;
  }

  /** Returns the most bytes that one route has. */
  long routeBytesMax() {
    return routeBytesMax;
  }

  /** What the merge reads and writes. */
  long bytes() {
    return bytes;
  }

  /** How many files fewer there are afterwards. */
  int saved() {
    return files - routes.size();
  }

  /**
   * Whether at least half of what is rewritten gets into a file twice as large. A byte is then
   * rewritten at most twice as often as its file can double.
   */
  boolean worthRewriting() {
    return 2 * doubling >= weight;
  }
}
