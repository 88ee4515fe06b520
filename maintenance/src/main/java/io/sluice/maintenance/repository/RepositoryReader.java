package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.DamagedBackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the backups of a repository. It writes nothing, and does not need an intact catalog. */
public final class RepositoryReader implements BackupSource {
  private static final Logger LOG = LoggerFactory.getLogger(RepositoryReader.class);

  private final Repository repository;
  private final Map<Integer, ObjectName> indexes = new TreeMap<>();
  private final RepositoryChunks chunks;

  /** Opens a repository that has a complete backup. Closing the reader closes the store. */
  public RepositoryReader(Repository repository) throws IOException {
    this.repository = repository;
    List<BackupCatalog.Entry> backups = backupsIn(repository);
    backups.forEach(backup -> indexes.put(backup.number(), backup.index()));
    if (indexes.isEmpty()) {
      throw new IOException(
          repository.store() + " has no complete backup yet. SHOW BACKUP reports why.");
    }
    this.chunks = new RepositoryChunks(repository, repository.listAll(backups), 0, name -> false);
  }

  /** Returns the complete backups. It lists the objects only if the catalog is damaged. */
  public static List<BackupCatalog.Entry> backupsIn(Repository repository) throws IOException {
    var stored = new StoredCatalog(repository);
    Optional<BackupCatalog> catalog = stored.content();
    if (catalog.isPresent()) {
      return catalog.get().backups();
    }
    BackupCatalog rebuilt = stored.rebuilt();
    LOG.warn(
        "{} is missing or damaged, so the backups were found by their indexes. sluice backup --take-over rebuilds it.",
        repository.placeOf(StoredCatalog.NAME));
    return rebuilt.backups();
  }

  /** Returns whether a directory holds a repository. */
  public static boolean isIn(Path directory) {
    return Files.exists(directory.resolve(StoredCatalog.NAME))
        || Files.exists(directory.resolve("indexes"));
  }

  @Override
  public ChunkStore chunks() {
    return chunks;
  }

  @Override
  public List<Integer> numbers() {
    return List.copyOf(indexes.keySet());
  }

  @Override
  public boolean wasRemoved(int number) throws IOException {
    return new StoredCatalog(repository)
        .content()
        .filter(now -> !now.indexes().contains(indexes.get(number)))
        .isPresent();
  }

  @Override
  public BackupIndex index(int number) throws IOException {
    ObjectName name = indexes.get(number);
    if (name == null) {
      throw new IOException(
          "%s has no backup %d. Its backups are %s."
              .formatted(repository.store(), number, numbers()));
    }
    return repository
        .readIndex(name)
        .orElseThrow(
            () ->
                new DamagedBackupException(
                    repository.placeOf(name.toString()) + ", its index, was altered or removed."));
  }

  @Override
  public Optional<String> indexDamage(int number) throws IOException {
    ObjectName first = indexes.get(number);
    for (ObjectName name : List.of(first, first.otherCopy())) {
      if (repository.read(name).isEmpty()
          && (name.equals(first) || !index(number).stripes().isEmpty())) {
        return Optional.of(
            repository.placeOf(name.toString())
                + ", a copy of its index, was altered or removed, or is unreadable.");
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() throws IOException {
    chunks.close();
    repository.store().close();
  }
}
