package io.sluice.datanode.replication.scrub;

import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.scrub.BackedUpFiles;
import io.sluice.storage.region.scrub.NoIntactCopyException;
import io.sluice.storage.region.scrub.RepairWindow;
import io.sluice.storage.region.store.FileReplacement;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Replaces a corrupt file by its copy in a backup. A search costs requests at the store, so it is
 * repeated far less often than the repair from a replica. Used by the scrubber's thread only.
 */
final class RepairFromBackup {
  private static final long AFTER_FAILURE_MS = 60_000;
  private static final long AFTER_ABSENCE_MS = 24 * 3_600_000L;

  private final BackedUpFiles backups;
  private final Consumer<Path> removed;
  private final MonotonicClock clock;

  /** The files that the backups could not supply. */
  private final Map<SealedFile, Refusal> absent = new HashMap<>();

  /** Concerns all files. Null unless the store has failed. */
  private Refusal outage;

  /** An answer that is repeated for some time without asking. */
  private record Refusal(String reason, long untilMs) {}

  RepairFromBackup(BackedUpFiles backups, Consumer<Path> removed, MonotonicClock clock) {
    this.backups = backups;
    this.removed = removed;
    this.clock = clock;
  }

  /** Lets the next repairs ask the store, whatever it has answered before. */
  void forgetAnswers() {
    absent.clear();
    outage = null;
  }

  /**
   * Returns the number of the backup that has supplied the file.
   *
   * @throws IOException with the reason for which the file stays
   */
  int repair(RegionStore store, SealedFile file) throws IOException {
    long nowMs = clock.nowMs();
    absent.values().removeIf(refusal -> refusal.untilMs() <= nowMs);
    Refusal known = absent.getOrDefault(file, outage);
    if (known != null && nowMs < known.untilMs()) {
      throw new IOException(known.reason());
    }
    FileReplacement arriving = store.replacement();
    try {
      Path target = arriving.begin().resolve(file.path().getFileName());
      int backup = copy(store.identity().regionId(), file, target);
      if (!store.replace(new RepairWindow(List.of(file), List.of(file.at(target))), removed)) {
        throw new IOException("it was merged or removed meanwhile");
      }
      return backup;
    } finally {
      arriving.clear();
    }
  }

  private int copy(UUID region, SealedFile file, Path target) throws IOException {
    try {
      return backups.copy(region, file, target);
    } catch (NoIntactCopyException e) {
      absent.put(file, new Refusal(e.getMessage(), clock.nowMs() + AFTER_ABSENCE_MS));
      throw e;
    } catch (IOException e) {
      outage =
          new Refusal(
              "cannot read the backups: " + e.getMessage(), clock.nowMs() + AFTER_FAILURE_MS);
      throw new IOException(outage.reason(), e);
    }
  }
}
