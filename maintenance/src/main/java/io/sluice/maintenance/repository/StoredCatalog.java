package io.sluice.maintenance.repository;

import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The version of the catalog that this process has last read or written. */
final class StoredCatalog {
  static final String NAME = "catalog";

  /** A key that fails for this many indexes is wrong, and the others are not downloaded. */
  private static final int REJECTIONS_MAX = 5;

  private final Repository repository;
  private Optional<ObjectStore.Versioned> stored;

  StoredCatalog(Repository repository) throws IOException {
    this.repository = repository;
    this.stored = repository.store().getVersioned(NAME);
  }

  /** Returns the catalog, or nothing if it is missing, damaged or encrypted with another key. */
  Optional<BackupCatalog> content() throws IOException {
    Optional<byte[]> text =
        stored.flatMap(object -> repository.key().decrypt(NAME, object.content()));
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(CatalogText.read(text.get(), repository.placeOf(NAME)));
  }

  /** Returns the catalog, or explains why there is none. */
  BackupCatalog require() throws IOException {
    Optional<BackupCatalog> catalog = content();
    if (catalog.isPresent()) {
      return catalog.get();
    }
    throw new IOException(
        "%s is missing or damaged, but %d backups can be read. Rebuild it with sluice backup --take-over."
            .formatted(repository.placeOf(NAME), rebuilt().backups().size()));
  }

  /**
   * Derives a catalog from the indexes in the store.
   *
   * @throws IOException if the store has no repository, or the key is wrong
   */
  BackupCatalog rebuilt() throws IOException {
    List<ObjectName> objects = repository.list(List.of("")).objects();
    if (objects.isEmpty() && stored.isEmpty()) {
      throw new IOException(
          repository.store()
              + " has no backups. Check the location, and if it is a new backup_target, run sluice backup --init.");
    }
    int rejections = 0;
    boolean keyFits =
        stored.filter(object -> repository.key().hasEncrypted(object.content())).isPresent();
    NavigableMap<Long, BackupCatalog.Entry> backups = new TreeMap<>();
    Optional<BackupCatalog.Owner> owner = Optional.empty();
    for (ObjectName name :
        objects.stream()
            .filter(name -> name.kind() == ObjectName.Kind.INDEX && name.id() > 0)
            .sorted(Comparator.comparingLong(ObjectName::run))
            .toList()) {
      Optional<BackupIndex> index = repository.readIndex(name);
      if (index.isPresent()) {
        backups.put(name.id(), new BackupCatalog.Entry(name, index.get().startedAtMs()));
        owner =
            index
                .map(BackupIndex::clusterId)
                .map(cluster -> new BackupCatalog.Owner(cluster, cluster));
      } else if (!keyFits && backups.isEmpty() && ++rejections == REJECTIONS_MAX) {
        break;
      }
    }
    if (backups.isEmpty() && !keyFits) {
      throw new IOException(
          "The key is wrong: the backups in %s were encrypted with another one. Use the key file that sluice backup --init created for them."
              .formatted(repository.store()));
    }
    long run = objects.stream().mapToLong(ObjectName::run).max().orElse(0) + 1;
    return new BackupCatalog(
        owner,
        run,
        run,
        List.copyOf(backups.values()),
        Optional.empty(),
        BackupCatalog.EMPTY.check(),
        Optional.empty());
  }

  /**
   * Replaces the catalog unless another process has.
   *
   * @throws IOException if it is not certain that the catalog was replaced
   */
  void replace(BackupCatalog next) throws IOException {
    byte[] object = repository.key().encrypt(NAME, CatalogText.write(next));
    Optional<String> version =
        repository.store().replace(NAME, stored.map(ObjectStore.Versioned::version), object);
    if (version.isEmpty()) {
      // The request may have been repeated after a lost answer. The nonce identifies the writer.
      version =
          repository
              .store()
              .getVersioned(NAME)
              .filter(found -> Arrays.equals(found.content(), object))
              .map(ObjectStore.Versioned::version);
    }
    stored =
        Optional.of(
            new ObjectStore.Versioned(
                object,
                version.orElseThrow(
                    () ->
                        new IOException(
                            "Another backup has begun to use "
                                + repository.store()
                                + ", so this one was abandoned."))));
  }
}
