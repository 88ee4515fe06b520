package io.sluice.maintenance.repository;

import io.sluice.maintenance.objects.ObjectStore;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the immutable objects in a store. Thread-safe. */
public record Repository(ObjectStore store, BackupKey key) {
  private static final Logger LOG = LoggerFactory.getLogger(Repository.class);

  /**
   * Lists all objects.
   *
   * @param backups were complete before this call
   * @throws IOException also if the listing lacks the latest index, although that exists. The
   *     indexes come last, so this detects a listing that ends early without saying so.
   */
  Inventory listAll(List<BackupCatalog.Entry> backups) throws IOException {
    Inventory all = list(List.of(""));
    if (!backups.isEmpty()) {
      ObjectName latest = backups.get(backups.size() - 1).index();
      if (all.find(latest).isEmpty() && store.get(latest.toString()).isPresent()) {
        throw new IOException(
            "Cannot list %s: the listing is incomplete, because it lacks %s, which exists."
                .formatted(store, latest));
      }
    }
    return all;
  }

  /** Lists the objects with some prefixes. One that lacks the length in its name is damaged. */
  Inventory list(List<String> prefixes) throws IOException {
    List<ObjectName> names = new ArrayList<>();
    Set<ObjectName> damaged = new HashSet<>();
    for (String prefix : prefixes) {
      store.list(
          prefix,
          (text, bytes) ->
              ObjectName.parse(text)
                  .ifPresent(
                      name -> {
                        names.add(name);
                        if (bytes != name.bytes()) {
                          damaged.add(name);
                        }
                      }));
    }
    return new Inventory(names, damaged);
  }

  /** Returns the content of an object, or nothing if it is missing or damaged. */
  Optional<byte[]> read(ObjectName name) throws IOException {
    return store.get(name.toString()).flatMap(object -> key.decrypt(name.toString(), object));
  }

  /** Stores an object for a run, and returns its full name. */
  ObjectName write(ObjectName stem, long run, byte[] content) throws IOException {
    ObjectName name = stem.writtenBy(run, content.length + BackupKey.OVERHEAD_BYTES);
    store.put(name.toString(), key.encrypt(name.toString(), content));
    return name;
  }

  /** Returns the content of an index from either of its copies. */
  Optional<byte[]> readEither(ObjectName index) throws IOException {
    try {
      Optional<byte[]> first = read(index);
      return first.isPresent() ? first : readOtherCopy(index);
    } catch (IOException e) {
      return Optional.of(readOtherCopy(index).orElseThrow(() -> e));
    }
  }

  private Optional<byte[]> readOtherCopy(ObjectName index) throws IOException {
    Optional<byte[]> content = read(index.otherCopy());
    if (content.isPresent()) {
      LOG.warn(
          "{} was altered or removed, or is unreadable. Its copy is used, and no point is lost.",
          placeOf(index.toString()));
    }
    return content;
  }

  /** Returns an index, or nothing if both copies are missing or damaged. */
  Optional<BackupIndex> readIndex(ObjectName name) throws IOException {
    return parse(name, readEither(name));
  }

  /** Interprets the content of an index. */
  Optional<BackupIndex> parse(ObjectName name, Optional<byte[]> content) throws IOException {
    return content.isEmpty()
        ? Optional.empty()
        : Optional.of(
            BackupIndex.read(
                new InflaterInputStream(new ByteArrayInputStream(content.get())),
                placeOf(name.toString())));
  }

  /** Returns the content of the object for an index. */
  static byte[] contentOf(BackupIndex index) throws IOException {
    var content = new ByteArrayOutputStream();
    try (var out = new DeflaterOutputStream(content)) {
      index.writeTo(out);
    }
    return content.toByteArray();
  }

  /** Stores an object among the indexes, twice if it is of a backup, and returns the names. */
  List<ObjectName> writeIndex(byte[] content, int number, long run) throws IOException {
    var stem = new ObjectName(ObjectName.Kind.INDEX, number, new SecureRandom().nextLong(), 0, 0);
    ObjectName first = write(stem, run, content);
    return number == 0 ? List.of(first) : List.of(first, write(stem.otherCopy(), run, content));
  }

  /** Names an object for the operator. */
  String placeOf(String name) {
    return store + "/" + name;
  }
}
