package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/** Numbers distinct chunks in the order of their hashes. It needs one reference for each. */
final class ChunkSet {
  private static final Comparator<Chunk> ORDER =
      Comparator.comparing(Chunk::hash0, Long::compareUnsigned)
          .thenComparing(Chunk::hash1, Long::compareUnsigned)
          .thenComparing(Chunk::hash2, Long::compareUnsigned)
          .thenComparing(Chunk::hash3, Long::compareUnsigned);

  private final Chunk[] sorted;
  private int size;

  ChunkSet(Stream<StoredFile> files) {
    sorted = files.flatMap(file -> file.chunks().stream()).toArray(Chunk[]::new);
    Arrays.sort(sorted, ORDER);
    for (Chunk chunk : sorted) {
      if (size == 0 || !sorted[size - 1].equals(chunk)) {
        sorted[size++] = chunk;
      }
    }
  }

  /** Returns a negative number for a chunk that is not in the set. */
  int numberOf(Chunk chunk) {
    return Arrays.binarySearch(sorted, 0, size, chunk, ORDER);
  }

  Chunk get(int number) {
    return sorted[Objects.checkIndex(number, size)];
  }
}
