package io.sluice.datanode.replication.replica;

import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.PipeFloor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps a leader from examining all files of a large region every second. After a plan without an
 * order, the next one waits until its main inputs change, or for a time that grows with the number
 * of files. Other causes of an order, such as the clock, are noticed that much later. Thread-safe.
 */
final class PlanningPause {
  private static final int FILES_PER_SECOND = 100;
  private static final long SECONDS_MAX = 600;

  private Inputs fruitless;
  private long untilMs;

  /** Comparing them is quick while the region keeps its list of files. */
  record Inputs(
      long durableIndex,
      long lastDeletion,
      Optional<List<PipeFloor>> floors,
      Optional<DatabaseTtl> ttl,
      List<SealedFile> files) {}

  synchronized void begin(Inputs inputs, long nowMs) {
    fruitless = inputs;
    untilMs =
        nowMs
            + TimeUnit.SECONDS.toMillis(
                Math.min(SECONDS_MAX, inputs.files().size() / FILES_PER_SECOND));
  }

  synchronized boolean lasts(Supplier<Inputs> present, long nowMs) {
    return fruitless != null && nowMs < untilMs && fruitless.equals(present.get());
  }
}
