package io.sluice.maintenance.backup;

import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.storage.region.SealedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
  private final Set<String> corrupt = new HashSet<>();
  private final Map<Version, StoredFile> sealed = new HashMap<>();

  /** After a restore, a node can write other content under a name that it has used before. */
  private record Version(String name, long lengthBytes, int crc32c) {}

  /** Creates a copier that reuses the files of earlier copies. */
  FileCopier(ChunkStore chunks, List<NodeBackup> earlier) {
    this.chunks = chunks;
    for (NodeBackup node : earlier) {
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
        stored = chunks.add(in, Long.MAX_VALUE, SEALED_CHUNK_BYTES);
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
    return stored;
  }

  /** Copies the beginning of a file. */
  StoredFile copy(InputStream in, long lengthBytesMax) throws IOException {
    return chunks.add(in, lengthBytesMax, CHUNK_BYTES);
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
    return files;
  }

  /** Returns how many files of a copy do not match the checksums in their manifests. */
  long corruptFiles(NodeBackup copy) {
    return corrupt.stream().filter(copy.files()::containsKey).count();
  }
}
