package io.sluice.common.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.zip.CRC32C;

/** File operations that are durable when they return. Stateless. */
public final class DurableFiles {
  private static final int BUFFER_BYTES = 1 << 20;

  /** Up to this size a buffer is on the heap: direct memory is slow to allocate, and to free. */
  private static final int SMALL_BUFFER_BYTES = 64 << 10;

  private static final String UNFINISHED_SUFFIX = ".new";

  private DurableFiles() {}

  /**
   * Replaces {@code target} by {@code bytes} as a whole: after a crash the old or the new content
   * is there, never a mix. On return the content and its name are on disk.
   */
  public static void replace(Path target, byte[] bytes) throws IOException {
    Path fresh = target.resolveSibling(target.getFileName() + UNFINISHED_SUFFIX);
    try (FileChannel channel =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      channel.force(true);
    }
    Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    syncFolder(target.toAbsolutePath().getParent());
  }

  /** Creates a directory if it is missing, and closes it to all users but its owner. */
  public static void makePrivate(Path directory) throws IOException {
    Files.createDirectories(directory);
    closeToOthers(directory);
  }

  /** Lets only its owner use a file or directory. */
  public static void closeToOthers(Path path) throws IOException {
    Files.setPosixFilePermissions(
        path, PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwx------" : "rw-------"));
  }

  /** Like {@link #replace}, for a file that only the owner of its directory may read. */
  public static void replacePrivately(Path target, byte[] bytes) throws IOException {
    Path fresh = target.resolveSibling(target.getFileName() + UNFINISHED_SUFFIX);
    Files.deleteIfExists(fresh);
    Files.createFile(
        fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    UserPrincipal owner = Files.getOwner(target.toAbsolutePath().getParent());
    if (Files.getOwner(fresh).getName().equals("root") && !owner.getName().equals("root")) {
      Files.setOwner(fresh, owner);
    }
    replace(target, bytes);
  }

  /** Whether this is a temporary file that {@link #replace} left behind in a crash. */
  public static boolean unfinished(Path file) {
    return file.getFileName().toString().endsWith(UNFINISHED_SUFFIX);
  }

  /** Makes creations, renames and removals of names in {@code folder} durable. */
  public static void syncFolder(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /**
   * Makes a file's content durable, or empties the file: after a failed fsync, Linux marks the
   * pages as clean although the disk does not have them, so a second fsync would report success.
   */
  public static void sync(FileChannel file) throws IOException {
    force(file, () -> file.truncate(0));
  }

  /** As {@link #syncName(FileChannel, Path)}. */
  public static void syncName(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      syncName(channel, file);
    }
  }

  /**
   * As {@link #sync(FileChannel)}, for a file that others may know by other names: it stays whole
   * for them, and {@code name} goes.
   */
  public static void syncName(FileChannel file, Path name) throws IOException {
    force(file, () -> Files.deleteIfExists(name));
  }

  @FunctionalInterface
  private interface CleanUp {
    void run() throws IOException;
  }

  private static void force(FileChannel file, CleanUp afterFailure) throws IOException {
    try {
      file.force(true);
    } catch (IOException e) {
      try {
        afterFailure.run();
      } catch (IOException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw e;
    }
  }

  /**
   * Makes bytes that are already in a file durable by rewriting them in place. After a failed
   * fsync, another fsync alone is not enough, see {@link #sync(FileChannel)}.
   *
   * @param offset where {@code bytes} are in the file
   */
  public static void writeAgain(FileChannel file, long offset, ByteBuffer bytes)
      throws IOException {
    file.position(offset);
    while (bytes.hasRemaining()) {
      file.write(bytes);
    }
    file.force(true);
  }

  /** CRC32C of the whole file. */
  public static int crc32c(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      ByteBuffer buffer = readBuffer(channel.size());
      while (channel.read(buffer) >= 0) {
        buffer.flip();
        crc.update(buffer);
        buffer.clear();
      }
    }
    return (int) crc.getValue();
  }

  /** A buffer for reading a whole file, no larger than the file needs. */
  public static ByteBuffer readBuffer(long fileBytes) {
    int bytes = (int) Math.max(1, Math.min(BUFFER_BYTES, fileBytes));
    return bytes <= SMALL_BUFFER_BYTES
        ? ByteBuffer.allocate(bytes)
        : ByteBuffer.allocateDirect(bytes);
  }

  /** Removes a folder and all below it; nothing happens when it is not there. */
  public static void deleteTree(Path folder) throws IOException {
    // Checked first, since it is nearly always missing: this way no exception is thrown.
    if (Files.exists(folder)
        && Files.isDirectory(folder, java.nio.file.LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
        for (Path entry : entries) {
          deleteTree(entry);
        }
      }
    }
    Files.deleteIfExists(folder);
  }

  /**
   * Bytes of all files below {@code folder}, 0 when it is not there. Files that vanish meanwhile
   * count as 0.
   */
  public static long bytesBelow(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return 0;
    }
    long[] sum = new long[1];
    Files.walkFileTree(
        folder,
        new java.nio.file.SimpleFileVisitor<>() {
          @Override
          public java.nio.file.FileVisitResult visitFile(
              Path file, java.nio.file.attribute.BasicFileAttributes attributes) {
            sum[0] += attributes.size();
            return java.nio.file.FileVisitResult.CONTINUE;
          }

          @Override
          public java.nio.file.FileVisitResult visitFileFailed(Path file, IOException e) {
            return java.nio.file.FileVisitResult.CONTINUE;
          }
        });
    return sum[0];
  }
}
