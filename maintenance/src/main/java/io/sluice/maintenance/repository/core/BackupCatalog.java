package io.sluice.maintenance.repository.core;

import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.config.BackupRetention;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The only object of a repository that changes. A run replaces it on the condition that it is
 * unchanged, so the claim of a run makes all later commits of earlier runs fail.
 *
 * @param owner empty until the first run
 * @param run the latest run that has claimed the repository
 * @param sweptTo the unreferenced objects of this run and of earlier ones may be deleted at any
 *     time
 * @param backups the complete backups, in ascending order
 * @param listing where a run has last recorded the chunks, unless there were few
 */
public record BackupCatalog(
    Optional<Owner> owner,
    long run,
    long sweptTo,
    List<Entry> backups,
    Optional<Pending> pending,
    Check check,
    Optional<Listing> listing) {
  public static final BackupCatalog EMPTY =
      new BackupCatalog(
          Optional.empty(),
          0,
          0,
          List.of(),
          Optional.empty(),
          new Check(0, ObjectName.FIRST, Set.of(), 0, BackupUsage.NONE),
          Optional.empty());

  /** The cluster that may write. Each restore of a cluster has another history. */
  public record Owner(UUID cluster, UUID history) {}

  /**
   * A complete backup.
   *
   * @param pinned whether retention spares it, because it has writes that the owner lacks
   */
  public record Entry(ObjectName index, long startedAtMs, boolean pinned) {
    public Entry(ObjectName index, long startedAtMs) {
      this(index, startedAtMs, false);
    }

    public int number() {
      return (int) index.id();
    }
  }

  /** The copies that one attempt at a backup has made so far. */
  public record Pending(ObjectName index, long attempt) {}

  /**
   * The progress of the regular check, which continues after {@code last}.
   *
   * @param used by all runs in the month that began at {@code monthMs}
   */
  public record Check(
      long atMs, ObjectName last, Set<ObjectName> damaged, long monthMs, BackupUsage used) {
    public Check plus(BackupUsage more) {
      return new Check(atMs, last, damaged, monthMs, used.plus(more));
    }

    public Check withDamaged(Set<ObjectName> objects) {
      return new Check(atMs, last, Set.copyOf(objects), monthMs, used);
    }
  }

  /** The objects that hold all chunks of some time, and the changes until the end of a run. */
  public record Listing(ObjectName base, ObjectName changes) {}

  /**
   * Returns the recorded listing if it is the last work of the latest run. Any other run, such as
   * one that has crashed, may have changed the objects without recording that.
   */
  public Optional<Listing> currentListing() {
    return listing.filter(recorded -> recorded.changes.run() == run);
  }

  /** Returns false if an index is lost, or if somebody has put back an old catalog. */
  public boolean agreesWith(Inventory indexes) {
    return indexes().stream().allMatch(indexes::hasIndex)
        && indexes.objects().stream().allMatch(name -> name.run() <= run);
  }

  public BackupCatalog withListing(Optional<Listing> recorded) {
    return new BackupCatalog(owner, run, sweptTo, backups, pending, check, recorded);
  }

  /** Begins a run, which ends the previous one. */
  public BackupCatalog claimedBy(Owner claimant) {
    return new BackupCatalog(
        Optional.of(claimant), run + 1, sweptTo, backups, pending, check, listing);
  }

  public BackupCatalog with(Pending copies) {
    return new BackupCatalog(owner, run, sweptTo, backups, Optional.of(copies), check, listing);
  }

  public BackupCatalog with(Check progress) {
    return new BackupCatalog(owner, run, sweptTo, backups, pending, progress, listing);
  }

  /** Adds a backup, and gives up what interrupted runs have uploaded. */
  public BackupCatalog completed(Entry backup) {
    return new BackupCatalog(
        owner,
        run,
        run,
        Stream.concat(backups.stream(), Stream.of(backup)).toList(),
        Optional.empty(),
        check,
        listing);
  }

  /**
   * Removes the backups that a retention does not keep, and with them what earlier runs have left.
   */
  public BackupCatalog retaining(BackupRetention retention) {
    NavigableMap<Integer, Long> timesMs = new TreeMap<>();
    backups.stream()
        .filter(backup -> !backup.pinned)
        .forEach(backup -> timesMs.put(backup.number(), backup.startedAtMs()));
    Set<Integer> kept = retention.kept(timesMs);
    return new BackupCatalog(
        owner,
        run,
        kept.size() < timesMs.size() ? Math.max(sweptTo, run - 1) : sweptTo,
        backups.stream().filter(backup -> backup.pinned || kept.contains(backup.number())).toList(),
        pending,
        check,
        listing);
  }

  /**
   * Returns the backups with writes that a copy lacks, if it descends from the backup of this time.
   * Retention must not remove them.
   */
  public List<Entry> unpinnedAfter(long startedAtMs) {
    // The numbers give the order, because a clock can go back.
    int base =
        backups.stream()
            .filter(backup -> backup.startedAtMs <= startedAtMs)
            .mapToInt(Entry::number)
            .max()
            .orElse(0);
    return backups.stream().filter(backup -> backup.number() > base && !backup.pinned).toList();
  }

  /** Pins or releases some backups. */
  public BackupCatalog with(List<Entry> changed, boolean pinned) {
    return new BackupCatalog(
        owner,
        run,
        sweptTo,
        backups.stream()
            .map(
                backup ->
                    changed.contains(backup)
                        ? new Entry(backup.index, backup.startedAtMs, pinned)
                        : backup)
            .toList(),
        pending,
        check,
        listing);
  }

  public int nextNumber() {
    return backups.stream().mapToInt(Entry::number).max().orElse(0) + 1;
  }

  /** Returns the indexes of the complete backups and of the pending one. */
  public List<ObjectName> indexes() {
    return Stream.concat(backups.stream().map(Entry::index), pending.map(Pending::index).stream())
        .toList();
  }

  /** Returns what the next run reads: the last and the pending index, and the listing. */
  public List<ObjectName> nextReads() {
    return Stream.concat(
            indexes().stream().skip(Math.max(0, backups.size() - 1)),
            listing.stream().flatMap(recorded -> Stream.of(recorded.base, recorded.changes)))
        .toList();
  }
}
