package io.sluice.maintenance.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files and directories that only their owner can read: backups hold password keys. */
public final class PrivateFiles {
  private PrivateFiles() {}

  /** Creates a directory and its missing parents, durably. */
  public static void createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDirectories(directory.getParent());
      Files.createDirectories(directory, mode("rwx------"));
      DurableFiles.syncFolder(directory.getParent());
    }
  }

  /** Opens a file for writing, and creates or empties it. */
  public static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE),
        mode("rw-------"));
  }

  /** Opens a file for reading and writing, and creates it if necessary. */
  public static FileChannel open(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
        mode("rw-------"));
  }

  /** Writes the content of a file. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Replaces a file atomically. Its name is durable after the caller has synced the directory. */
  static void replace(Path file, Content content) throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    try (FileChannel channel = create(unfinished)) {
      content.writeTo(Channels.newOutputStream(channel));
      channel.force(true);
    } catch (IOException e) {
      Files.deleteIfExists(unfinished);
      throw new IOException("Cannot write " + file + ": " + FileTrouble.textOf(e), e);
    }
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static FileAttribute<?> mode(String permissions) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
  }
}
