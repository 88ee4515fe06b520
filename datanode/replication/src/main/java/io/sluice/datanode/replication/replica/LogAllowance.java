package io.sluice.datanode.replication.replica;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Decides by how much a log may grow before its regions must seal. Each region that writes adds a
 * share, so that a log of many regions does not make many tiny files. Thread-safe.
 */
final class LogAllowance {
  /** About 300 streamed rows of 1,000 series. */
  static final long SHARE_BYTES = 8L << 20;

  /** A region counts for this long after it last had unsealed rows, so a seal changes no count. */
  static final long WRITING_MS = 60_000;

  /** The regions that write, with the longest idle first. */
  private final Map<UUID, Writer> writers = new LinkedHashMap<>();

  private final Map<Object, Integer> writersByLog = new HashMap<>();

  private record Writer(Object log, long seenMs) {}

  /**
   * Records that a replica has unsealed rows, whether it leads or follows.
   *
   * @param log identifies its log
   */
  synchronized void writes(UUID region, Object log, long nowMs) {
    Writer before = writers.remove(region);
    if (before != null) {
      uncount(before);
    }
    writers.put(region, new Writer(log, nowMs));
    writersByLog.merge(log, 1, Integer::sum);
    for (Iterator<Writer> all = writers.values().iterator(); all.hasNext(); ) {
      Writer oldest = all.next();
      if (nowMs - oldest.seenMs() < WRITING_MS) {
        break;
      }
      all.remove();
      uncount(oldest);
    }
  }

  private void uncount(Writer writer) {
    writersByLog.computeIfPresent(writer.log(), (log, count) -> count == 1 ? null : count - 1);
  }

  /** Returns the bytes of a log after which a region is due for a seal. */
  synchronized long bytes(Object log, RegionOptions options) {
    long share = Math.min(SHARE_BYTES, options.unsealedLogBytesMax() / Math.max(1, writers.size()));
    return Math.max(options.retiredLogBytes(), share * writersByLog.getOrDefault(log, 0));
  }
}
