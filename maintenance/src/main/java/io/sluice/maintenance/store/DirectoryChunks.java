package io.sluice.maintenance.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/** Stores each distinct chunk once, in a file that is named after its hash. Not thread-safe. */
final class DirectoryChunks extends ChunkStore {
  private final Path directory;

  /** A chunk that was modified after this time is verified before it is used again. */
  private final FileTime trustedUntil;

  private final Set<Chunk> verified = new HashSet<>();
  private final Set<Chunk> written = new HashSet<>();

  DirectoryChunks(Path directory, FileTime trustedUntil) {
    this.directory = directory;
    this.trustedUntil = trustedUntil;
  }

  @Override
  protected void put(Chunk chunk, byte[] bytes) throws IOException {
    Path file = pathOf(chunk);
    PrivateFiles.createDirectories(file.getParent());
    PrivateFiles.replace(file, out -> out.write(bytes));
    written.add(chunk);
  }

  @Override
  public boolean contains(Chunk chunk) throws IOException {
    if (written.contains(chunk) || verified.contains(chunk)) {
      return true;
    }
    Path file = pathOf(chunk);
    boolean intact =
        Files.exists(file)
            && Files.size(file) == chunk.lengthBytes()
            && (Files.getLastModifiedTime(file).compareTo(trustedUntil) <= 0
                || chunk.matches(Files.readAllBytes(file)));
    if (intact) {
      verified.add(chunk);
    }
    return intact;
  }

  @Override
  public void require(Chunk chunk, String name) throws IOException {
    read(chunk, name);
  }

  @Override
  public byte[] read(Chunk chunk, String name) throws IOException {
    Path file = pathOf(chunk);
    String damage;
    if (!Files.exists(file)) {
      damage = "is missing";
    } else if (Files.size(file) != chunk.lengthBytes()) {
      damage =
          "was truncated or altered: it has %d bytes instead of %d"
              .formatted(Files.size(file), chunk.lengthBytes());
    } else {
      try {
        byte[] bytes = Files.readAllBytes(file);
        if (chunk.matches(bytes)) {
          return bytes;
        }
        damage = "was altered: it does not match its checksum";
      } catch (IOException e) {
        damage = "is unreadable (" + FileTrouble.textOf(e) + ")";
      }
    }
    // A file system that has gone away has lost nothing.
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is missing. If it was mounted, mount it again.");
    }
    throw DamagedBackupException.ofChunk(file.toString(), name, damage);
  }

  @Override
  public long writtenBytes(BackupIndex index) {
    return index.chunks().filter(written::contains).distinct().mapToLong(Chunk::lengthBytes).sum();
  }

  /** Makes the names of all chunks durable, including those of an interrupted backup. */
  void sync() throws IOException {
    for (Path group : BackupDirectory.list(directory, "[0-9a-f]{2}")) {
      DurableFiles.syncFolder(group);
    }
  }

  /**
   * Deletes all chunks except those whose hashes begin with one of the given numbers. If an unused
   * chunk has the same first 64 bits as a used one, it stays.
   *
   * @param hashPrefixes sorted
   */
  void retain(long[] hashPrefixes) throws IOException {
    verified.clear();
    written.clear();
    for (Path group : BackupDirectory.list(directory, "[0-9a-f]{2}")) {
      for (Path file : BackupDirectory.list(group, "[0-9a-f]{64}(\\.new)?")) {
        String name = file.getFileName().toString();
        long prefix = HexFormat.fromHexDigitsToLong(name, 0, 2 * Long.BYTES);
        if (name.endsWith(".new") || Arrays.binarySearch(hashPrefixes, prefix) < 0) {
          Files.delete(file);
        }
      }
    }
  }

  private Path pathOf(Chunk chunk) {
    return directory.resolve(chunk.hash().substring(0, 2)).resolve(chunk.hash());
  }
}
