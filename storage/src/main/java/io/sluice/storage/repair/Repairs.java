package io.sluice.storage.repair;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the rows that senders bring for corrupt files of regions led here. When all regions of
 * the sender have brought theirs, the rows replace the file, one file at a time. Rows are forgotten
 * after an hour, and when the process ends; then they are brought again. Thread-safe.
 */
public final class Repairs implements AutoCloseable {
  /** The log of senders and receivers. */
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private static final int KEPT_MAX = 64;
  private static final long KEPT_MS = 3_600_000;

  /** Shorter than another node waits for an answer. */
  private static final long WAIT_MS = 5_000;

  /** A complete region ID would let another sender use that region's position. */
  private static final int REGION_ID_CHARS = 8;

  private final CorruptFileReplacement corruptFileReplacement;
  private final MonotonicClock clock;
  private final Map<Key, Kept> kept = new HashMap<>();
  private final Lane worker = Lane.serial("file-repair");

  private record Key(UUID region, long end, int crc32c) {}

  /** Guarded by the map's owner. */
  private static final class Kept {
    private final Path staging;
    private final Map<Source, BroughtRows> rows = new HashMap<>();
    private long touchedAtMs;

    /** Null until all rows are there. */
    private Future<Repaired> work;

    Kept(Path staging) {
      this.staging = staging;
    }

    boolean works() {
      return work != null && !work.isDone();
    }

    /** Removes the rows' files, which nobody uses. */
    void discard() {
      rows.values().forEach(one -> Repairs.discard(staging, one));
    }
  }

  public Repairs(CorruptFileReplacement corruptFileReplacement, MonotonicClock clock) {
    this.corruptFileReplacement = corruptFileReplacement;
    this.clock = clock;
  }

  /**
   * Adds the rows of one region of the sender. When all regions have brought theirs, waits a moment
   * for the repair; {@link Repaired.State#WORKS}: ask again with the same rows.
   *
   * @param region led here
   */
  public Repaired bring(LocalRegion region, BroughtRows brought) {
    Future<Repaired> work;
    synchronized (this) {
      long nowMs = clock.nowMs();
      Key key = new Key(region.id(), brought.end(), brought.crc32c());
      forgetOld(nowMs, key, brought.source());
      Kept own = kept.get(key);
      if (own == null || own.work == null) {
        SealedFile corrupt = corrupt(region, brought).orElse(null);
        if (corrupt == null) {
          discard(region.stagingFolder(), brought);
          return Repaired.not("the file is no longer corrupt, or it belongs to another replica");
        }
        if (own == null
            && kept.values().stream().filter(one -> one.work == null || one.works()).count()
                >= KEPT_MAX
            && brought.source() != null) {
          discard(region.stagingFolder(), brought);
          return Repaired.not(KEPT_MAX + " corrupt files are already being repaired");
        }
        own = kept.computeIfAbsent(key, fresh -> new Kept(region.stagingFolder()));
        boolean local = brought.source() == null;
        if (!local) {
          own.rows.put(brought.source(), brought);
        }
        Set<Source> missing = missing(region, corrupt, own);
        if (!missing.isEmpty() && !local) {
          own.touchedAtMs = nowMs;
          return new Repaired(Repaired.State.WAITS, waits(missing));
        }
        List<BroughtRows> all = List.copyOf(own.rows.values());
        boolean complete = missing.isEmpty() && !all.isEmpty();
        own.work = worker.submit(() -> repair(region, corrupt, all, complete, brought.force()));
      }
      own.touchedAtMs = nowMs;
      work = own.work;
    }
    return await(region, brought, work);
  }

  /**
   * @param key of the file that {@code source} has just brought rows for: theirs have taken the
   *     place of its earlier ones
   */
  private void forgetOld(long nowMs, Key key, Source source) {
    Iterator<Map.Entry<Key, Kept>> all = kept.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Key, Kept> one = all.next();
      Kept rows = one.getValue();
      if (nowMs - rows.touchedAtMs >= KEPT_MS && !rows.works()) {
        if (one.getKey().equals(key)) {
          rows.rows.remove(source);
        }
        rows.discard();
        all.remove();
      }
    }
  }

  private static void discard(Path staging, BroughtRows rows) {
    if (rows.stagedName() != null) {
      try {
        Files.deleteIfExists(staging.resolve(rows.stagedName()));
      } catch (IOException e) {
        LOG.warn("{} stays in {} until the next start", rows.stagedName(), staging, e);
      }
    }
  }

  private static Optional<SealedFile> corrupt(LocalRegion region, BroughtRows brought) {
    return region.corrupt().stream()
        .filter(file -> file.end() == brought.end() && file.crc32c() == brought.crc32c())
        .filter(
            file ->
                brought.source() == null || file.route().broughtBy(brought.source().clusterId()))
        .findFirst();
  }

  /** A file may hold rows of every region that has ever fed this one. */
  private static Set<Source> missing(LocalRegion region, SealedFile corrupt, Kept own) {
    Set<Source> missing = new HashSet<>();
    region
        .image()
        .appliedPositions()
        .forEach(
            (source, record) -> {
              if (corrupt.route().broughtBy(source.clusterId())
                  && !record.isDropped()
                  && !source.isFetch()
                  && !own.rows.containsKey(source)) {
                missing.add(source);
              }
            });
    return missing;
  }

  private static String waits(Set<Source> missing) {
    return "kept; it waits for the rows of the sender's region(s) "
        + missing.stream()
            .map(source -> source.regionId().toString().substring(0, REGION_ID_CHARS))
            .sorted()
            .collect(Collectors.joining(", "))
        + "; when its database was dropped there, none come: bring the file back from a backup, or run REPAIR REGIONS at the receiver";
  }

  private Repaired repair(
      LocalRegion region,
      SealedFile corrupt,
      List<BroughtRows> brought,
      boolean complete,
      boolean force) {
    try {
      Repaired repaired = corruptFileReplacement.repair(region, corrupt, brought, complete, force);
      LOG.warn("Region {} of {}: {}", region.id(), region.database(), repaired.text());
      return repaired;
    } catch (IOException | StatusException | RuntimeException e) {
      LOG.error(
          "Region {} of {}: corrupt file {} stays as it is",
          region.id(),
          region.database(),
          corrupt.path(),
          e);
      return Repaired.not(corrupt.path() + " stays as it is: " + e.getMessage());
    }
  }

  private Repaired await(LocalRegion region, BroughtRows brought, Future<Repaired> work) {
    try {
      Repaired repaired = work.get(WAIT_MS, TimeUnit.MILLISECONDS);
      if (repaired.state() == Repaired.State.NOT) {
        forget(region, brought, work);
      }
      return repaired;
    } catch (TimeoutException e) {
      return new Repaired(Repaired.State.WORKS, "");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Repaired.not("this node is closing");
    } catch (ExecutionException e) {
      throw new IllegalStateException("a repair answers by itself why it failed", e);
    }
  }

  /** Forgets a failed repair. Its rows stay for the operator who then accepts a loss. */
  private synchronized void forget(LocalRegion region, BroughtRows brought, Future<Repaired> work) {
    Key key = new Key(region.id(), brought.end(), brought.crc32c());
    Kept own = kept.get(key);
    if (own != null && own.work == work) {
      own.work = null;
      if (own.rows.isEmpty()) {
        kept.remove(key);
      }
    }
  }

  @Override
  public void close() {
    worker.shutdownNow();
  }
}
