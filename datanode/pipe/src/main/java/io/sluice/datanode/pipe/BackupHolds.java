package io.sluice.datanode.pipe;

import io.sluice.common.rpc.Catalog;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.quota.SpaceQuotas;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FileExpiry;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.sync.sender.SyncSender;
import io.sluice.sync.sender.core.BackupHold;
import io.sluice.sync.sender.core.FormerDeliveries;
import io.sluice.sync.sender.port.BackupListener;
import io.sluice.sync.sender.report.Shipped;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps delivered files until their receivers have backed them up, as long as there is room for
 * them (ADR 100). Thread-safe.
 */
public final class BackupHolds implements BackupListener {

  /**
   * While space is short, each call of {@link #makeRoom} gives up this fraction of the kept files.
   */
  private static final int GIVEN_UP_PART = 8;

  private static final double QUOTA_SHARE_MAX = 0.8;

  private final LocalRegions regions;
  private final SyncSender sender;
  private final Supplier<Catalog> catalog;
  private final BackupHoldsFile file;

  private final Map<Long, BackupHold> holds;

  /** The content of the file. */
  private Map<Long, BackupHold> saved;

  /**
   * By region, the log index up to which files are no longer kept although they are in no backup.
   */
  private volatile Map<UUID, Long> givenUp = Map.of();

  private volatile BooleanSupplier diskShort = () -> false;
  private volatile FileExpiry expiry = FileExpiry.NEVER;

  BackupHolds(LocalRegions regions, SyncSender sender, Supplier<Catalog> catalog, Path file) {
    this.regions = regions;
    this.sender = sender;
    this.catalog = catalog;
    this.file = new BackupHoldsFile(file);

    this.saved = this.file.read();
    this.holds = new ConcurrentHashMap<>(saved);
  }

  /** Sets the condition under which the disk needs the space, and the TTLs that can free it. */
  public void giveUpWhile(BooleanSupplier condition, FileExpiry ttls) {
    diskShort = condition;
    expiry = ttls;
  }

  /** Returns whether some points that are in no backup may have been removed. */
  public boolean hasGivenUp() {
    return !givenUp.isEmpty();
  }

  /** Returns the floor of a pipe with what is kept for a backup, and without what was given up. */
  PipeFloor adjust(PipeFloor floor, Shipped pipe, UUID region) {
    long released = givenUp.getOrDefault(region, 0L);
    PipeFloor kept = floor.keepingAfter(Math.max(backedUpTo(pipe.pipeNumber(), region), released));
    return pipe.receiver() == null && released > 0
        ? kept.releasingUpTo(Math.min(released, deliveredTo(pipe, region)))
        : kept;
  }

  /** Returns what a region keeps although no pipe may select it any more. */
  Optional<PipeFloor> floorOfUnselected(LocalRegion region) {
    long after = Math.max(unselectedAfter(region), givenUp.getOrDefault(region.id(), 0L));
    return after == Long.MAX_VALUE
        ? Optional.empty()
        : Optional.of(new PipeFloor(Long.MAX_VALUE, Long.MAX_VALUE, true).keepingAfter(after));
  }

  private long unselectedAfter(LocalRegion region) {
    return holds.entrySet().stream()
        .flatMap(hold -> unselected(region, hold.getKey(), hold.getValue()).stream())
        .mapToLong(deliveries -> deliveries.keptAfter(WallClock.SYSTEM.nowMs()))
        .reduce(Long.MAX_VALUE, Math::min);
  }

  private Optional<UnselectedDeliveries> unselected(
      LocalRegion region, long pipe, BackupHold hold) {
    return sender.scopeOf(pipe).map(scope -> new UnselectedDeliveries(region, pipe, scope, hold));
  }

  /** Logs what a restored receiver lacks of earlier selections. One thread calls this regularly. */
  void recordLosses() {
    holds.forEach(
        (pipe, hold) -> {
          if (hold.former().filter(FormerDeliveries::lost).isPresent()
              && sender.scopeOf(pipe).isPresent()
              && regions.all().stream()
                  .filter(region -> !recordLoss(region, pipe, hold))
                  .toList()
                  .isEmpty()) {
            holds.replace(pipe, hold, hold.withoutFormer());
          }
        });
  }

  /** Returns whether this node has nothing left to record in a region. */
  @SuppressWarnings("FutureReturnValueIgnored") // The next call repeats a proposal that has failed.
  private boolean recordLoss(LocalRegion region, long pipe, BackupHold hold) {
    if (!region.leads()) {
      return region.leader().isPresent();
    }
    Optional<Loss> loss =
        unselected(region, pipe, hold)
            .flatMap(deliveries -> deliveries.unrecordedLoss(WallClock.SYSTEM.nowMs()));
    loss.ifPresent(found -> region.propose(new LogEntry.RecordRemovals(Removals.of(found))));
    return loss.isEmpty();
  }

  /** After a restart, a pipe has no position until its receiver answers. */
  private long deliveredTo(Shipped pipe, UUID region) {
    return pipe.receiver() != null
        ? pipe.position()
        : holds.getOrDefault(pipe.pipeNumber(), BackupHold.EXPECTED).lastPosition(region);
  }

  /** Returns the log index after which some restored receiver would need the files of a region. */
  long backedUpTo(UUID region) {
    return sender.shipped(region).stream()
        .mapToLong(pipe -> backedUpTo(pipe.pipeNumber(), region))
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Notes that the delivered points up to a log index are being freed. */
  synchronized void giveUp(UUID region, long index) {
    if (index > backedUpTo(region)) {
      Map<UUID, Long> next = new HashMap<>(givenUp);
      next.merge(region, index, Math::max);
      givenUp = next;
    }
  }

  private long backedUpTo(long pipeNumber, UUID region) {
    BackupHold hold = holds.get(pipeNumber);
    return hold == null ? Long.MAX_VALUE : hold.backedUpTo(region);
  }

  @Override
  public void expect(long pipeNumber, BackupRounds rounds) {
    int selection = sender.scopeOf(pipeNumber).map(PipeScope::revision).orElse(0);
    holds.merge(
        pipeNumber,
        BackupHold.EXPECTED,
        (known, first) -> known.isOutdatedBy(rounds) ? known.restored(selection) : known);
  }

  @Override
  public void forget(long pipeNumber) {
    holds.remove(pipeNumber);
  }

  @Override
  public Consumer<BackupRounds> beforeHeartbeat(long pipeNumber, int selectionRevision) {
    Map<UUID, Long> positions = new HashMap<>();
    if (holds.containsKey(pipeNumber)) {
      for (LocalRegion region : regions.all()) {
        sender.shipped(region.id()).stream()
            .filter(pipe -> pipe.pipeNumber() == pipeNumber)
            .forEach(
                pipe ->
                    positions.put(
                        region.id(),
                        Math.max(
                            0,
                            region.image().quarantine().deliveredTo(pipeNumber, pipe.position()))));
      }
    }
    return rounds -> answered(pipeNumber, rounds, selectionRevision, positions);
  }

  private void answered(
      long pipeNumber, BackupRounds rounds, int selectionRevision, Map<UUID, Long> positions) {
    if (rounds.isScheduled()) {
      expect(pipeNumber, rounds);
    }
    BackupHold before = holds.get(pipeNumber);
    if (before == null) {
      return;
    }
    if (before.isOutdatedBy(rounds) || !rounds.isScheduled()) {
      sender.forgetPositions(pipeNumber);
    }
    BackupHold after = before.after(rounds, selectionRevision, positions);
    holds.computeIfPresent(pipeNumber, (pipe, old) -> rounds.isScheduled() ? after : null);
    BackupHold stored = saved.getOrDefault(pipeNumber, BackupHold.EXPECTED);
    if (after.isWorthSaving(stored) || hasDeliveredFile(stored, after)) {
      saved = Map.copyOf(holds);
      file.write(saved);
    }
  }

  /**
   * Streamed rows advance a position at each heartbeat, which is not worth a write to flash memory.
   */
  private boolean hasDeliveredFile(BackupHold before, BackupHold after) {
    return regions.all().stream()
        .anyMatch(
            region ->
                region
                    .image()
                    .firstFileAfter(before.lastPosition(region.id()))
                    .filter(next -> next.end() <= after.lastPosition(region.id()))
                    .isPresent());
  }

  /**
   * Gives up the oldest kept files of the regions that lack space. One thread calls this regularly.
   */
  synchronized void makeRoom() {
    if (holds.isEmpty()) {
      givenUp = Map.of();
      return;
    }
    boolean lacksSpace = diskShort.getAsBoolean();
    Map<UUID, Long> next = new HashMap<>();
    for (LocalRegion region : regions.all()) {
      List<Shipped> pipes = sender.shipped(region.id());
      long backedUp = Math.min(backedUpTo(region.id()), unselectedAfter(region));
      long delivered =
          pipes.stream()
              .mapToLong(pipe -> deliveredTo(pipe, region.id()))
              .reduce(Long.MAX_VALUE, Math::min);
      long after = Math.max(backedUp, givenUp.getOrDefault(region.id(), 0L));
      long released =
          lacksSpace || isNearQuota(region) ? endOfOldest(region, after, delivered) : after;
      if (released > backedUp) {
        next.put(region.id(), released);
      }
    }
    givenUp = next;
  }

  /** Only a file with expired or deleted points can free space. */
  private long endOfOldest(LocalRegion region, long after, long upTo) {
    RegionImage image = region.image();
    long expiredBefore =
        expiry
            .of(region.database())
            .map(now -> now.firstTime(now.ttl().shortestMs()))
            .orElse(Long.MIN_VALUE);
    long[] ends =
        image.files().stream()
            .filter(
                file -> file.times().first() < expiredBefore || file.end() <= image.lastDeletion())
            .mapToLong(SealedFile::end)
            .filter(end -> after < end && end <= upTo)
            .toArray();
    return ends.length == 0 ? after : ends[ends.length / GIVEN_UP_PART];
  }

  private boolean isNearQuota(LocalRegion region) {
    Catalog current = catalog.get();
    double bytes = region.image().files().stream().mapToDouble(SealedFile::lengthBytes).sum();
    for (var quota : SpaceQuotas.over(current, region.database()).entrySet()) {
      long siblings =
          current.getRegions().stream()
              .filter(other -> SpaceQuotas.covers(quota.getKey(), other.getDatabase()))
              .count();
      if (bytes * siblings > QUOTA_SHARE_MAX * quota.getValue().getDiskBytes()) {
        return true;
      }
    }
    return false;
  }
}
