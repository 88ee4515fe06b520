package io.sluice.datanode.replication.replica;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the aliases in {@link LogEntry.Restricted} entries at a region's leader (ADR 30).
 *
 * <p>Aliases are resolved when an entry is applied. The check is valid at that time because no
 * entry that adds an alias enters the log between the checked state and the restricted entry.
 * Thread-safe.
 */
final class AliasGuard {
  private final Supplier<RegionImage> image;
  private final long waitMs;
  private final ReadWriteLock order = new ReentrantReadWriteLock();

  /**
   * Completes when the appended entries that add aliases are applied. Guarded by {@link #order}.
   */
  private CompletableFuture<?> aliasesApplied = CompletableFuture.completedFuture(null);

  /** Appends an entry to the log, and returns when its place in the log is fixed. */
  @FunctionalInterface
  interface Appender {
    CompletableFuture<ApplyResult> append(LogEntry entry)
        throws StatusException, IOException, InterruptedException;
  }

  AliasGuard(Supplier<RegionImage> image, long waitMs) {
    this.image = image;
    this.waitMs = waitMs;
  }

  /** Returns the entry as it is logged. */
  static LogEntry unrestricted(LogEntry entry) {
    return entry instanceof LogEntry.Restricted restricted ? restricted.entry() : entry;
  }

  /**
   * Appends any entry.
   *
   * @throws StatusException with status 803 if an alias leads outside the entry's restriction
   */
  CompletableFuture<ApplyResult> append(LogEntry entry, Appender log)
      throws StatusException, IOException, InterruptedException {
    boolean addsAlias = mayAddAlias(unrestricted(entry));
    if (!addsAlias && !(entry instanceof LogEntry.Restricted)) {
      return log.append(entry);
    }
    Lock lock = addsAlias ? order.writeLock() : order.readLock();
    lock.lockInterruptibly();
    try {
      if (entry instanceof LogEntry.Restricted restricted) {
        if (!awaitAliases()) {
          return CompletableFuture.completedFuture(
              new ApplyResult.Unavailable(
                  StatusCode.WRITE_REJECTED,
                  "The request cannot be authorized because a change of aliases has not finished. Try again."));
        }
        check(restricted);
      }
      CompletableFuture<ApplyResult> result = log.append(unrestricted(entry));
      if (addsAlias) {
        aliasesApplied = CompletableFuture.allOf(aliasesApplied, result);
      }
      return result;
    } finally {
      lock.unlock();
    }
  }

  private boolean awaitAliases() throws InterruptedException {
    try {
      aliasesApplied.get(waitMs, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a proposal never completes exceptionally", e);
    }
  }

  private void check(LogEntry.Restricted restricted) throws StatusException {
    Optional<SeriesKey> forbidden =
        aliasTargets(image.get(), restricted.entry())
            .filter(key -> restricted.granted().stream().noneMatch(one -> one.matches(key.path())))
            .findAny();
    if (forbidden.isPresent()) {
      throw new StatusException(
          StatusCode.NO_PERMISSION,
          "No permissions for this operation: a name in device "
              + forbidden.get().device()
              + " is now the alias of a series for which the user lacks the privilege");
    }
  }

  /** Returns the series that an entry names by an alias. */
  private static Stream<SeriesKey> aliasTargets(RegionImage image, LogEntry entry) {
    if (entry instanceof LogEntry.InsertTablet tablet) {
      return ofColumns(image, tablet.device(), tablet.columns());
    } else if (entry instanceof LogEntry.InsertRows insert) {
      return insert.rows().stream().flatMap(row -> ofColumns(image, row.device(), row.columns()));
    } else if (entry instanceof LogEntry.AlterSeries alter) {
      return ofNames(image, alter.series().device(), Stream.of(alter.series().measurement()));
    } else if (entry instanceof LogEntry.SetDataType set) {
      return ofColumns(image, set.change().device(), List.of(set.change().spec()));
    } else if (entry instanceof LogEntry.DeleteSeries delete) {
      return ofPatterns(image, delete.patterns());
    } else if (entry instanceof LogEntry.DeleteData delete) {
      return ofPatterns(image, delete.patterns());
    }
    return Stream.empty();
  }

  private static Stream<SeriesKey> ofColumns(
      RegionImage image, String device, List<SeriesSpec> columns) {
    return ofNames(image, device, columns.stream().map(SeriesSpec::measurement));
  }

  private static Stream<SeriesKey> ofNames(RegionImage image, String device, Stream<String> names) {
    DeviceSchema schema = image.schema().get(device);
    return schema == null
        ? Stream.empty()
        : names
            .filter(name -> !schema.measurement(name).equals(name))
            .map(name -> new SeriesKey(device, schema.measurement(name)));
  }

  private static Stream<SeriesKey> ofPatterns(RegionImage image, List<PathPattern> patterns) {
    return image.series(patterns).stream()
        .filter(series -> series.properties().alias() != null)
        .map(SeriesInfo::key)
        .filter(key -> patterns.stream().noneMatch(pattern -> pattern.matches(key.path())));
  }

  private static boolean mayAddAlias(LogEntry entry) {
    return (entry instanceof LogEntry.AlterSeries alter
            && alter.change() instanceof PropertyChange.Upsert upsert
            && upsert.alias() != null)
        || (entry instanceof LogEntry.CreateSeries create
            && create.series().stream().anyMatch(series -> series.properties().alias() != null))
        || entry instanceof LogEntry.LoadProperties;
  }
}
