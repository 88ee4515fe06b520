package io.sluice.sync.receiver.staging;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that an IoTDB sender is transferring on one connection. They are not durable and do not
 * outlive the connection, because the sender's names do not identify their content. A name is only
 * a key and never becomes a path. Only {@link #isEmpty} may be called concurrently.
 */
public final class IncomingFiles {
  /** One transfer has up to three files. Beyond this limit, the oldest file is deleted. */
  static final int FILES_MAX = 8;

  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");
  private static final int NAME_CHARS_MAX = 1_024;

  /** Each thread keeps a direct buffer as large as its largest write. */
  private static final int WRITE_BYTES_MAX = 256 << 10;

  private final StagingArea area;
  private final Path directory;
  private final Map<String, Entry> files = new LinkedHashMap<>();
  private long createdFiles;
  private volatile boolean empty = true;

  private record Entry(Path path, long lengthBytes) {}

  IncomingFiles(StagingArea area, Path directory) {
    this.area = area;
    this.directory = directory;
  }

  /** Returns whether no transfer is in progress. */
  public boolean isEmpty() {
    return empty;
  }

  /** Returns the number of bytes received, or -1 if there is no such file. */
  public long length(String name) {
    Entry file = files.get(name);
    return file == null ? -1 : file.lengthBytes();
  }

  /** Returns where a file is stored. */
  public Path path(String name) throws IOException {
    return entry(name).path();
  }

  /**
   * Stores a piece of a file. If that fails, all files are deleted, so that transfers that have
   * filled the staging area do not wait for each other.
   *
   * @param offset 0 to restart the file, otherwise its current length
   */
  public void write(String name, long offset, ByteBuffer bytes) throws IOException {
    try {
      if (offset == 0) {
        create(name);
      } else if (offset != entry(name).lengthBytes()) {
        throw new IOException(
            "a piece of %s begins at offset %s, but %s bytes have arrived"
                .formatted(name, offset, length(name)));
      }
      append(name, bytes.duplicate());
    } catch (IOException e) {
      clear();
      throw e;
    }
  }

  private void create(String name) throws IOException {
    if (name.length() > NAME_CHARS_MAX) {
      throw new IOException("a file name has more than " + NAME_CHARS_MAX + " characters");
    }
    delete(name);
    if (files.size() == FILES_MAX) {
      delete(files.keySet().iterator().next());
    }
    empty = false;
    Files.createDirectories(directory);
    Path path = Files.createFile(directory.resolve(++createdFiles + ".part"));
    files.put(name, new Entry(path, 0));
  }

  private void append(String name, ByteBuffer bytes) throws IOException {
    Entry file = entry(name);
    if (!area.reserveForeign(bytes.remaining())) {
      throw new IOException(
          "there is no room for %s among the files in transfer. If this persists, raise dn_sync_staging_bytes_max."
              .formatted(name));
    }
    files.put(name, new Entry(file.path(), file.lengthBytes() + bytes.remaining()));
    try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.APPEND)) {
      while (bytes.hasRemaining()) {
        int length = Math.min(bytes.remaining(), WRITE_BYTES_MAX);
        bytes.position(bytes.position() + channel.write(bytes.slice(bytes.position(), length)));
      }
    }
  }

  /**
   * Gives a file the name that its reader expects, and returns its new path.
   *
   * @param localName chosen by the receiver, never by the sender
   */
  public Path rename(String name, String localName) throws IOException {
    Entry file = entry(name);
    Path path = Files.move(file.path(), directory.resolve(localName));
    files.put(name, new Entry(path, file.lengthBytes()));
    return path;
  }

  private Entry entry(String name) throws IOException {
    Entry file = files.get(name);
    if (file == null) {
      throw new IOException("the beginning of " + name + " has not arrived on this connection");
    }
    return file;
  }

  /** Deletes a file if it exists. */
  public void delete(String name) throws IOException {
    Entry file = files.get(name);
    if (file != null) {
      Files.deleteIfExists(file.path());
      files.remove(name);
      area.releaseForeign(file.lengthBytes());
      if (files.isEmpty()) {
        clear();
      }
    }
  }

  /** Deletes all files. What cannot be deleted now is deleted at the next start. */
  public void clear() {
    if (empty) {
      return;
    }
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      LOG.warn("Cannot delete the received files in {}", directory, e);
    }
    area.releaseForeign(files.values().stream().mapToLong(Entry::lengthBytes).sum());
    files.clear();
    empty = true;
  }
}
