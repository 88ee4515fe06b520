package io.sluice.maintenance.repository;

import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the chunks that an index lists. It keeps the answers in a local directory, because every
 * run would otherwise download the indexes of all backups. The files are authenticated, because a
 * wrong answer would delete data.
 */
record References(Repository repository, Path cache) {
  private static final Logger LOG = LoggerFactory.getLogger(References.class);

  /** Returns the sorted IDs of the chunks. */
  long[] of(BackupIndex index) {
    return index
        .chunks()
        .mapToLong(chunk -> repository.key().nameOf(chunk).id())
        .sorted()
        .toArray();
  }

  /** The same for a stored index; nothing if it cannot be read. */
  Optional<long[]> of(ObjectName index) throws IOException {
    Path file = fileOf(index);
    Optional<byte[]> cached =
        Files.isReadable(file)
            ? repository.key().decrypt(labelOf(index), Files.readAllBytes(file))
            : Optional.empty();
    if (cached.isPresent()) {
      long[] ids = new long[cached.get().length / Long.BYTES];
      ByteBuffer.wrap(cached.get()).asLongBuffer().get(ids);
      return Optional.of(ids);
    }
    Optional<long[]> ids = repository.readIndex(index).map(this::of);
    ids.ifPresent(found -> remember(index, found));
    return ids;
  }

  /** A full disk must not fail the backup. */
  void remember(ObjectName index, long[] ids) {
    ByteBuffer bytes = ByteBuffer.allocate(ids.length * Long.BYTES);
    bytes.asLongBuffer().put(ids);
    try {
      PrivateFiles.createDirectories(cache);
      Files.write(fileOf(index), repository.key().encrypt(labelOf(index), bytes.array()));
    } catch (IOException e) {
      LOG.warn("Cannot write to {}: {}", cache, FileTrouble.textOf(e));
    }
  }

  /** Forgets all other indexes. */
  void retain(List<ObjectName> indexes) throws IOException {
    if (!Files.isDirectory(cache)) {
      return;
    }
    Set<Path> kept = indexes.stream().map(this::fileOf).collect(Collectors.toSet());
    try (DirectoryStream<Path> unused =
        Files.newDirectoryStream(cache, file -> !kept.contains(file))) {
      for (Path file : unused) {
        Files.delete(file);
      }
    }
  }

  /** Merges two sorted arrays. */
  static long[] union(long[] known, long[] added) {
    return LongStream.concat(
            Arrays.stream(known), Arrays.stream(added).filter(among(known).negate()))
        .sorted()
        .toArray();
  }

  static LongPredicate among(long[] sorted) {
    return id -> Arrays.binarySearch(sorted, id) >= 0;
  }

  private Path fileOf(ObjectName index) {
    return cache.resolve(Path.of(index.toString()).getFileName());
  }

  /** Differs from the label of version 0.5.0, whose answers lack the parities. */
  private static String labelOf(ObjectName index) {
    return "chunks and parities of " + index;
  }
}
