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
import java.util.function.Predicate;

/** Writes rows that are sent outside the log's order to TsFiles. Thread-safe. */
public interface RowsFiles {
  /**
   * @param sent tests whether a series is included
   * @return empty if there are no rows
   */
  Optional<Written> write(RegionAccess region, List<Resend.Part> parts, Predicate<SeriesKey> sent)
      throws IOException, StatusException;

  /** A temporary file, deleted by {@link #close}. */
  record Written(Path path, long lengthBytes, int crc32c) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      Files.deleteIfExists(path);
    }
  }
}
