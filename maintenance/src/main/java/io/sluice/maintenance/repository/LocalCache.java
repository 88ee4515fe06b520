package io.sluice.maintenance.repository;

import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.repository.core.BackupCatalog;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what a run has learned from immutable objects in a local directory, so that later runs need
 * not download them. The files are authenticated, because a wrong one could delete data.
 */
record LocalCache(BackupKey key, Path directory) {
  private static final Logger LOG = LoggerFactory.getLogger(LocalCache.class);
  private static final String TARGET = "target";

  /** What a file holds of its object. */
  enum Kind {
    CONTENT,
    CHUNK_IDS
  }

  @FunctionalInterface
  interface Source {
    Optional<byte[]> read() throws IOException;
  }

  /** Returns the cached bytes, or else those of the source, which it then keeps. */
  Optional<byte[]> get(Kind kind, ObjectName object, Source source) throws IOException {
    Optional<byte[]> cached = read(nameOf(kind, object));
    if (cached.isPresent()) {
      return cached;
    }
    Optional<byte[]> fetched = source.read();
    fetched.ifPresent(bytes -> put(kind, object, bytes));
    return fetched;
  }

  void put(Kind kind, ObjectName object, byte[] bytes) {
    write(nameOf(kind, object), bytes);
  }

  /** Returns whether the store that this node has last listed in full has this address. */
  boolean hasListed(String address) {
    return read(TARGET)
        .filter(bytes -> new String(bytes, StandardCharsets.UTF_8).equals(address))
        .isPresent();
  }

  void noteListed(String address) {
    write(TARGET, address.getBytes(StandardCharsets.UTF_8));
  }

  private Optional<byte[]> read(String name) {
    try {
      return key.decrypt(name, Files.readAllBytes(directory.resolve(name)));
    } catch (IOException e) {
      LOG.debug("{} is not cached", name, e);
      return Optional.empty();
    }
  }

  /** A full disk must not fail the backup. */
  private void write(String name, byte[] bytes) {
    try {
      PrivateFiles.createDirectories(directory);
      Files.write(directory.resolve(name), key.encrypt(name, bytes));
    } catch (IOException e) {
      LOG.warn("Cannot write to {}: {}", directory, FileTrouble.textOf(e));
    }
  }

  /** Deletes the files that the run after this catalog would not read. */
  void retain(BackupCatalog catalog) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    Set<String> kept = new HashSet<>(Set.of(TARGET));
    catalog.indexes().forEach(index -> kept.add(nameOf(Kind.CHUNK_IDS, index)));
    catalog.nextReads().forEach(object -> kept.add(nameOf(Kind.CONTENT, object)));
    try (DirectoryStream<Path> unused =
        Files.newDirectoryStream(
            directory, file -> !kept.contains(file.getFileName().toString()))) {
      for (Path file : unused) {
        Files.delete(file);
      }
    }
  }

  private static String nameOf(Kind kind, ObjectName object) {
    return Path.of(object.toString()).getFileName() + "." + kind.name().toLowerCase(Locale.ROOT);
  }
}
