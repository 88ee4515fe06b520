package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.BackupCatalog;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps everybody but one cluster from writing to a repository. A restored copy of that cluster
 * counts as another one.
 */
public final class Ownership {
  private Ownership() {}

  /** Makes a cluster the owner of its own repository, and rebuilds the catalog if necessary. */
  public static void takeOver(Repository repository, BackupCatalog.Owner claimant)
      throws IOException {
    var stored = new StoredCatalog(repository);
    Optional<BackupCatalog> intact = stored.content();
    BackupCatalog catalog = intact.isPresent() ? intact.get() : stored.rebuilt();
    requireCluster(repository, catalog, claimant.cluster());
    stored.replace(catalog.claimedBy(claimant));
  }

  static void require(Repository repository, BackupCatalog catalog, BackupCatalog.Owner claimant)
      throws IOException {
    requireCluster(repository, catalog, claimant.cluster());
    if (!catalog.owner().orElse(claimant).equals(claimant)) {
      throw new IOException(
          "After a restore, %s belongs to another copy of this cluster. If this copy is the one in production, run sluice backup --take-over."
              .formatted(repository.store()));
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
