package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Checks the index of a received TsFile before the TsFile library reads it. The library allocates
 * whatever lengths it finds there, and a checksum proves only what the sender has written.
 */
public final class ReceivedIndex {
  /** The entry of a series in the list of a file's contents. */
  private static final int SERIES_BYTES = 80;

  private ReceivedIndex() {}

  /**
   * Reads the whole index.
   *
   * @throws CorruptFileException if it is malformed
   * @throws IOException if it needs more memory than this node can spare
   */
  public static void check(Path path) throws IOException {
    long bytesMax = Runtime.getRuntime().maxMemory() / 3;
    try (OpenTsFile file = OpenTsFile.open(path)) {
      IndexWalk walk = IndexWalk.start(file, bytesMax / 2);
      walk.definitions();
      long bytes = 0;
      for (IndexWalk.Device device = walk.next(); device != null; device = walk.next()) {
        bytes += device.path().length();
        for (IndexWalk.Series series : device.series()) {
          bytes += SERIES_BYTES + String.valueOf(series.measurement()).length();
        }
        if (bytes > bytesMax) {
          throw new IOException(
              "its series need more than a third of the heap. Raise SLUICE_HEAP.");
        }
      }
    }
  }
}
