package io.sluice.maintenance.objects;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/**
 * Holds named objects, each of which is written atomically and durably. {@code toString} returns
 * its location. Thread-safe.
 */
public interface ObjectStore extends Closeable {
  /** The content of an object, and the token with which it can be replaced. */
  @SuppressWarnings("ArrayRecordComponent") // The content is large, and is never compared.
  record Versioned(byte[] content, String version) {}

  /** Opens buckets. The package sluice-cloud provides it as a service. */
  interface Buckets {
    /**
     * Opens the objects whose keys begin with {@code prefix}, which is empty or ends with a slash.
     */
    ObjectStore open(String bucket, String prefix) throws IOException;
  }

  /** Returns whether a valid value of {@code backup_target} names a bucket. */
  static boolean isBucket(String location) {
    return location.startsWith("s3://");
  }

  /** Opens a bucket, or a directory relative to {@code base}. */
  static ObjectStore open(String location, Path base) throws IOException {
    if (!isBucket(location)) {
      return new DirectoryStore(base.resolve(location).toAbsolutePath().normalize());
    }
    String[] parts = (location.endsWith("/") ? location : location + "/").split("/", 4);
    return ServiceLoader.load(Buckets.class)
        .findFirst()
        .orElseThrow(
            () ->
                new IOException(
                    "Backups in S3 need the package sluice-cloud. Install it as docs/operate/backup.md describes."))
        .open(parts[2], parts[3]);
  }

  /** Returns the location, with whatever else tells this store from a copy of it. */
  default String address() {
    return toString();
  }

  /** Reports the name and the length of every object whose name begins with a prefix. */
  default void list(String prefix, ObjLongConsumer<String> visitor) throws IOException {
    Set<String> tokens = new HashSet<>();
    Optional<String> next = listPage(prefix, Optional.empty(), visitor);
    while (next.isPresent()) {
      if (!tokens.add(next.get())) {
        throw new IOException("Cannot list " + this + ": the store repeats a part of the listing.");
      }
      next = listPage(prefix, next, visitor);
    }
  }

  /**
   * Reports a part of the objects. A call that fails with {@link StoreUnavailableException} has
   * reported none.
   *
   * @param page empty for the first part
   * @return the token of the next part, if there is one
   */
  Optional<String> listPage(String prefix, Optional<String> page, ObjLongConsumer<String> visitor)
      throws IOException;

  /** Returns the content of an object, or nothing if it does not exist. */
  default Optional<byte[]> get(String name) throws IOException {
    return getVersioned(name).map(Versioned::content);
  }

  /** Like {@link #get}, for an object that is to be replaced. */
  Optional<Versioned> getVersioned(String name) throws IOException;

  void put(String name, byte[] content) throws IOException;

  /**
   * Writes an object if it has the expected version, or if it is absent and none is expected.
   *
   * @return the new version, or nothing if the condition failed. It can also fail for the
   *     repetition of a request that has succeeded.
   */
  Optional<String> replace(String name, Optional<String> expected, byte[] content)
      throws IOException;

  /** Deletes an object if it exists. */
  void delete(String name) throws IOException;
}
