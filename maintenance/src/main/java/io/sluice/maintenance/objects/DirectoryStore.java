package io.sluice.maintenance.objects;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.store.PrivateFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.ObjLongConsumer;

/**
 * Keeps each object in a file. It never creates its root, which may be on a file system that is not
 * mounted.
 */
public record DirectoryStore(Path root) implements ObjectStore {
  private static final String LOCK = ".lock";

  /** The directory of the files that are being written. */
  private static final String INCOMING = ".incoming";

  /** Holds room for a catalog, without which nothing can be deleted from a full disk. */
  private static final String RESERVE = ".reserve";

  private static final int RESERVE_BYTES = 64 << 10;

  @Override
  public Optional<String> listPage(
      String prefix, Optional<String> page, ObjLongConsumer<String> visitor) throws IOException {
    requireRoot();
    list(root, prefix, visitor);
    return Optional.empty();
  }

  private void list(Path directory, String prefix, ObjLongConsumer<String> visitor)
      throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "[!.]*")) {
      for (Path entry : entries) {
        String name = root.relativize(entry).toString();
        boolean selected = name.startsWith(prefix);
        if (!selected && !prefix.startsWith(name + "/")) {
          continue;
        }
        if (Files.isDirectory(entry)) {
          if (!entry.endsWith("lost+found")) {
            list(entry, prefix, visitor);
          }
        } else if (selected) {
          visitor.accept(name, entry.toFile().length());
        }
      }
    } catch (DirectoryIteratorException e) {
      throw new StoreUnavailableException(
          "Cannot list " + directory + ": " + FileTrouble.textOf(e.getCause()) + ".", false, e);
    }
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    try {
      return Optional.of(Files.readAllBytes(root.resolve(name)));
    } catch (NoSuchFileException e) {
      requireRoot();
      return Optional.empty();
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException e) {
      // A network file system reports its outages in this way.
      throw new StoreUnavailableException(
          "Cannot read " + root.resolve(name) + ": " + FileTrouble.textOf(e) + ".", false, e);
    }
  }

  @Override
  public Optional<Versioned> getVersioned(String name) throws IOException {
    return get(name).map(content -> new Versioned(content, versionOf(content)));
  }

  private static String versionOf(byte[] content) {
    return UUID.nameUUIDFromBytes(content).toString();
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    requireRoot();
    Path file = root.resolve(name);
    Path unfinished = root.resolve(INCOMING).resolve(UUID.randomUUID().toString());
    try {
      PrivateFiles.createDirectories(unfinished.getParent());
      PrivateFiles.createDirectories(file.getParent());
      try (FileChannel channel = PrivateFiles.create(unfinished)) {
        Channels.newOutputStream(channel).write(content);
        channel.force(true);
      }
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.syncFolder(file.getParent());
    } catch (IOException e) {
      Files.deleteIfExists(unfinished);
      throw new IOException("Cannot write to " + root + ": " + FileTrouble.textOf(e), e);
    }
  }

  /** Also removes the files that interrupted processes have left unfinished. */
  @Override
  public Optional<String> replace(String name, Optional<String> expected, byte[] content)
      throws IOException {
    try (FileChannel lock = PrivateFiles.create(root.resolve(LOCK))) {
      lock.lock();
      if (!getVersioned(name).map(Versioned::version).equals(expected)) {
        return Optional.empty();
      }
      DurableFiles.deleteTree(root.resolve(INCOMING));
      Files.deleteIfExists(root.resolve(RESERVE));
      put(name, content);
      reserve();
      return Optional.of(versionOf(content));
    }
  }

  private void reserve() {
    byte[] incompressible = new byte[RESERVE_BYTES];
    new SplittableRandom(0).nextBytes(incompressible);
    try (FileChannel channel = PrivateFiles.create(root.resolve(RESERVE))) {
      Channels.newOutputStream(channel).write(incompressible);
    } catch (IOException full) {
      // The file holds what was left, and the next upload reports the error.
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(root.resolve(name));
  }

  private void requireRoot() throws IOException {
    if (!Files.isDirectory(root)) {
      throw new StoreUnavailableException(
          "The directory "
              + root
              + " does not exist. Mount it, or create it with sluice backup --init.",
          false,
          null);
    }
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return root.toString();
  }
}
