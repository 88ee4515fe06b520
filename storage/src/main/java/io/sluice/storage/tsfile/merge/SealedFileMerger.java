package io.sluice.storage.tsfile.merge;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** Merges files into fewer ones with the same points. */
public interface SealedFileMerger {
  /**
   * One file to merge.
   *
   * @param hidden ranges to leave out of a series of this file; empty for none
   * @param target number of the output file for this file's points
   * @param remnants accepts the series whose points of a narrower type belong to a deleted series
   */
  record Input(
      FileKey file,
      Function<SeriesKey, List<TimeRange>> hidden,
      int target,
      Predicate<SeriesKey> remnants) {
    /** Creates an input without remnants. */
    public Input(FileKey file, Function<SeriesKey, List<TimeRange>> hidden, int target) {
      this(file, hidden, target, series -> false);
    }
  }

  /** The merge was cancelled; it leaves no files. */
  final class CalledOffException extends IOException {
    private static final long serialVersionUID = 1L;

    public CalledOffException() {
      super("the merge was called off");
    }
  }

  /**
   * Merges the inputs' points; of two points at one time, the one in the later input wins. Inputs
   * are compared with their checksums first; targets are fsynced with their folder entries.
   *
   * @param inputs oldest first
   * @param targets none of which may exist
   * @param schema how a series is to be written; empty: as the newest input has it
   * @param goOn checked regularly; false cancels the merge
   * @return the facts of each target; empty, and no file, for a target without points
   * @throws CorruptFileException when an input is not the file its key says
   * @throws CalledOffException when {@code goOn} returned false
   * @throws IOException when it could not be done; no target is left
   */
  List<Optional<SealedFileWriter.Facts>> merge(
      List<Input> inputs,
      List<Path> targets,
      Function<SeriesKey, Optional<SeriesInfo>> schema,
      BooleanSupplier goOn)
      throws IOException;
}
