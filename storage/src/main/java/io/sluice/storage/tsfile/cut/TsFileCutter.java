package io.sluice.storage.tsfile.cut;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileDialect;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Copies parts of a TsFile: whole chunks as they are, still compressed; chunks at an edge are
 * decoded and rewritten.
 */
public interface TsFileCutter {
  /**
   * Writes what {@code source} holds of the devices {@code keepDevice} accepts, from {@code
   * firstTime} (inclusive) on, without the points in {@code hidden}. The result is fsynced.
   *
   * @param hidden ranges to leave out of a series; empty for none
   * @return empty, and no file, when nothing is left
   */
  Optional<SealedFileWriter.Facts> cut(
      Path source,
      Path target,
      Predicate<String> keepDevice,
      long firstTime,
      Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException;

  /**
   * Like {@link #cut}, for a copy that is sent and then deleted. The copy is not synced to disk,
   * and the same arguments always produce the same bytes.
   *
   * @param rename returns a device's path in the copy; different devices must get different paths
   * @param hidden is asked with the series' names in {@code source}
   */
  default Optional<SealedFileWriter.Facts> temporaryCopy(
      Path source,
      Path target,
      UnaryOperator<String> rename,
      long firstTime,
      Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException {
    return temporaryCopy(source, target, TsFileDialect.COMPACT, rename, firstTime, hidden);
  }

  /**
   * Makes a temporary copy for the program that {@code dialect} names. Chunks whose encoding does
   * not suit that program are rewritten, and names are spelled as it requires.
   */
  Optional<SealedFileWriter.Facts> temporaryCopy(
      Path source,
      Path target,
      TsFileDialect dialect,
      UnaryOperator<String> rename,
      long firstTime,
      Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException;

  /**
   * Makes a temporary copy in which all points are encoded again, in the smallest layout (ADR 105).
   */
  Optional<SealedFileWriter.Facts> compactCopy(
      Path source, Path target, Function<SeriesKey, List<TimeRange>> hidden) throws IOException;

  /** What the file holds, from its index. */
  Contents contents(Path file) throws IOException;

  /** Every series the file holds with type, encoding, compression and alignment, by key. */
  default List<SeriesInfo> series(Path file) throws IOException {
    return contents(file).series();
  }

  /**
   * @param series with type, encoding, compression and alignment, by key
   * @param deviceTimes the smallest and largest timestamp of each device
   */
  record Contents(List<SeriesInfo> series, Map<String, TimeRange> deviceTimes, long points) {
    public Contents {
      series = List.copyOf(series);
    }

    /** Returns the smallest and largest timestamp; an empty range without points. */
    public TimeRange times() {
      return deviceTimes.values().stream().reduce(TimeRange.NONE, TimeRange::span);
    }
  }
}
