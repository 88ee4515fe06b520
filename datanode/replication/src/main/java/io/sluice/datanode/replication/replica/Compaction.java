package io.sluice.datanode.replication.replica;

import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.compact.CompactionPlan;
import io.sluice.storage.region.compact.DeviceExpiryPlan;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.FileExpiry;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.compact.UnsentDropPlan;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import io.sluice.storage.region.store.FileDevices;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's files become fewer: every replica carries out what the log orders, and a leader
 * orders what its files and the pipes allow. One order at a time. Thread-safe; nothing here blocks.
 */
public final class Compaction {
  private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

  /** A merge that failed is tried again after this. */
  private static final long RETRY_MS = 30_000;

  private static final TsFileCutter SERIES_OF = new ChunkCutter(SealOptions.DEFAULT);

  private final UUID id;
  private final Leader leader;
  private final Supplier<RegionStore> store;
  private final Tools tools;
  private final DeviceExpiryPlan expiredDevices =
      new DeviceExpiryPlan(file -> FileDevices.of(file).orElse(Set.of()));

  /** On one thread at most: the others are for other regions. */
  private final AtomicBoolean working = new AtomicBoolean();

  private final AtomicBoolean proposing = new AtomicBoolean();

  /** There may be more to do than {@link #work} has seen. */
  private volatile boolean again;

  private volatile long notBeforeMs = Long.MIN_VALUE;

  /** For merges alone: files that only go make the room that these lack. */
  private volatile long mergesNotBeforeMs = Long.MIN_VALUE;

  private volatile boolean closed;

  /**
   * What all replicas of a node share.
   *
   * @param corrupt files that are never merged, so that the damage stays theirs alone
   * @param executor where files are merged
   */
  public record Tools(
      FileTools files,
      PipeFloors floors,
      Supplier<FileExpiry> expiry,
      CorruptFileRegister corrupt,
      Executor executor,
      MonotonicClock clock) {}

  /** The replica as a leader. */
  interface Leader {
    boolean leads();

    /** What every other member has committed, as far as is known. */
    long slowestCommit() throws IOException;

    /** Into the log, done or not when it returns. */
    void propose(LogEntry entry, Runnable done);
  }

  Compaction(UUID id, Leader leader, Supplier<RegionStore> store, Tools tools) {
    this.id = id;
    this.leader = leader;
    this.store = store;
    this.tools = tools;
  }

  void close() {
    closed = true;
  }

  /** An entry was applied that may have been an order. */
  void ordered() {
    if (tools.files().merger() != null && store.get().mergeWaits()) {
      look();
    }
  }

  /**
   * Whether an order may be due, or one may wait. Of thousands of idle regions nearly all have
   * nothing to do, and find that out on the thread that looks after them.
   */
  private boolean mayHaveWork() {
    RegionStore now = store.get();
    return now.mergeWaits()
        || CompactionPlan.possible(now.durable())
        || tools.floors().hasExcess(id)
        || expired(now);
  }

  private boolean expired(RegionStore now) {
    long firstTimeMs = firstTimeMs(now.durable(), now.identity().database());
    for (SealedFile file : now.durable().files()) {
      if (file.times().last() < firstTimeMs) {
        return true;
      }
    }
    return expiry(now.durable())
        .byDevice(now.identity().database())
        .filter(expiry -> !expiredDevices.candidates(now.durable(), expiry).isEmpty())
        .isPresent();
  }

  /** The manifest has come further, or some time has passed. */
  void look() {
    if (tools.files().merger() == null
        || closed
        || tools.clock().nowMs() < notBeforeMs
        || !mayHaveWork()) {
      return;
    }
    again = true;
    if (!working.compareAndSet(false, true)) {
      return;
    }
    try {
      tools.executor().execute(this::work);
    } catch (RejectedExecutionException e) {
      working.set(false);
      LOG.debug("The host is closing, or has no thread now", e);
    }
  }

  private void work() {
    again = false;
    try {
      workOnce();
    } finally {
      working.set(false);
      if (again) {
        look();
      }
    }
  }

  private void workOnce() {
    try {
      RegionStore now = store.get();
      while (now.mergeNext(tools.files().merger(), tools.files().removed())) {
        LOG.debug("Region {}: {} files", id, now.durable().files().size());
      }
      if (leader.leads() && !now.mergeOrdered() && proposing.compareAndSet(false, true)) {
        order(now);
      }
    } catch (SealedFileMerger.CalledOffException e) {
      LOG.debug("Region {}: is closing", id, e);
    } catch (SealedFileMerger.NoRoomException e) {
      mergesNotBeforeMs = tools.clock().nowMs() + RETRY_MS;
      again = true;
      LOG.warn("Region {}: {}; trying again in {} ms", id, e.getMessage(), RETRY_MS);
    } catch (CorruptFileException e) {
      tools.corrupt().suspect(e.path());
      store.get().passOverMerge();
      LOG.error("Region {}: {} is corrupt and stays as it is", id, e.path(), e);
    } catch (IOException | RuntimeException | Error e) {
      notBeforeMs = tools.clock().nowMs() + RETRY_MS;
      if (!closed) {
        LOG.warn("Region {}: files could not be merged; trying again in {} ms", id, RETRY_MS, e);
      }
    }
  }

  private Optional<? extends LogEntry.FileOrder> plan(
      RegionImage durable, List<PipeFloor> floors, long settledIndex, long firstTimeMs) {
    Optional<LogEntry.Expire> expire = ExpiryPlan.next(durable, floors, settledIndex, firstTimeMs);
    if (expire.isPresent() || tools.clock().nowMs() < mergesNotBeforeMs) {
      return expire;
    }
    Optional<LogEntry.Compact> merge =
        CompactionPlan.next(
            durable, floors, settledIndex, file -> tools.corrupt().holds(file.path()));
    return merge.isPresent() ? merge : expireDevices(durable, floors, settledIndex);
  }

  /** A corrupt file cannot be rewritten, and newer files wait for it. */
  private Optional<LogEntry.ExpireDevices> expireDevices(
      RegionImage durable, List<PipeFloor> floors, long settledIndex) {
    return expiry(durable)
        .byDevice(store.get().identity().database())
        .flatMap(
            expiry -> {
              long last =
                  durable.files().stream()
                      .filter(file -> tools.corrupt().holds(file.path()))
                      .mapToLong(file -> file.end() - 1)
                      .reduce(ExpiryPlan.lastUnneeded(durable, floors, settledIndex), Math::min);
              return expiredDevices.next(durable, last, expiry);
            });
  }

  /**
   * What is left of a dropped database goes as a whole; another one of its name has other times.
   */
  private long firstTimeMs(RegionImage durable, String database) {
    return expiry(durable).firstTimeMs(database, durable);
  }

  private FileExpiry expiry(RegionImage durable) {
    return durable.dropped() ? FileExpiry.NEVER : tools.expiry().get();
  }

  /** Frees space by removing expired files or, if the operator has chosen that, the oldest ones. */
  private Optional<LogEntry.DropUnsent> dropUnsent(
      RegionImage durable, long settledIndex, long firstTimeMs) throws IOException {
    Optional<Excess> excess = tools.floors().takeExcess(id);
    UnsentDropPlan plan =
        excess.map(one -> UnsentDropPlan.of(durable, settledIndex, one, firstTimeMs)).orElse(null);
    if (plan == null) {
      return Optional.empty();
    }
    Set<SeriesKey> series = new HashSet<>();
    for (SealedFile file : plan.unsent()) {
      SERIES_OF.series(file.path()).forEach(info -> series.add(info.key()));
    }
    UnsentDrop drop = plan.drop(series.size(), WallClock.SYSTEM.nowMs());
    LOG.warn(
        "Region {}: its {} oldest files go to make room; {} of them, {} bytes of {} series, before"
            + " all pipes have sent them",
        id,
        plan.files().size(),
        plan.unsent().size(),
        drop.bytes(),
        drop.series());
    return Optional.of(new LogEntry.DropUnsent(drop));
  }

  private void order(RegionStore now) throws IOException {
    RegionImage durable = now.durable();
    boolean proposed = false;
    try {
      long settledIndex = Math.min(leader.slowestCommit(), durable.index());
      long firstTimeMs = firstTimeMs(durable, now.identity().database());
      Optional<? extends LogEntry.FileOrder> next = dropUnsent(durable, settledIndex, firstTimeMs);
      if (next.isEmpty()) {
        next =
            tools
                .floors()
                .of(id)
                .flatMap(floors -> plan(durable, floors, settledIndex, firstTimeMs));
      }
      if (next.isPresent()) {
        proposed = true;
        leader.propose(next.get(), () -> proposing.set(false));
      }
    } finally {
      if (!proposed) {
        proposing.set(false);
      }
    }
  }
}
