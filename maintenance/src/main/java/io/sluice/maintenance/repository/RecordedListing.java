package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ListingSample;
import io.sluice.maintenance.repository.core.ObjectName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a run which objects exist, without listing them all (ADR 116).
 *
 * <p>The last work of a run is to record the chunks in two objects: a <i>base</i>, which is rarely
 * replaced, and all <i>changes</i> since. Only the run that has claimed the repository adds objects
 * that a backup can need, so the next run knows what a listing would have shown, provided that no
 * run came between them and the store has lost nothing. The catalog reveals the former, and a
 * {@link ListingSample} the latter. In any doubt, the run lists everything, so the record is never
 * needed.
 */
final class RecordedListing {
  private static final Logger LOG = LoggerFactory.getLogger(RecordedListing.class);
  private static final byte VERSION = 1;
  private static final int NAME_BYTES = 3 * Long.BYTES + Integer.BYTES;

  /** Each run writes the changes, so they are kept to this fraction of the base. */
  private static final int CHANGED_PART_MAX = 32;

  private final Repository repository;
  private final LocalCache cache;
  private Optional<Base> base = Optional.empty();

  private record Base(ObjectName name, Inventory chunks) {}

  RecordedListing(Repository repository, LocalCache cache) {
    this.repository = repository;
    this.cache = cache;
  }

  /**
   * Returns all objects.
   *
   * @param found the catalog before the claim of this run
   * @param share the fraction of the chunks that is listed to test the record
   */
  Inventory load(BackupCatalog found, double share) throws IOException {
    // A copy of the store at another address may be incomplete.
    String address = repository.store().address();
    if (found.currentListing().isPresent() && cache.hasListed(address)) {
      Optional<Inventory> chunks = read(found.currentListing().get());
      if (chunks.isPresent() && agreesWithStore(chunks.get(), found.run(), share)) {
        Inventory indexes = repository.list(List.of(ObjectName.INDEXES));
        if (found.agreesWith(indexes)) {
          return chunks.get().with(indexes.objects()).withDamaged(indexes.damaged());
        }
      }
    }
    Inventory all = repository.listAll(found.backups());
    cache.noteListed(address);
    return all;
  }

  private boolean agreesWithStore(Inventory chunks, long run, double share) throws IOException {
    ListingSample sample = ListingSample.of(chunks.objects().size(), run, share);
    return sample.agrees(chunks, repository.list(sample.prefixes()));
  }

  private Optional<Inventory> read(BackupCatalog.Listing listing) {
    Optional<ByteBuffer> all = contentOf(listing.base());
    Optional<ByteBuffer> changes = contentOf(listing.changes());
    if (all.isEmpty() || changes.isEmpty()) {
      return Optional.empty();
    }
    var chunks = new Inventory(readNames(all.get()), Set.of());
    base = Optional.of(new Base(listing.base(), chunks));
    Set<ObjectName> removed = new HashSet<>(readNames(changes.get()));
    List<ObjectName> added = readNames(changes.get());
    Set<ObjectName> damaged = new HashSet<>(readNames(changes.get()));
    return Optional.of(
        chunks.only(name -> !removed.contains(name)).with(added).withDamaged(damaged));
  }

  private Optional<ByteBuffer> contentOf(ObjectName name) {
    try {
      return cache
          .get(LocalCache.Kind.CONTENT, name, () -> repository.read(name))
          .filter(bytes -> bytes[0] == VERSION)
          .map(bytes -> ByteBuffer.wrap(bytes).position(1));
    } catch (IOException e) {
      LOG.debug("Cannot read {}, so all objects are listed", name, e);
      return Optional.empty();
    }
  }

  /** Records the chunks at the end of a run, unless one request lists them. */
  Optional<BackupCatalog.Listing> save(Inventory objects, BackupCatalog catalog)
      throws IOException {
    long run = catalog.run();
    Inventory chunks = objects.only(name -> name.kind() == ObjectName.Kind.CHUNK);
    if (chunks.objects().size() <= ListingSample.PAGE_OBJECTS) {
      return Optional.empty();
    }
    if (base.isPresent()
        && objects.withDamaged(catalog.check().damaged()).isIntact(base.get().name)) {
      Inventory before = base.get().chunks;
      List<ObjectName> removed = before.beyond(chunks);
      List<ObjectName> added = chunks.beyond(before);
      if (removed.size() + added.size() <= before.objects().size() / CHANGED_PART_MAX) {
        ObjectName changes = write(List.of(removed, added, chunks.damaged()), run);
        return Optional.of(new BackupCatalog.Listing(base.get().name, changes));
      }
    }
    return Optional.of(
        new BackupCatalog.Listing(
            write(List.of(chunks.objects()), run),
            write(List.of(List.of(), List.of(), chunks.damaged()), run)));
  }

  private ObjectName write(List<Collection<ObjectName>> lists, long run) throws IOException {
    ByteBuffer out =
        ByteBuffer.allocate(
            1 + lists.stream().mapToInt(list -> Integer.BYTES + list.size() * NAME_BYTES).sum());
    out.put(VERSION);
    for (Collection<ObjectName> list : lists) {
      out.putInt(list.size());
      for (ObjectName name : list) {
        out.putLong(name.id()).putLong(name.suffix()).putLong(name.run()).putInt(name.bytes());
      }
    }
    ObjectName name = repository.writeIndex(out.array(), 0, run).get(0);
    cache.put(LocalCache.Kind.CONTENT, name, out.array());
    return name;
  }

  private static List<ObjectName> readNames(ByteBuffer in) {
    List<ObjectName> names = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      names.add(
          new ObjectName(
              ObjectName.Kind.CHUNK, in.getLong(), in.getLong(), in.getLong(), in.getInt()));
    }
    return names;
  }
}
