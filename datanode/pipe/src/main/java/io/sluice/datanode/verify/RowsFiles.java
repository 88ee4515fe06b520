package io.sluice.datanode.verify;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Resend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes rows that are sent outside the log's order to TsFiles. Thread-safe. */
public interface RowsFiles {
  /**
   * @param without series to leave out
   * @return empty if there are no rows
   */
  Optional<Written> write(RegionAccess region, List<Resend.Part> parts, Set<SeriesKey> without)
      throws IOException, StatusException;

  /** A temporary file, deleted by {@link #close}. */
  record Written(Path path, long lengthBytes, int crc32c) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      Files.deleteIfExists(path);
    }
  }
}
