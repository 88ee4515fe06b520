package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Identifies an immutable file. A later file of the same name has another checksum.
 *
 * @param lengthBytes of the whole file
 * @param crc32c of the whole file
 */
public record FileKey(Path path, long lengthBytes, int crc32c) {
  /** Compares the paths last, since they are long and each cache look-up compares keys. */
  @Override
  public boolean equals(Object other) {
    return other instanceof FileKey key
        && crc32c == key.crc32c
        && lengthBytes == key.lengthBytes
        && (path == key.path || path.equals(key.path));
  }

  /**
   * Includes the path, since files with the same content are common when some are sent twice. Paths
   * cache their hash.
   */
  @Override
  public int hashCode() {
    return 31 * path.hashCode() + crc32c;
  }

  /** Limits the speed of reading a whole file. */
  @FunctionalInterface
  public interface Pace {
    /**
     * @param bytes read since the last call, at most a mebibyte
     * @throws IOException to stop reading
     */
    void read(int bytes) throws IOException;
  }

  /** An open file, readable even if its name is removed. */
  public interface Content extends AutoCloseable {
    /**
     * Verifies all bytes, and stores the file's {@link BlockChecksums} if they are missing.
     *
     * @throws CorruptFileException when they are not this file's
     */
    void check(Pace pace) throws IOException;

    @Override
    void close() throws IOException;
  }

  /**
   * Reads the whole file and compares it with the key. Must be called before a file is cut, or read
   * without {@link SealedFileReader}.
   *
   * @throws CorruptFileException when it is not this file
   */
  public void check() throws IOException {
    try (OpenTsFile file = OpenTsFile.open(path)) {
      file.check(this);
    }
  }

  /** Opens the file for a slow {@link #check}, during which its name may be removed. */
  public Content open() throws IOException {
    OpenTsFile file = OpenTsFile.open(path);
    return new Content() {
      @Override
      public void check(Pace pace) throws IOException {
        BlockChecksums.checkAndStore(file, FileKey.this, pace);
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }
}
