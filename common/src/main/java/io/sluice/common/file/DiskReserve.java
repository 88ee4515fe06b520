package io.sluice.common.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that holds a little space for the time when a disk is full. It is then deleted, so that
 * elections, manifests and the statements that free space can still be written. Thread-safe.
 */
public final class DiskReserve {
  /** The size for a node: room for several new log segments. */
  public static final int NODE_BYTES = 1 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);

  private final Path directory;
  private final Path file;
  private final int bytes;
  private volatile boolean released;

  /** Null before the first use. Looking it up reads the table of all mounts. */
  private FileStore disk;

  public DiskReserve(Path directory, int bytes) {
    this.directory = directory;
    this.file = directory.resolve("reserve");
    this.bytes = bytes;
  }

  /** Releases the space if the disk is full, and takes it back once there is room. */
  public synchronized void adjust() {
    try {
      if (disk == null) {
        disk = Files.getFileStore(directory);
      }
      long freeBytes = disk.getUsableSpace();
      boolean held = Files.isRegularFile(file) && Files.size(file) == bytes;
      if (freeBytes < bytes / 4 && Files.deleteIfExists(file)) {
        LOG.warn(
            "The disk of {} is full. Its reserve of {} bytes is now in use. Free some space.",
            directory,
            bytes);
        held = false;
      } else if (!held && freeBytes >= 4L * bytes) {
        Files.write(file, filler(bytes));
        held = true;
      }
      released = !held;
    } catch (IOException e) {
      LOG.debug("Cannot adjust {}", file, e);
    }
  }

  /** Returns the number of free bytes that belong to the reserve, and that rows must not use. */
  public long releasedBytes() {
    return released ? bytes : 0;
  }

  /** Throws the error of the disk if it cannot take the beginning of a log segment. */
  public synchronized void probe() throws IOException {
    adjust();
    Path probe = directory.resolve("reserve-probe");
    try (FileChannel channel =
        FileChannel.open(probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      ByteBuffer content = ByteBuffer.wrap(filler(bytes / 8));
      while (content.hasRemaining()) {
        channel.write(content);
      }
      channel.force(true);
    } finally {
      Files.deleteIfExists(probe);
    }
  }

  /** Random bytes take their space on a compressing file system too. */
  private static byte[] filler(int length) {
    byte[] filler = new byte[length];
    new SplittableRandom(0).nextBytes(filler);
    return filler;
  }
}
