package io.sluice.maintenance.backup;

import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.LocalChunks;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.RedundantChunks;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.Stripe;
import io.sluice.maintenance.store.StripeWriter;
import io.sluice.storage.region.SealedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies single files into the chunk store. It does not read sealed files that are there already.
 */
final class FileCopier {
  private static final Logger LOG = LoggerFactory.getLogger(FileCopier.class);

  /** Small, because the last chunk of a growing file is copied again by the next backup. */
  private static final int CHUNK_BYTES = 256 << 10;

  private static final int SEALED_CHUNK_BYTES = 4 << 20;

  private final ChunkStore chunks;
  private final StripeWriter stripes;
  private final List<BackupIndex> earlier;
  private final Map<String, LocalChunks.Place> places = new HashMap<>();
  private final Set<String> corrupt = new HashSet<>();
  private final Map<Version, StoredFile> sealed = new HashMap<>();

  /** After a restore, a node can write other content under a name that it has used before. */
  private record Version(String name, long lengthBytes, int crc32c) {}

  /** Creates a copier that reuses the files of earlier copies. */
  FileCopier(ChunkStore chunks, List<BackupIndex> earlier) {
    this.chunks = chunks;
    this.stripes = new StripeWriter(chunks);
    this.earlier = earlier;
    for (NodeBackup node : earlier.stream().flatMap(index -> index.nodes().stream()).toList()) {
      node.files()
          .forEach(
              (name, file) ->
                  sealed.put(new Version(name, file.lengthBytes(), file.crc32c()), file));
    }
  }

  /** Copies a file that the manifest lists. */
  StoredFile copySealed(SealedFile file, String name) throws IOException {
    Version version = new Version(name, file.lengthBytes(), file.crc32c());
    StoredFile stored = sealed.get(version);
    if (stored == null || !chunks.contains(stored)) {
      try (InputStream in = Files.newInputStream(file.path())) {
        stored = add(in, Long.MAX_VALUE, /* isSealed= */ true);
      }
      if (stored.lengthBytes() != file.lengthBytes()) {
        throw new IOException(
            file.path()
                + " does not have the length that its manifest lists. See docs/operate/recovery.md.");
      }
      if (stored.crc32c() != file.crc32c()) {
        corrupt.add(name);
        LOG.warn("{} is corrupt and was copied as it is. Run SCRUB REGIONS.", file.path());
      }
      sealed.put(version, stored);
    }
    places.put(name, new LocalChunks.Place(file.path(), stored));
    return stored;
  }

  /** Copies the beginning of a file. */
  StoredFile copy(InputStream in, long lengthBytesMax) throws IOException {
    return add(in, lengthBytesMax, /* isSealed= */ false);
  }

  private StoredFile add(InputStream in, long lengthBytesMax, boolean isSealed) throws IOException {
    int chunkBytes = isSealed ? SEALED_CHUNK_BYTES : CHUNK_BYTES;
    List<StoredFile.Chunk> parts = new ArrayList<>();
    var crc = new CRC32C();
    for (long left = lengthBytesMax; left > 0; left -= chunkBytes) {
      byte[] bytes = in.readNBytes((int) Math.min(left, chunkBytes));
      if (bytes.length == 0) {
        break;
      }
      crc.update(bytes);
      StoredFile.Chunk chunk = chunks.add(bytes);
      stripes.add(chunk, bytes, isSealed);
      parts.add(chunk);
    }
    return new StoredFile((int) crc.getValue(), List.copyOf(parts));
  }

  /** Adds the stripes to an index that has the files of this copier. */
  BackupIndex protect(BackupIndex index) throws IOException {
    var local = new LocalChunks((chunk, name) -> Optional.ofNullable(places.get(name)), chunks);
    List<Stripe> known = earlier.stream().flatMap(other -> other.stripes().stream()).toList();
    return stripes.protect(
        index, earlier, new RedundantChunks(local, known, damage -> LOG.warn(damage.detail())));
  }

  /** Copies the remaining bytes of a heap buffer. */
  StoredFile copy(ByteBuffer content) throws IOException {
    int offset = content.arrayOffset() + content.position();
    return copy(
        new ByteArrayInputStream(content.array(), offset, content.remaining()), Long.MAX_VALUE);
  }

  /** Copies a whole file. */
  StoredFile copy(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return copy(in, Long.MAX_VALUE);
    }
  }

  /** Copies the selected files of a directory, without subdirectories and files that disappear. */
  Map<String, StoredFile> copyDirectory(Path directory, String name, Predicate<String> selected)
      throws IOException {
    List<Path> entries;
    try (Stream<Path> listing = Files.list(directory)) {
      entries = listing.toList();
    } catch (NoSuchFileException e) {
      return Map.of();
    }
    Map<String, StoredFile> files = new HashMap<>();
    for (Path file : entries) {
      if (selected.test(file.getFileName().toString()) && Files.isRegularFile(file)) {
        try {
          files.put(name + "/" + file.getFileName(), copy(file));
        } catch (NoSuchFileException e) {
          LOG.debug("{} was removed in the meantime", file, e);
        }
      }
    }
    return Collections.unmodifiableMap(files);
  }

  /** Returns how many files of a copy do not match the checksums in their manifests. */
  long corruptFiles(NodeBackup copy) {
    return corrupt.stream().filter(copy.files()::containsKey).count();
  }
}
