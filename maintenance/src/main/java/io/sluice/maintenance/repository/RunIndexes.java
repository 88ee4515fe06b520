package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the indexes of one run, and avoids downloading them. A node keeps the latest
 * complete index that it has seen. It derives the later ones from their {@link IndexPatch}, which
 * other nodes have stored beside them.
 */
final class RunIndexes {
  private static final Logger LOG = LoggerFactory.getLogger(RunIndexes.class);

  /** A smaller index is not worth the request for a patch. */
  private static final int PATCHED_BYTES_MIN = 32 << 10;

  private final Repository repository;
  private final LocalCache cache;
  private final Optional<Named> latest;
  private final Optional<Named> pending;

  private record Named(ObjectName name, BackupIndex index) {}

  RunIndexes(Repository repository, LocalCache cache, BackupCatalog catalog, Inventory inventory)
      throws IOException {
    this.repository = repository;
    this.cache = cache;
    // Without any index, everything would be uploaded again.
    Optional<Named> found = Optional.empty();
    for (int i = catalog.backups().size() - 1; i >= 0 && found.isEmpty(); i--) {
      found = read(catalog.backups().get(i).index(), inventory, Optional.empty());
    }
    latest = found;
    pending =
        catalog.pending().isPresent()
            ? read(catalog.pending().get().index(), inventory, latest)
            : Optional.empty();
  }

  /** Returns the pending index and then the latest complete one, where they are readable. */
  List<BackupIndex> earlier() {
    return Stream.concat(pending.stream(), latest.stream()).map(Named::index).toList();
  }

  Optional<BackupIndex> pending() {
    return pending.map(Named::index);
  }

  private Optional<Named> read(ObjectName name, Inventory inventory, Optional<Named> known)
      throws IOException {
    if (!inventory.hasIndex(name)) {
      return Optional.empty();
    }
    Optional<BackupIndex> index = cached(name);
    if (index.isEmpty()) {
      index = patched(name, inventory, known);
    }
    if (index.isEmpty()) {
      index =
          repository.parse(
              name, cache.get(LocalCache.Kind.CONTENT, name, () -> repository.readEither(name)));
    }
    return index.map(found -> new Named(name, found));
  }

  private Optional<BackupIndex> cached(ObjectName name) throws IOException {
    return repository.parse(name, cache.get(LocalCache.Kind.CONTENT, name, Optional::empty));
  }

  private Optional<BackupIndex> patched(
      ObjectName name, Inventory inventory, Optional<Named> known) {
    try {
      Optional<ObjectName> object = inventory.find(name.patch());
      Optional<byte[]> patch = object.isEmpty() ? Optional.empty() : repository.read(object.get());
      Optional<ObjectName> baseName =
          patch.isEmpty() ? Optional.empty() : IndexPatch.baseOf(patch.get());
      if (baseName.isEmpty()) {
        return Optional.empty();
      }
      Optional<BackupIndex> base =
          known.map(Named::name).equals(baseName)
              ? known.map(Named::index)
              : cached(baseName.get());
      if (base.isEmpty()) {
        return Optional.empty();
      }
      BackupIndex index = IndexPatch.apply(patch.get(), base.get());
      if (name.id() > 0) {
        cache.put(LocalCache.Kind.CONTENT, name, Repository.contentOf(index));
      }
      return Optional.of(index);
    } catch (IOException e) {
      LOG.debug("Cannot read the patch of {}, so that is downloaded", name, e);
      return Optional.empty();
    }
  }

  /**
   * Stores an index, and returns the names of the objects. The first one is for the catalog.
   *
   * @param number of the backup, or 0 if it is pending
   */
  List<ObjectName> write(BackupIndex index, int number, long run) throws IOException {
    byte[] content = Repository.contentOf(index);
    List<ObjectName> names = new ArrayList<>(repository.writeIndex(content, number, run));
    cache.put(LocalCache.Kind.CONTENT, names.get(0), content);
    boolean hasOtherReaders = number == 0 || index.nodes().size() > 1;
    if (hasOtherReaders && latest.isPresent() && content.length >= PATCHED_BYTES_MIN) {
      byte[] patch = IndexPatch.of(index, latest.get().name, latest.get().index);
      names.add(repository.write(names.get(0).patch(), run, patch));
    }
    return names;
  }
}
