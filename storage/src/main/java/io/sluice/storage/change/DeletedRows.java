package io.sluice.storage.change;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the first and the last row that a deletion is about to remove, at the region's leader. */
public record DeletedRows(LocalRegion region, RegionReader reader) {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedRows.class);

  /** Limits the number of series times the number of files, and thus the delay of the deletion. */
  private static final long LOOKUPS_MAX = 100_000;

  /**
   * Narrows the effect of a dated deletion to its rows. If they cannot be read quickly, it keeps
   * the whole range.
   */
  public LogEntry.Deleting measure(LogEntry.Deleting deletion) {
    if (!deletion.effect().isDated()) {
      return deletion;
    }
    try (RegionView view = region.view()) {
      List<SeriesInfo> series = seriesOf(deletion, view);
      List<SealedFile> files =
          view.files().stream().filter(file -> file.times().overlaps(deletion.range())).toList();
      if (series.size() * (files.size() + 1L) > LOOKUPS_MAX) {
        return deletion;
      }
      var parts = new PartsView(files, view.memory(), view::hidden);
      TimeRange rows = TimeRange.NONE;
      for (SeriesInfo one : series) {
        rows =
            rows.span(
                outermost(
                    parts,
                    one,
                    deletion.range().intersect(TimeRange.before(rows.first())),
                    /* descending= */ false));
        rows =
            rows.span(
                outermost(
                    parts,
                    one,
                    deletion.range().intersect(TimeRange.after(rows.last())),
                    /* descending= */ true));
      }
      return deletion.with(deletion.effect().within(rows.span(unsentRows(deletion))));
    } catch (StatusException e) {
      LOG.debug("Cannot read the rows of a deletion in region {}", region.id(), e);
      return deletion;
    }
  }

  /**
   * A sender omits the rows that it has cleaned up while they waited. They can reach up to the
   * limit.
   */
  private static TimeRange unsentRows(LogEntry.Deleting deletion) {
    return deletion instanceof LogEntry.LoadDeletion
            && deletion.effect().kind() == DeletionEffect.Kind.CLEANUP
        ? new TimeRange(deletion.range().last(), deletion.range().last())
        : TimeRange.NONE;
  }

  private static List<SeriesInfo> seriesOf(LogEntry.Deleting deletion, RegionView view) {
    if (deletion instanceof LogEntry.DeleteData data) {
      return view.series(data.patterns());
    } else if (deletion instanceof LogEntry.DeleteSeries series) {
      return view.series(series.patterns());
    }
    return ((LogEntry.LoadDeletion) deletion)
        .deletion().devices().stream()
            .flatMap(
                one -> one.measurements().stream().map(name -> new SeriesKey(one.device(), name)))
            .flatMap(key -> view.series(key).stream())
            .toList();
  }

  private TimeRange outermost(
      RegionView parts, SeriesInfo series, TimeRange times, boolean descending)
      throws StatusException {
    // A write does not depend on the memory for queries.
    OptionalLong time =
        Reservation.uncounted().run(() -> reader.firstTime(parts, series, times, descending));
    return time.isEmpty() ? TimeRange.NONE : new TimeRange(time.getAsLong(), time.getAsLong());
  }
}
