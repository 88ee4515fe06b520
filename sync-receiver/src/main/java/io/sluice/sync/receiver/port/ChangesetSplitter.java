package io.sluice.sync.receiver.port;

import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeScale;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Knows which region of a database each device's points belong to. Thread-safe. */
public interface ChangesetSplitter {
  /**
   * The parts of {@code file} by target, without copying where one target gets all of it. The file
   * is durable, verified, and never changed; it stays until the parts are closed.
   *
   * @param database whose regions the devices belong to
   * @param wanted targets whose parts are needed; others are left out
   * @throws CorruptChangesetException when it is no file this cluster can read
   * @throws TargetUnavailableException when it is not known where the devices belong
   * @throws IOException when a part could not be written
   */
  List<ChangesetPart> split(
      Path file, long lengthBytes, int crc32c, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException;

  /**
   * The parts of a deletion by target; a target that none of its series belong to has none. The
   * same rules as above.
   *
   * @param startTime the first timestamp that the pipe selects
   */
  List<ChangesetPart> splitDeletion(
      Path file, int crc32c, String database, long startTime, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException;

  /** Returns the part of a change of a data type, if it is wanted, under the same rules. */
  default List<ChangesetPart> splitTypeChange(
      Path file, int crc32c, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    throw new TargetUnavailableException("this cluster does not accept changes of data types");
  }

  /**
   * Returns the parts of streamed rows by target, under the same rules. It is called only if {@link
   * TargetCluster#acceptsRows}.
   */
  default List<ChangesetPart> splitRows(
      List<SeriesPoints> columns, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException {
    throw new TargetUnavailableException("this cluster does not accept rows");
  }

  /**
   * Returns the series of a TsFile that is not split, such as the rows for a corrupt file.
   *
   * @throws IOException if the file cannot be read
   */
  List<DeviceSeries> seriesOf(Path file) throws IOException;

  /** Returns a splitter for the same sender as {@link TargetCluster#converting}. */
  default ChangesetSplitter convertingTimes(Supplier<TimeScale> scale) {
    throw new UnsupportedOperationException("this cluster stores milliseconds");
  }
}
