package io.sluice.maintenance.repository.core;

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
 */
public record BackupCatalog(
    Optional<Owner> owner,
    long run,
    long sweptTo,
    List<Entry> backups,
    Optional<Pending> pending,
    Check check) {
  public static final BackupCatalog EMPTY =
      new BackupCatalog(
          Optional.empty(),
          0,
          0,
          List.of(),
          Optional.empty(),
          new Check(0, ObjectName.FIRST, Set.of()));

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

  /** The progress of the regular check, which continues after {@code last}. */
  public record Check(long atMs, ObjectName last, Set<ObjectName> damaged) {}

  /** Begins a run, which ends the previous one. */
  public BackupCatalog claimedBy(Owner claimant) {
    return new BackupCatalog(Optional.of(claimant), run + 1, sweptTo, backups, pending, check);
  }

  public BackupCatalog with(Pending copies) {
    return new BackupCatalog(owner, run, sweptTo, backups, Optional.of(copies), check);
  }

  public BackupCatalog with(Check progress) {
    return new BackupCatalog(owner, run, sweptTo, backups, pending, progress);
  }

  /** Adds a backup, and gives up what interrupted runs have uploaded. */
  public BackupCatalog completed(Entry backup) {
    return new BackupCatalog(
        owner,
        run,
        run,
        Stream.concat(backups.stream(), Stream.of(backup)).toList(),
        Optional.empty(),
        check);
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
        check);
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
        check);
  }

  public int nextNumber() {
    return backups.stream().mapToInt(Entry::number).max().orElse(0) + 1;
  }

  /** Returns the indexes of the complete backups and of the pending one. */
  public List<ObjectName> indexes() {
    return Stream.concat(backups.stream().map(Entry::index), pending.map(Pending::index).stream())
        .toList();
  }
}
