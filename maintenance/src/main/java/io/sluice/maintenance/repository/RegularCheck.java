package io.sluice.maintenance.repository;

import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.Transfers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies a share of a repository in each run, so that no run takes much longer than the others.
 *
 * @param runInterval the usual time between two backups
 * @param cycle the time in which every object is verified once
 */
public record RegularCheck(Duration runInterval, Duration cycle) {
  private static final Logger LOG = LoggerFactory.getLogger(RegularCheck.class);
  private static final long BYTES_MIN = 16 << 20;

  /**
   * Verifies the next share, and again the objects that were damaged, which somebody may have
   * repaired.
   */
  BackupCatalog.Check run(
      Repository repository, Inventory inventory, BackupCatalog.Check before, long nowMs)
      throws IOException {
    // After an outage, a new backup is more urgent than the checks that were missed.
    double elapsedMs = Math.min(Math.abs(nowMs - before.atMs()), 2 * runInterval.toMillis());
    double totalBytes = inventory.objects().stream().mapToDouble(ObjectName::bytes).sum();
    List<ObjectName> share =
        inventory.after(
            before.last(), Math.max(BYTES_MIN, (long) (totalBytes * elapsedMs / cycle.toMillis())));
    Set<ObjectName> damaged = ConcurrentHashMap.newKeySet();
    try (var downloads = new Transfers()) {
      for (ObjectName name :
          Stream.concat(before.damaged().stream(), share.stream())
              .distinct()
              .filter(inventory::isIntact)
              .toList()) {
        downloads.start(
            () -> {
              if (!isReadable(repository, name)) {
                damaged.add(name);
              }
            });
      }
      downloads.await();
    }
    return new BackupCatalog.Check(
        nowMs, share.isEmpty() ? before.last() : share.get(share.size() - 1), damaged);
  }

  /** One bad sector or archived object must not fail every backup. */
  private static boolean isReadable(Repository repository, ObjectName name) throws IOException {
    try {
      return repository.read(name).isPresent();
    } catch (IOException e) {
      // This fails too if the whole store is down.
      repository.store().get(StoredCatalog.NAME);
      LOG.warn("Cannot read {}: {}", name, FileTrouble.textOf(e));
      return false;
    }
  }
}
