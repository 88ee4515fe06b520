package io.sluice.datanode.routing;

import io.sluice.common.file.DurableFiles;
import io.sluice.datanode.request.StagedName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The folder of files that wait for their LoadFile entries. A file is written under a temporary
 * name, and renamed when it is complete and durable. Calls of {@link #write} for one name are not
 * to overlap.
 */
public final class StagingFolder {
  /** Suffix of an incomplete file that is written in chunks; staged names cannot contain it. */
  private static final String PARTIAL_SUFFIX = "~";

  /** Begins the suffix of an incomplete file that is not written by {@link #write}. */
  private static final String ARRIVING_SUFFIX = "~in";

  private final Path folder;

  public StagingFolder(Path folder) {
    this.folder = folder;
  }

  /** An invalid chunk, which is the sender's fault; the message says why. */
  public static final class RefusedChunkException extends Exception {
    RefusedChunkException(String message) {
      super(message);
    }
  }

  /**
   * Writes one chunk. A chunk may come again; offset 0 starts the file anew.
   *
   * @param last whether this chunk completes the file, which is then durable under its name on
   *     return
   */
  public void write(String name, long offset, ByteBuffer data, int crc32c, boolean last)
      throws IOException, RefusedChunkException {
    checkName(name);
    checkCrc(name, data, crc32c);
    Path whole = folder.resolve(name);
    Path partial = folder.resolve(name + PARTIAL_SUFFIX);
    long endOffset = Math.addExact(offset, data.remaining());
    if (last && offset > 0 && !Files.exists(partial) && regular(whole, endOffset)) {
      DurableFiles.syncFolder(folder);
      return; // The answer to this chunk was lost, so it comes again.
    }
    Files.createDirectories(folder);
    if (offset == 0) {
      Files.deleteIfExists(partial); // Deleted first, since the file may have another hard link.
    }
    try (FileChannel channel =
        FileChannel.open(
            partial,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS)) {
      if (offset < 0 || offset > channel.size()) {
        throw new RefusedChunkException(
            name + ": offset " + offset + " is not within the " + channel.size() + " bytes here");
      }
      channel.truncate(offset);
      long at = offset;
      while (data.hasRemaining()) {
        at += channel.write(data, at);
      }
      if (last) {
        DurableFiles.sync(channel);
      }
    }
    if (last) {
      publish(partial, whole);
    }
  }

  /** Stages a file, by a hard link where the file system allows, otherwise by a copy. */
  public void adopt(Path file, String name) throws IOException {
    if (!StagedName.legal(name)) {
      throw new IllegalArgumentException("not a name for a staged file: " + name);
    }
    Files.createDirectories(folder);
    Path whole = folder.resolve(name);
    if (Files.exists(whole) && Files.isSameFile(whole, file)) {
      // The process that linked it may have ended before the name was durable.
      DurableFiles.syncFolder(folder);
      return;
    }
    // A unique name, since two sessions may stage the same changeset at the same time.
    Path partial = folder.resolve(name + ARRIVING_SUFFIX + UUID.randomUUID());
    try {
      Files.createLink(partial, file);
    } catch (IOException | UnsupportedOperationException e) {
      // The file is on another file system, or links are not supported.
      Files.copy(file, partial);
    }
    try {
      DurableFiles.syncName(partial);
      publish(partial, whole);
    } finally {
      // It exists if a step failed, or if both names already were links to the same file.
      Files.deleteIfExists(partial);
    }
  }

  /** Writes a new file; on return it is durable. */
  @FunctionalInterface
  public interface Filling {
    void into(Path target) throws IOException;
  }

  /** Stages a file under its name once it is completely written. */
  public void receive(String name, Filling filling) throws IOException {
    if (!StagedName.legal(name)) {
      throw new IllegalArgumentException("not a name for a staged file: " + name);
    }
    Files.createDirectories(folder);
    Path partial = folder.resolve(name + ARRIVING_SUFFIX + UUID.randomUUID());
    try {
      filling.into(partial);
      publish(partial, folder.resolve(name));
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private void publish(Path partial, Path whole) throws IOException {
    Files.move(partial, whole, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    DurableFiles.syncFolder(folder);
  }

  private static boolean regular(Path file, long lengthBytes) throws IOException {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.size(file) == lengthBytes;
  }

  private static void checkName(String name) throws RefusedChunkException {
    if (!StagedName.legal(name)) {
      throw new RefusedChunkException("not a name for a staged file");
    }
  }

  private static void checkCrc(String name, ByteBuffer data, int crc32c)
      throws RefusedChunkException {
    CRC32C crc = new CRC32C();
    crc.update(data.duplicate());
    if ((int) crc.getValue() != crc32c) {
      throw new RefusedChunkException(name + ": the chunk does not match its checksum");
    }
  }
}
