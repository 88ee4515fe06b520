package io.sluice.datanode.write.collision;

import io.sluice.common.rpc.UnfinishedWrites;
import io.sluice.common.time.MonotonicClock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The writes of this node whose rows the leaders of their regions admit. A new leader knows only
 * the stored points, so a write that its predecessor has admitted must finish first or ask again.
 * Thread-safe.
 */
final class OpenWrites {
  /** Shorter than the time for which a new leader waits for this node's answer. */
  private static final long WAIT_MS_MAX = 2_000;

  /** Differs from every tenure. */
  private static final long SEVERAL = 0;

  /** Identifies this process. It leaves room for the number of a message to be added. */
  final long process = ThreadLocalRandom.current().nextLong(1L << 62);

  private final MonotonicClock clock;
  private final Map<Long, Write> open = new HashMap<>();
  private long next;

  /** Guarded by the enclosing instance. The maps have a tenure for the UUID of a region. */
  static final class Write {
    final long number;
    private final Map<String, Long> admitted = new HashMap<>();

    /** The tenures that have begun while a leader's answer may have been on its way. */
    private final Map<String, Long> begun = new HashMap<>();

    private boolean writing;

    private Write(long number) {
      this.number = number;
    }

    private boolean isAdmittedInAnother(String region, long tenure) {
      return admitted.getOrDefault(region, tenure) != tenure;
    }
  }

  OpenWrites(MonotonicClock clock) {
    this.clock = clock;
  }

  synchronized Write begin() {
    var write = new Write(next++);
    open.put(write.number, write);
    return write;
  }

  /** Notes a leader's answer, which counts unless another tenure has begun meanwhile. */
  synchronized void admit(Write write, String region, long tenure) {
    Long begun = write.begun.remove(region);
    if (begun == null || begun == tenure) {
      write.admitted.put(region, tenure);
    }
  }

  /** Returns the regions that have yet to admit a write. If there are none, it may be written. */
  synchronized Set<String> undecided(Write write, Set<String> regions) {
    Set<String> left = new HashSet<>(regions);
    left.removeAll(write.admitted.keySet());
    write.writing = left.isEmpty();
    return left;
  }

  synchronized void finish(Write write) {
    open.remove(write.number);
    notifyAll();
  }

  synchronized UnfinishedWrites unfinished() {
    return new UnfinishedWrites(process, next, new HashSet<>(open.keySet()));
  }

  /** Waits briefly for the writes of other tenures, and returns whether all have finished. */
  synchronized boolean beginTenures(Map<String, Long> tenures) {
    for (Write write : open.values()) {
      if (!write.writing) {
        tenures.forEach(
            (region, tenure) -> {
              if (write.isAdmittedInAnother(region, tenure)) {
                write.admitted.remove(region);
              }
              write.begun.merge(region, tenure, (one, other) -> one.equals(other) ? one : SEVERAL);
            });
      }
    }
    long endMs = clock.nowMs() + WAIT_MS_MAX;
    while (isWritingInOthers(tenures)) {
      long leftMs = endMs - clock.nowMs();
      if (leftMs <= 0) {
        return false;
      }
      try {
        wait(leftMs);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }

  private boolean isWritingInOthers(Map<String, Long> tenures) {
    return open.values().stream()
        .filter(write -> write.writing)
        .anyMatch(
            write ->
                tenures.entrySet().stream()
                    .anyMatch(one -> write.isAdmittedInAnother(one.getKey(), one.getValue())));
  }
}
