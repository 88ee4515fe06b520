package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Stripe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Replaces the damaged objects of complete backups, from their stripes and index copies. */
final class BackupRepair {
  private final Repository repository;
  private final References references;
  private final BackupCatalog catalog;
  private final List<ObjectName> uploaded = new ArrayList<>();
  private Inventory inventory;
  private int replacedObjects;

  BackupRepair(
      Repository repository, References references, BackupCatalog catalog, Inventory inventory) {
    this.repository = repository;
    this.references = references;
    this.catalog = catalog;
    this.inventory = inventory;
  }

  /** Returns the numbers of the backups that remain damaged. */
  List<Integer> run() throws IOException {
    List<BackupCatalog.Entry> damaged = new ArrayList<>();
    for (BackupCatalog.Entry backup : catalog.backups()) {
      if (!repairIndex(backup.index()) || lacksChunks(backup)) {
        damaged.add(backup);
      }
    }
    // An index can be large, and damage can be permanent, so the backups take turns.
    if (!damaged.isEmpty()) {
      Optional<BackupIndex> index =
          repository.readIndex(damaged.get((int) (catalog.run() % damaged.size())).index());
      repairChunks(index.map(BackupIndex::stripes).orElse(List.of()));
    }
    List<Integer> remaining = new ArrayList<>();
    for (BackupCatalog.Entry backup : damaged) {
      if (!inventory.hasIndex(backup.index()) || lacksChunks(backup)) {
        remaining.add(backup.number());
      }
    }
    return remaining;
  }

  /** Returns whether the index is readable. One of version 0.5.0 gets its second copy here. */
  private boolean repairIndex(ObjectName index) throws IOException {
    if (inventory.isIntact(index) == inventory.isIntact(index.otherCopy())) {
      return inventory.hasIndex(index);
    }
    ObjectName lost = inventory.isIntact(index) ? index.otherCopy() : index;
    Optional<byte[]> content = repository.read(lost.otherCopy());
    if (content.isPresent()) {
      replacedObjects += lost.equals(index) || inventory.find(lost).isPresent() ? 1 : 0;
      uploaded.add(repository.write(lost, lost.run(), content.get()));
    }
    return content.isPresent();
  }

  private boolean lacksChunks(BackupCatalog.Entry backup) throws IOException {
    return references
        .of(backup.index())
        .filter(ids -> Arrays.stream(ids).allMatch(inventory::hasChunk))
        .isEmpty();
  }

  private void repairChunks(List<Stripe> stripes) throws IOException {
    try (var chunks = new RepositoryChunks(repository, inventory, catalog.run(), name -> false)) {
      for (Stripe stripe : stripes) {
        List<Chunk> lost =
            stripe
                .chunks()
                .filter(chunk -> !inventory.hasChunk(repository.key().nameOf(chunk).id()))
                .toList();
        try {
          if (lost.size() == 1) {
            chunks.add(stripe.rebuild(lost.get(0), chunks));
          }
        } catch (DamagedBackupException further) {
          // The backup is reported as damaged.
        }
      }
      Collection<ObjectName> rebuilt = chunks.uploaded();
      replacedObjects += rebuilt.size();
      uploaded.addAll(rebuilt);
      inventory = inventory.with(rebuilt);
    }
  }

  List<ObjectName> uploaded() {
    return uploaded;
  }

  int replacedObjects() {
    return replacedObjects;
  }
}
