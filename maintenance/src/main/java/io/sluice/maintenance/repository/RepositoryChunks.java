package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.Inventory;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Transfers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.zip.Deflater;
import java.util.zip.InflaterInputStream;

/**
 * The chunks of a repository. Uploads continue in the background until {@link #uploaded} is called.
 */
final class RepositoryChunks extends ChunkStore implements AutoCloseable {
  /** Larger chunks belong to sealed files, which are compressed already. */
  private static final int COMPRESSED_BYTES_MAX = (256 << 10) + 1;

  private final Repository repository;
  private final Inventory inventory;
  private final long run;
  private final Predicate<ObjectName> reusable;
  private final Transfers uploads = new Transfers();

  /** Has the incomplete name of a chunk while its upload is under way. */
  private final Map<Chunk, ObjectName> written = new ConcurrentHashMap<>();

  private final Set<ObjectName> unreadable = ConcurrentHashMap.newKeySet();

  RepositoryChunks(
      Repository repository, Inventory inventory, long run, Predicate<ObjectName> reusable) {
    this.repository = repository;
    this.inventory = inventory;
    this.run = run;
    this.reusable = reusable;
  }

  @Override
  public boolean contains(Chunk chunk) {
    return written.containsKey(chunk) || reusable.test(repository.key().nameOf(chunk));
  }

  @Override
  protected void put(Chunk chunk, byte[] bytes) throws IOException {
    ObjectName stem = repository.key().nameOf(chunk);
    written.put(chunk, stem);
    uploads.start(() -> written.put(chunk, repository.write(stem, run, compressed(bytes))));
  }

  /** Returns the content itself unless compression shortens it. */
  private static byte[] compressed(byte[] content) {
    if (content.length > COMPRESSED_BYTES_MAX) {
      return content;
    }
    var deflater = new Deflater(Deflater.BEST_SPEED);
    try {
      deflater.setInput(content);
      deflater.finish();
      byte[] shorter = new byte[content.length - 1];
      int length = deflater.deflate(shorter);
      return deflater.finished() ? Arrays.copyOf(shorter, length) : content;
    } finally {
      deflater.end();
    }
  }

  /** Waits for the uploads, and returns the objects that they have created. */
  Collection<ObjectName> uploaded() throws IOException {
    uploads.await();
    return written.values();
  }

  /** Waits for the uploads, and returns the objects of those that have succeeded. */
  List<ObjectName> stop() {
    uploads.close();
    return written.values().stream().filter(name -> name.bytes() > 0).toList();
  }

  /** Returns the objects that were missing or altered when they were read. */
  Set<ObjectName> unreadable() {
    return unreadable;
  }

  @Override
  public long writtenBytes(BackupIndex index) {
    return written.values().stream().mapToLong(ObjectName::bytes).sum();
  }

  /** The name of an object depends on the chunk's hash, so decryption also verifies that hash. */
  @Override
  public byte[] read(Chunk chunk, String name) throws IOException {
    ObjectName object = locate(chunk, name);
    Optional<byte[]> found = repository.read(object);
    if (found.isEmpty()) {
      unreadable.add(object);
      throw DamagedBackupException.ofChunk(
          repository.placeOf(object.toString()), name, "was altered or removed, or is unreadable");
    }
    byte[] content = found.get();
    if (content.length == chunk.lengthBytes()) {
      return content;
    }
    try (var in = new InflaterInputStream(new ByteArrayInputStream(content))) {
      return in.readAllBytes();
    }
  }

  @Override
  public void require(Chunk chunk, String name) throws IOException {
    locate(chunk, name);
  }

  private ObjectName locate(Chunk chunk, String file) throws IOException {
    if (written.containsKey(chunk)) {
      uploads.await();
      return written.get(chunk);
    }
    ObjectName stem = repository.key().nameOf(chunk);
    ObjectName object =
        inventory
            .find(stem)
            .orElseThrow(
                () ->
                    DamagedBackupException.ofChunk(
                        repository.placeOf(stem.stem() + ".*"), file, "is missing"));
    if (!inventory.isIntact(object)) {
      throw DamagedBackupException.ofChunk(
          repository.placeOf(object.toString()), file, "was truncated or altered");
    }
    return object;
  }

  @Override
  public void close() {
    uploads.close();
  }
}
