package io.sluice.maintenance.repository;

import io.sluice.confignode.raft.Descent;
import io.sluice.maintenance.repository.core.BackupCatalog;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps everybody but one cluster from writing to a repository. A restored copy of that cluster
 * counts as another one. A copy that lacks the writes of a backup may not write either, because the
 * edges have freed these writes, and its own backups would displace that one.
 */
public final class Ownership {
  private Ownership() {}

  /**
   * Makes a cluster the owner of its own repository, and rebuilds the catalog if necessary.
   *
   * @param descentMs see {@link Descent}
   * @param acceptsLoss whether to pin later backups instead of failing
   * @return the numbers of the backups that it has pinned
   */
  public static List<Integer> takeOver(
      Repository repository, BackupCatalog.Owner claimant, long descentMs, boolean acceptsLoss)
      throws IOException {
    var stored = new StoredCatalog(repository);
    Optional<BackupCatalog> intact = stored.content();
    BackupCatalog catalog = intact.isPresent() ? intact.get() : stored.rebuilt();
    requireCluster(repository, catalog, claimant.cluster());
    if (!acceptsLoss) {
      requireCurrent(repository, catalog, descentMs);
    }
    List<BackupCatalog.Entry> later = catalog.unpinnedAfter(descentMs);
    stored.replace(catalog.claimedBy(claimant).with(later, /* pinned= */ true));
    return later.stream().map(BackupCatalog.Entry::number).toList();
  }

  /** Leaves the pinned backups to the retention, and returns their numbers. */
  public static List<Integer> unpin(Repository repository, BackupCatalog.Owner owner)
      throws IOException {
    var stored = new StoredCatalog(repository);
    BackupCatalog catalog = stored.require();
    require(repository, catalog, owner, Optional.empty());
    List<BackupCatalog.Entry> pinned =
        catalog.backups().stream().filter(BackupCatalog.Entry::pinned).toList();
    if (pinned.stream().anyMatch(backup -> backup.number() + 1 == catalog.nextNumber())) {
      throw new IOException("This copy has no backup of its own yet. Run START BACKUP first.");
    }
    stored.replace(catalog.claimedBy(owner).with(pinned, /* pinned= */ false));
    return pinned.stream().map(BackupCatalog.Entry::number).toList();
  }

  /** Makes the next run list all objects, as it does after any run that has recorded none. */
  public static void requireListing(Repository repository, BackupCatalog.Owner owner)
      throws IOException {
    var stored = new StoredCatalog(repository);
    BackupCatalog catalog = stored.require();
    require(repository, catalog, owner, Optional.empty());
    stored.replace(catalog.claimedBy(owner));
  }

  static void require(
      Repository repository,
      BackupCatalog catalog,
      BackupCatalog.Owner claimant,
      Optional<Long> descentMs)
      throws IOException {
    requireCluster(repository, catalog, claimant.cluster());
    requireCurrent(repository, catalog, descentMs.orElse(Long.MAX_VALUE));
    if (!catalog.owner().orElse(claimant).equals(claimant)) {
      throw new IOException(
          "After a restore, %s belongs to another copy of this cluster. If this copy is the one in production, run sluice backup --take-over."
              .formatted(repository.store()));
    }
  }

  private static void requireCurrent(Repository repository, BackupCatalog catalog, long descentMs)
      throws IOException {
    List<BackupCatalog.Entry> later = catalog.unpinnedAfter(descentMs);
    if (!later.isEmpty()) {
      BackupCatalog.Entry latest = later.get(later.size() - 1);
      throw new IOException(
          "This copy is older than backup %d in %s. It lacks the writes from %s to %s, which are in %d later backup(s), and the edges may have freed them. If that backup is of the cluster in production, restore it instead. To continue without its writes, run sluice backup --take-over --accept-loss."
              .formatted(
                  latest.number(),
                  repository.store(),
                  Instant.ofEpochMilli(descentMs),
                  Instant.ofEpochMilli(latest.startedAtMs()),
                  later.size()));
    }
  }

  private static void requireCluster(Repository repository, BackupCatalog catalog, UUID cluster)
      throws IOException {
    UUID owner = catalog.owner().map(BackupCatalog.Owner::cluster).orElse(cluster);
    if (!owner.equals(cluster)) {
      throw new IOException(
          "%s holds backups of another cluster, %s. Use a separate backup_target for each cluster."
              .formatted(repository.store(), owner));
    }
  }
}
