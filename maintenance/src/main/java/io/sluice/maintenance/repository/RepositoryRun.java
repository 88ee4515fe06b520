package io.sluice.maintenance.repository;

import io.sluice.common.backup.BackupReport;
import io.sluice.common.config.BackupRetention;
import io.sluice.common.file.FileTrouble;
import io.sluice.confignode.raft.Descent;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupTarget;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.Transfers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One run: it claims a repository, checks a share of it, and adds the copy of a node. If that
 * completes a backup, it deletes the garbage.
 */
public final class RepositoryRun implements BackupTarget, AutoCloseable {
  private final Repository repository;
  private final Terms terms;
  private final StoredCatalog stored;
  private final References references;
  private final RepositoryChunks chunks;
  private final Optional<BackupIndex> latest;
  private final Optional<BackupIndex> unfinished;
  private final List<String> damage = new ArrayList<>();
  private BackupCatalog catalog;
  private Inventory inventory;
  private int number;
  private long sizeBytes;
  private long uploadedBytes;

  /**
   * What a run needs to know.
   *
   * @param attempt is the same for all copies that form one backup
   * @param peersDescentMs the latest descent among the ConfigNodes; this one may have been omitted
   * @param cache a local directory whose content may be lost
   * @param descent empty in a home without a ConfigNode
   */
  public record Terms(
      BackupCatalog.Owner owner,
      long attempt,
      long peersDescentMs,
      BackupRetention retention,
      RegularCheck check,
      Path cache,
      Optional<Descent> descent) {}

  /** Claims the repository. Any run that is still under way can then no longer commit. */
  public RepositoryRun(Repository repository, Terms terms, long nowMs) throws IOException {
    this.repository = repository;
    this.terms = terms;
    stored = new StoredCatalog(repository);
    references = new References(repository, terms.cache());
    BackupCatalog found = stored.require();
    Ownership.require(
        repository,
        found,
        terms.owner(),
        terms.descent().isPresent()
            ? terms.descent().get().read().map(own -> Math.max(own, terms.peersDescentMs()))
            : Optional.empty());
    commit(found.claimedBy(terms.owner()).retaining(terms.retention()));
    inventory = repository.list();
    if (!catalog.backups().equals(found.backups())) {
      // The operator may have shortened the retention because the store is full.
      deleteGarbage();
      inventory = repository.list();
    }
    commit(catalog.with(terms.check().run(repository, inventory, catalog.check(), nowMs)));
    inventory = inventory.with(List.of(), catalog.check().damaged());
    latest = readLast(catalog.backups().stream().map(BackupCatalog.Entry::index).toList());
    unfinished = readLast(catalog.pending().map(BackupCatalog.Pending::index).stream().toList());
    long[] referenced =
        earlier().stream().map(references::of).reduce(References::union).orElse(new long[0]);
    long lost = countLost(referenced);
    if (lost > 0) {
      noteLoss(lost);
    }
    chunks =
        new RepositoryChunks(
            repository,
            inventory,
            catalog.run(),
            name -> inventory.isReusable(name, catalog, References.among(referenced)));
  }

  private void noteLoss(long objects) {
    damage.add(
        "%d of the objects in %s were missing or altered".formatted(objects, repository.store()));
  }

  /** Falls back to an older index, because everything would otherwise be uploaded again. */
  private Optional<BackupIndex> readLast(List<ObjectName> indexes) throws IOException {
    Optional<BackupIndex> found = Optional.empty();
    for (int i = indexes.size() - 1; i >= 0 && found.isEmpty(); i--) {
      if (inventory.hasIndex(indexes.get(i))) {
        found = repository.readIndex(indexes.get(i));
      }
    }
    return found;
  }

  private void commit(BackupCatalog next) throws IOException {
    stored.replace(next);
    catalog = next;
  }

  @Override
  public ChunkStore chunks() {
    return chunks;
  }

  @Override
  public List<NodeBackup> pending() {
    return catalog
        .pending()
        .filter(copies -> copies.attempt() == terms.attempt())
        .flatMap(copies -> unfinished)
        .map(BackupIndex::nodes)
        .orElse(List.of());
  }

  @Override
  public List<BackupIndex> earlier() {
    return Stream.concat(unfinished.stream(), latest.stream()).toList();
  }

  @Override
  public void savePending(BackupIndex index) throws IOException {
    note(chunks.uploaded());
    ObjectName name = writeIndex(index, 0);

    commit(catalog.with(new BackupCatalog.Pending(name, terms.attempt())));
  }

  @Override
  public int complete(BackupIndex index) throws IOException {
    note(chunks.uploaded());
    long[] ids = references.of(index);
    if (countLost(ids) > 0) {
      throw new IOException(
          "Objects in "
              + repository.store()
              + " were lost or altered during the backup. The next attempt uploads them again.");
    }
    number = catalog.nextNumber();
    sizeBytes = index.sizeBytes();
    ObjectName name = writeIndex(index, number);

    commit(
        catalog
            .completed(new BackupCatalog.Entry(name, index.startedAtMs()))
            .retaining(terms.retention()));
    references.remember(name, ids);
    try {
      repairEarlierBackups();
      deleteGarbage();
    } catch (IOException e) {
      damage.add("unused objects were not deleted: " + FileTrouble.textOf(e));
    }
    return number;
  }

  private ObjectName writeIndex(BackupIndex index, int backup) throws IOException {
    List<ObjectName> names = repository.writeIndex(index, backup, catalog.run());
    note(names);
    if (terms.descent().isPresent()) {
      terms.descent().get().advanceTo(index.startedAtMs());
    }
    return names.get(0);
  }

  private void note(Collection<ObjectName> uploaded) {
    inventory = inventory.with(uploaded, Set.of());
    uploadedBytes += uploaded.stream().mapToLong(ObjectName::bytes).sum();
  }

  private long countLost(long[] ids) {
    return Arrays.stream(ids).filter(id -> !inventory.hasChunk(id)).distinct().count();
  }

  private void repairEarlierBackups() throws IOException {
    var repair = new BackupRepair(repository, references, catalog, inventory);
    List<Integer> damaged = repair.run();
    note(repair.uploaded());
    if (damage.isEmpty() && repair.replacedObjects() > 0) {
      noteLoss(repair.replacedObjects());
    }
    if (!damaged.isEmpty()) {
      damage.add("the earlier backups " + damaged + " are damaged, see sluice check-backup");
    } else if (!damage.isEmpty()) {
      damage.add("all backups are intact again");
    }
  }

  /**
   * Deletes nothing while an index is unreadable, because the operator may yet recover that index.
   */
  private void deleteGarbage() throws IOException {
    long[] referenced = {};
    for (ObjectName index : catalog.indexes()) {
      Optional<long[]> ids = references.of(index);
      if (ids.isEmpty()) {
        return;
      }
      referenced = References.union(referenced, ids.get());
    }
    references.retain(catalog.indexes());
    try (var deletions = new Transfers()) {
      for (ObjectName name : inventory.garbage(catalog, References.among(referenced))) {
        deletions.start(() -> repository.store().delete(name.toString()));
      }
      deletions.await();
    }
  }

  /** Returns the result, after the copy has been added. */
  public BackupReport report(long corruptFiles) {
    return new BackupReport(
        number, sizeBytes, uploadedBytes, corruptFiles, String.join("; ", damage));
  }

  @Override
  public void close() {
    chunks.close();
  }
}
