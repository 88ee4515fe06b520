package io.sluice.maintenance.repository;

import io.sluice.common.backup.BackupReport;
import io.sluice.common.backup.cost.BackupCost;
import io.sluice.common.backup.cost.BackupUsage;
import io.sluice.common.config.BackupRetention;
import io.sluice.common.file.FileTrouble;
import io.sluice.confignode.raft.Descent;
import io.sluice.maintenance.objects.MeteredStore;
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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run: it claims a repository, checks a share of it, and adds the copy of a node. If that
 * completes a backup, it deletes the garbage. In the end, it records the objects and its usage.
 */
public final class RepositoryRun implements BackupTarget, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RepositoryRun.class);
  private static final BackupUsage LAST_COMMIT = new BackupUsage(1, 0, 0, 0);

  private final MeteredStore meter;
  private final Repository repository;
  private final Terms terms;
  private final StoredCatalog stored;
  private final LocalCache cache;
  private final References references;
  private final RecordedListing listing;
  private final RepositoryChunks chunks;
  private final RunIndexes indexes;
  private final List<String> damage = new ArrayList<>();
  private final long checkedBytes;
  private BackupCatalog catalog;

  /** Marks only the damage that a listing shows. */
  private Inventory listed;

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
  public RepositoryRun(Repository target, Terms terms, long nowMs) throws IOException {
    this.terms = terms;
    meter = new MeteredStore(target.store());
    repository = new Repository(meter, target.key());
    stored = new StoredCatalog(repository);
    cache = new LocalCache(target.key(), terms.cache());
    references = new References(repository, cache);
    listing = new RecordedListing(repository, cache);
    BackupCatalog found = stored.require();
    Ownership.require(
        repository,
        found,
        terms.owner(),
        terms.descent().isPresent()
            ? terms.descent().get().read().map(own -> Math.max(own, terms.peersDescentMs()))
            : Optional.empty());
    commit(found.claimedBy(terms.owner()).retaining(terms.retention()));
    listed = listing.load(found, terms.check().fractionPerRun());
    if (!catalog.backups().equals(found.backups())) {
      // The operator may have shortened the retention because the store is full.
      deleteGarbage();
    }
    checkedBytes = check(nowMs);
    Inventory inventory = inventory();
    indexes = new RunIndexes(repository, cache, catalog, inventory);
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

  /** Verifies the share of this run, and returns its size. */
  private long check(long nowMs) throws IOException {
    RegularCheck.Share share =
        terms.check().choose(listed, catalog.check(), !continuesAttempt(), nowMs);
    commit(catalog.with(share.charged()));
    BackupCatalog.Check after = RegularCheck.verify(repository, share, nowMs);
    // The store has probably lost more than this share reveals.
    if (!share.charged().damaged().containsAll(after.damaged())) {
      listed = repository.listAll(catalog.backups());
    }
    catalog = catalog.with(after);
    return share.bytes();
  }

  /** Returns the objects with all damage that is known. */
  private Inventory inventory() {
    return listed.withDamaged(catalog.check().damaged());
  }

  private void noteLoss(long objects) {
    damage.add(
        "%d of the objects in %s were missing or altered".formatted(objects, repository.store()));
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
    return indexes
        .pending()
        .filter(any -> continuesAttempt())
        .map(BackupIndex::nodes)
        .orElse(List.of());
  }

  private boolean continuesAttempt() {
    return catalog.pending().filter(copies -> copies.attempt() == terms.attempt()).isPresent();
  }

  @Override
  public List<BackupIndex> earlier() {
    return indexes.earlier();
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
    noteUnreadable();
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
    List<ObjectName> names = indexes.write(index, backup, catalog.run());
    note(names);
    if (terms.descent().isPresent()) {
      terms.descent().get().advanceTo(index.startedAtMs());
    }
    return names.get(0);
  }

  private void note(Collection<ObjectName> uploaded) {
    listed = listed.with(uploaded);
    uploadedBytes += uploaded.stream().mapToLong(ObjectName::bytes).sum();
  }

  private void noteUnreadable() {
    Set<ObjectName> damaged =
        Stream.concat(catalog.check().damaged().stream(), chunks.unreadable().stream())
            .filter(listed::isIntact)
            .collect(Collectors.toSet());
    catalog = catalog.with(catalog.check().withDamaged(damaged));
  }

  private long countLost(long[] ids) {
    Inventory inventory = inventory();
    return Arrays.stream(ids).filter(id -> !inventory.hasChunk(id)).distinct().count();
  }

  private void repairEarlierBackups() throws IOException {
    var repair = new BackupRepair(repository, references, catalog, inventory());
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
    Set<ObjectName> garbage =
        new HashSet<>(inventory().garbage(catalog, References.among(referenced)));
    try (var deletions = new Transfers()) {
      for (ObjectName name : garbage) {
        deletions.start(() -> repository.store().delete(name.toString()));
      }
      deletions.await();
    }
    listed = listed.only(name -> !garbage.contains(name));
  }

  /** Returns the result, after the run has been closed. */
  public BackupReport report(long corruptFiles, boolean targetInHome) {
    var cost =
        new BackupCost(
            meter.usage().plus(new BackupUsage(0, 0, 0, checkedBytes)),
            catalog.check().used(),
            terms.check().daysFor(listed));
    return new BackupReport(
        number,
        sizeBytes,
        uploadedBytes,
        corruptFiles,
        cost,
        targetInHome,
        String.join("; ", damage));
  }

  /** Records the state, also after a failure. If that fails, the next run lists all objects. */
  @Override
  public void close() {
    listed = listed.with(chunks.stop());
    noteUnreadable();
    try {
      cache.retain(catalog);
    } catch (IOException e) {
      LOG.warn("Cannot clean up {}: {}", terms.cache(), FileTrouble.textOf(e));
    }
    try {
      // After new damage, the next run lists everything.
      catalog =
          catalog.withListing(
              chunks.unreadable().isEmpty() ? listing.save(listed, catalog) : Optional.empty());
    } catch (IOException e) {
      LOG.debug("Cannot record the objects", e);
    }
    try {
      commit(catalog.with(catalog.check().plus(meter.usage()).plus(LAST_COMMIT)));
    } catch (IOException e) {
      LOG.debug("Cannot record the end of the run", e);
    }
  }
}
