package io.sluice.storage.convert;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.image.TypeRules;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Checks that the new type of a series represents its stored values. Each run reads only what was
 * written since the last one, so that a second run can be made while writes are held back. Not
 * thread-safe.
 */
public final class StoredValueCheck {
  private static final ReadCacheOptions CACHES =
      new ReadCacheOptions(2L << 20, 1L << 20, 1L << 20, 16, true);

  private final RegionStore store;
  private final TypeChange change;

  /** The series whose points up to {@link #checkedTo} fit, or null. */
  private SeriesInfo checked;

  private long checkedTo;

  public StoredValueCheck(RegionStore store, TypeChange change) {
    this.store = store;
    this.change = change;
  }

  /** Returns the answer to the change if it must not be logged. */
  public Optional<ApplyResult> run() {
    SeriesInfo series = TypeRules.seriesOf(store.image(), change).orElse(null);
    TSDataType to = change.spec().type();
    if (series == null || !canRound(series.spec().type(), to)) {
      return Optional.empty();
    }
    long after = series.equals(checked) ? checkedTo : -1;
    try (RegionView view = store.view();
        var files = new SealedFileReader(CACHES)) {
      var newer = new ViewPart(view, file -> file.end() > after, memory -> true);
      TsBlock extremes =
          new MergingRegionReader(files, ReadOptions.DEFAULT).summarize(newer, extremesOf(series));
      long max = ExactConversion.integerMax(to);
      for (int i = 0; extremes != null && i < extremes.getValueColumnCount(); i++) {
        long value = ((Number) extremes.getColumn(i).getObject(0)).longValue();
        if (value < -max || value > max) {
          String cause =
              "it has the value %d, and %s represents every integer only from -%d to %d"
                  .formatted(value, to, max, max);
          return Optional.of(TypeRules.refusal(series, to, cause));
        }
      }
      checked = series;
      checkedTo = view.appliedIndex();
      return Optional.empty();
    } catch (StatusException e) {
      // A pipe must not wait for a corrupt file, because its repair waits for the pipe.
      return Optional.of(
          TypeRules.refusal(series, to, "its values cannot be read: " + e.getMessage()));
    }
  }

  private static boolean canRound(TSDataType from, TSDataType to) {
    return ExactConversion.widens(from, to)
        && (to == TSDataType.FLOAT
            || (to == TSDataType.DOUBLE && from != TSDataType.INT32 && from != TSDataType.FLOAT));
  }

  private static SummaryScan extremesOf(SeriesInfo series) {
    return new SummaryScan(
        new ScanRequest(
            List.of(series.key()), List.of(series.spec().type()), TimeRange.ALL, false, 0),
        Panes.ONE,
        List.of(Statistic.LEAST, Statistic.GREATEST));
  }
}
