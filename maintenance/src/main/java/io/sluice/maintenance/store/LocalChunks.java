package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads chunks from the files on this machine that have them, which saves their download.
 *
 * @param places finds a file that may have a chunk; it gets the name that {@link #read} gets
 * @param store provides all other chunks
 */
public record LocalChunks(BiFunction<Chunk, String, Optional<Place>> places, ChunkSource store)
    implements ChunkSource {

  /** A file, and the content that it should have. */
  public record Place(Path path, StoredFile content) {
    private Optional<byte[]> read(Chunk chunk) {
      long offset =
          content.chunks().stream()
              .takeWhile(before -> !before.equals(chunk))
              .mapToLong(Chunk::lengthBytes)
              .sum();
      try (InputStream in = Files.newInputStream(path)) {
        in.skipNBytes(offset);
        return Optional.of(in.readNBytes(chunk.lengthBytes())).filter(chunk::matches);
      } catch (IOException removedOrUnreadable) {
        return Optional.empty();
      }
    }
  }

  @Override
  public byte[] read(Chunk chunk, String name) throws IOException {
    Optional<byte[]> local = places.apply(chunk, name).flatMap(place -> place.read(chunk));
    return local.isPresent() ? local.get() : store.read(chunk, name);
  }
}
