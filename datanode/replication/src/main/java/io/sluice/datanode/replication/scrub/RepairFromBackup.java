package io.sluice.datanode.replication.scrub;

import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.scrub.RepairWindow;
import io.sluice.storage.region.store.FileReplacement;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Replaces a corrupt file by its copy in a backup. A search costs requests at the store, so it is
 * repeated far less often than the repair from a replica. Used by the scrubber's thread only.
 */
final class RepairFromBackup {
  private static final long AFTER_FAILURE_MS = 60_000;
  private static final long AFTER_ABSENCE_MS = 24 * 3_600_000L;
  private static final String ABSENT = "no scheduled backup has it";

  private final Consumer<Path> removed;
  private final MonotonicClock clock;

  /** When the files that no backup had are sought again. */
  private final Map<SealedFile, Long> absentUntilMs = new HashMap<>();

  private String failure;
  private long failedUntilMs = Long.MIN_VALUE;

  RepairFromBackup(Consumer<Path> removed, MonotonicClock clock) {
    this.removed = removed;
    this.clock = clock;
  }

  /** Lets the next repairs ask the store, whatever it has answered before. */
  void forgetAnswers() {
    absentUntilMs.clear();
    failedUntilMs = Long.MIN_VALUE;
  }

  /**
   * Returns the number of the backup that has supplied the file.
   *
   * @throws IOException with the reason for which the file stays
   */
  int repair(BackedUpFiles backups, RegionStore store, SealedFile file) throws IOException {
    long nowMs = clock.nowMs();
    absentUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
    if (absentUntilMs.containsKey(file)) {
      throw new IOException(ABSENT);
    } else if (nowMs < failedUntilMs) {
      throw new IOException(failure);
    }
    FileReplacement arriving = store.replacement();
    try {
      Path target = arriving.begin().resolve(file.path().getFileName());
      OptionalInt backup = copy(backups, store.identity().regionId(), file, target);
      if (backup.isEmpty()) {
        absentUntilMs.put(file, nowMs + AFTER_ABSENCE_MS);
        throw new IOException(ABSENT);
      }
      if (!store.replace(new RepairWindow(List.of(file), List.of(file.at(target))), removed)) {
        throw new IOException("it was merged or removed meanwhile");
      }
      return backup.getAsInt();
    } finally {
      arriving.clear();
    }
  }

  private OptionalInt copy(BackedUpFiles backups, UUID region, SealedFile file, Path target)
      throws IOException {
    try {
      return backups.copy(region, file, target);
    } catch (IOException e) {
      failure = "cannot read the backups: " + e.getMessage();
      failedUntilMs = clock.nowMs() + AFTER_FAILURE_MS;
      throw new IOException(failure, e);
    }
  }
}
