package io.sluice.datanode.routing;

import io.sluice.storage.region.WriteId;
import java.util.Collection;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;

/** Assigns ids to the writes of this process, for each region. Thread-safe. */
final class WriteNumbers {
  private final ConcurrentMap<UUID, Writer> writers = new ConcurrentHashMap<>();

  private record Writer(UUID id, AtomicLong next) {
    Writer() {
      this(WriteId.newWriter(), new AtomicLong());
    }
  }

  WriteId next(UUID region) {
    Writer writer = writers.computeIfAbsent(region, id -> new Writer());
    return new WriteId(writer.id(), writer.next().getAndIncrement(), false);
  }

  /**
   * Forgets other regions. If one returns, it gets a new writer id, so that no write id is used
   * twice.
   */
  void keepOnly(Collection<UUID> regions) {
    writers.keySet().retainAll(regions);
  }
}
