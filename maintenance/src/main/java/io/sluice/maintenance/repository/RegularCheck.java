package io.sluice.maintenance.repository;

import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.Transfers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies a share of a repository in each run, so that no run takes much longer than the others.
 *
 * @param runInterval the usual time between two backups
 * @param cycle the time in which every object is verified once, if the budget allows it
 * @param monthlyBytes the limit of the downloads in each calendar month in UTC
 */
public record RegularCheck(Duration runInterval, Duration cycle, long monthlyBytes) {
  private static final Logger LOG = LoggerFactory.getLogger(RegularCheck.class);
  private static final double MONTH_DAYS = 30.44;

  /** Each backup verifies objects until it reaches one of these, even if fewer are due. */
  private static final long BYTES_MIN = 16 << 20;

  private static final int OBJECTS_MIN = 100;

  /**
   * The objects that one run verifies.
   *
   * @param charged the progress before the downloads. It is committed first, so that no failure
   *     lets the checks exceed their budget.
   * @param last the object after which the next share begins
   */
  record Share(List<ObjectName> objects, BackupCatalog.Check charged, ObjectName last) {
    long bytes() {
      return objects.stream().mapToLong(ObjectName::bytes).sum();
    }

    BackupCatalog.Check verifiedAt(long nowMs, Set<ObjectName> damaged) {
      return new BackupCatalog.Check(nowMs, last, damaged, charged.monthMs(), charged.used());
    }
  }

  /** Returns the fraction of the objects that is due in each run. */
  double fractionPerRun() {
    return (double) runInterval.toMillis() / cycle.toMillis();
  }

  /** Returns how many days it takes to verify all objects. */
  int daysFor(Inventory inventory) {
    double cycleDays = (double) cycle.toMillis() / Duration.ofDays(1).toMillis();
    return (int) Math.ceil(Math.max(cycleDays, bytesOf(inventory) / monthlyBytes * MONTH_DAYS));
  }

  private static double bytesOf(Inventory inventory) {
    return inventory.objects().stream().mapToDouble(ObjectName::bytes).sum();
  }

  /**
   * Chooses the next objects, and those that were damaged, which somebody may have repaired.
   *
   * @param first whether this is the first run of a backup
   */
  Share choose(Inventory inventory, BackupCatalog.Check stored, boolean first, long nowMs) {
    BackupCatalog.Check before = inMonthOf(nowMs, stored);
    long allowedBytes = allowedUntil(nowMs, before.monthMs()) - before.used().checkedBytes();
    // After an outage, a new backup is more urgent than the checks that were missed.
    double elapsedMs = Math.min(Math.abs(nowMs - before.atMs()), 2 * runInterval.toMillis());
    double accruedBytes = elapsedMs / (MONTH_DAYS * Duration.ofDays(1).toMillis()) * monthlyBytes;
    Set<ObjectName> chosen = new LinkedHashSet<>();
    long bytes = 0;
    for (ObjectName name : before.damaged()) {
      if (inventory.isIntact(name)
          && bytes + name.bytes() <= Math.min(allowedBytes, (long) (accruedBytes / 2))) {
        chosen.add(name);
        bytes += name.bytes();
      }
    }
    double due = chosen.size() + inventory.objects().size() * elapsedMs / cycle.toMillis();
    ObjectName last = before.last();
    Iterator<ObjectName> next = inventory.after(last).iterator();
    while (next.hasNext()
        && (chosen.size() < due || (first && bytes < BYTES_MIN && chosen.size() < OBJECTS_MIN))) {
      ObjectName name = next.next();
      if (inventory.isIntact(name) && !chosen.contains(name) && name.bytes() <= monthlyBytes / 2) {
        if (bytes + name.bytes() > allowedBytes) {
          break;
        }
        chosen.add(name);
        bytes += name.bytes();
      }
      last = name;
    }
    return new Share(List.copyOf(chosen), before.plus(new BackupUsage(0, 0, 0, bytes)), last);
  }

  /** The clock of one node may be in the next month already, which must not renew the budget. */
  private static BackupCatalog.Check inMonthOf(long nowMs, BackupCatalog.Check check) {
    long monthMs = startOfMonth(nowMs, 0);
    return check.monthMs() == monthMs
            || check.monthMs() == startOfMonth(nowMs + Duration.ofDays(1).toMillis(), 0)
        ? check
        : new BackupCatalog.Check(
            check.atMs(), check.last(), check.damaged(), monthMs, BackupUsage.NONE);
  }

  /** The budget becomes available evenly, and slightly ahead of the time. */
  private long allowedUntil(long nowMs, long monthMs) {
    double passed =
        (double) Math.max(0, nowMs + runInterval.toMillis() - monthMs)
            / (startOfMonth(monthMs, 1) - monthMs);
    return Math.min(monthlyBytes, (long) (BYTES_MIN + monthlyBytes * passed));
  }

  private static long startOfMonth(long atMs, int monthsLater) {
    return YearMonth.from(Instant.ofEpochMilli(atMs).atOffset(ZoneOffset.UTC))
        .plusMonths(monthsLater)
        .atDay(1)
        .atStartOfDay(ZoneOffset.UTC)
        .toInstant()
        .toEpochMilli();
  }

  /** Downloads a share, and returns the progress after it. */
  static BackupCatalog.Check verify(Repository repository, Share share, long nowMs)
      throws IOException {
    Set<ObjectName> damaged = ConcurrentHashMap.newKeySet();
    damaged.addAll(share.charged().damaged());
    try (var downloads = new Transfers()) {
      for (ObjectName name : share.objects()) {
        downloads.start(
            () -> {
              if (isReadable(repository, name)) {
                damaged.remove(name);
              } else {
                damaged.add(name);
              }
            });
      }
      downloads.await();
    }
    return share.verifiedAt(nowMs, damaged);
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
