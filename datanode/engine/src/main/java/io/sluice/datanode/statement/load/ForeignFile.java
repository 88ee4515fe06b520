package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.tsfile.Definitions;
import io.sluice.storage.tsfile.read.IndexWalk;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.file.Path;

/** Reads a TsFile that another program wrote, one device at a time. */
final class ForeignFile {
  /** Receives the devices of a file, which is open only during the call. */
  @FunctionalInterface
  interface Visitor {
    void visit(ForeignDevice device) throws StatusException, IOException;
  }

  private ForeignFile() {}

  /**
   * Visits all devices. Returns normally only if they account for every chunk of the file.
   *
   * @param indexBytesMax the largest part of the index to hold in memory
   * @throws StatusException with the code UNSUPPORTED if the file has only tables, or with another
   *     code if it mixes tables with devices or a name is illegal
   */
  static void read(Path path, Modifications modifications, long indexBytesMax, Visitor visitor)
      throws StatusException, IOException {
    try (OpenTsFile file = OpenTsFile.open(path)) {
      IndexWalk walk = IndexWalk.start(file, indexBytesMax);
      Definitions definitions = walk.definitions();
      boolean anyTree = false;
      String table = null;
      for (IndexWalk.Device device = walk.next(); device != null; device = walk.next()) {
        if (device.path().startsWith("root.")) {
          anyTree = true;
          visitor.visit(new ForeignDevice(file, device, definitions, modifications));
        } else {
          table = device.path();
        }
      }
      if (table != null) {
        throw new StatusException(
            anyTree ? StatusCode.EXECUTE_ERROR : StatusCode.UNSUPPORTED,
            "%s has the table %s; tables are not supported".formatted(path, table));
      }
    }
  }
}
