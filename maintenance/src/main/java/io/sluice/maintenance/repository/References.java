package io.sluice.maintenance.repository;

import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.BackupIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Finds the chunks that an index lists, and downloads each index only once for that. */
record References(Repository repository, LocalCache cache) {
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
    return cache
        .get(
            LocalCache.Kind.CHUNK_IDS,
            index,
            () -> repository.readIndex(index).map(this::of).map(References::bytesOf))
        .map(References::idsOf);
  }

  void remember(ObjectName index, long[] ids) {
    cache.put(LocalCache.Kind.CHUNK_IDS, index, bytesOf(ids));
  }

  private static byte[] bytesOf(long[] ids) {
    ByteBuffer bytes = ByteBuffer.allocate(ids.length * Long.BYTES);
    bytes.asLongBuffer().put(ids);
    return bytes.array();
  }

  private static long[] idsOf(byte[] bytes) {
    long[] ids = new long[bytes.length / Long.BYTES];
    ByteBuffer.wrap(bytes).asLongBuffer().get(ids);
    return ids;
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
}
