package io.sluice.maintenance.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/** Stores each distinct chunk once, in a file that is named after its hash. Not thread-safe. */
public final class ChunkStore {
  private final Path directory;

  /** A chunk that was modified after this time is verified before it is used again. */
  private final FileTime trustedUntil;

  private final Set<Chunk> verified = new HashSet<>();
  private final Set<Chunk> written = new HashSet<>();

  ChunkStore(Path directory, FileTime trustedUntil) {
    this.directory = directory;
    this.trustedUntil = trustedUntil;
  }

  /** Stores the rest of a stream, up to {@code lengthBytesMax}, in chunks of the given size. */
  public StoredFile add(InputStream content, long lengthBytesMax, int chunkBytes)
      throws IOException {
    List<Chunk> chunks = new ArrayList<>();
    CRC32C crc = new CRC32C();
    for (long left = lengthBytesMax; left > 0; left -= chunkBytes) {
      byte[] bytes = content.readNBytes((int) Math.min(left, chunkBytes));
      if (bytes.length == 0) {
        break;
      }
      crc.update(bytes);
      chunks.add(add(bytes));
    }
    return new StoredFile((int) crc.getValue(), List.copyOf(chunks));
  }

  private Chunk add(byte[] bytes) throws IOException {
    Chunk chunk = chunkOf(bytes);
    if (!contains(chunk)) {
      Path file = pathOf(chunk);
      PrivateFiles.createDirectories(file.getParent());
      PrivateFiles.replace(file, out -> out.write(bytes));
      written.add(chunk);
    }
    return chunk;
  }

  /** Whether all chunks of a file are present, and none has been visibly damaged. */
  public boolean contains(StoredFile file) throws IOException {
    for (Chunk chunk : file.chunks()) {
      if (!contains(chunk)) {
        return false;
      }
    }
    return true;
  }

  private boolean contains(Chunk chunk) throws IOException {
    if (written.contains(chunk) || verified.contains(chunk)) {
      return true;
    }
    Path file = pathOf(chunk);
    boolean intact =
        Files.exists(file)
            && Files.size(file) == chunk.lengthBytes()
            && (Files.getLastModifiedTime(file).compareTo(trustedUntil) <= 0
                || chunkOf(Files.readAllBytes(file)).equals(chunk));
    if (intact) {
      verified.add(chunk);
    }
    return intact;
  }

  /**
   * Returns the content of a chunk.
   *
   * @param name of the file that it belongs to, for the error message
   * @throws IOException if it is missing, truncated or altered
   */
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
      byte[] bytes = Files.readAllBytes(file);
      if (chunkOf(bytes).equals(chunk)) {
        return bytes;
      }
      damage = "was altered: it does not match its checksum";
    }
    throw new IOException(
        "The backup is damaged. %s, which holds a part of %s, %s.".formatted(file, name, damage));
  }

  /** Writes a file that only its owner can read, and syncs its content. */
  public void extract(StoredFile file, String name, Path target) throws IOException {
    PrivateFiles.createDirectories(target.getParent());
    try (FileChannel channel = PrivateFiles.create(target)) {
      OutputStream out = Channels.newOutputStream(channel);
      for (Chunk chunk : file.chunks()) {
        out.write(read(chunk, name));
      }
      channel.force(true);
    }
  }

  /** Returns how much of a node's files this instance has written, without discarded attempts. */
  public long writtenBytes(NodeBackup node) {
    return node.files().values().stream()
        .flatMap(file -> file.chunks().stream())
        .filter(written::contains)
        .distinct()
        .mapToLong(Chunk::lengthBytes)
        .sum();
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

  private static Chunk chunkOf(byte[] bytes) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
      return Chunk.of(hash, bytes.length);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java platform has SHA-256", e);
    }
  }
}
