package io.sluice.storage.region.defer;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import java.util.List;
import java.util.Optional;

/**
 * A part of a {@link Gap} that travels as one changeset: some points of one file. It names the file
 * by its log range, so that it stays valid if the file is merged.
 *
 * @param index the log index at which the changeset ends
 * @param previous the index of the gap's previous slice, or the gap's ID
 * @param doneTo all files up to this index had been sent before this one
 * @param from the first point
 * @param until the first point of the next slice; empty if this one finishes the file
 */
public record Slice(
    long index, long previous, long doneTo, FileRange file, Place from, Optional<Place> until) {

  /** The files of one route that together cover the log range {@code (start, end]}. */
  public record FileRange(long start, long end, Route route) {
    public static FileRange of(SealedFile file) {
      return new FileRange(file.start(), file.end(), file.route());
    }

    /**
     * Returns the files of a replica, which may have merged more or less than the one that planned.
     */
    public List<SealedFile> in(List<SealedFile> files) {
      return files.stream()
          .filter(
              file ->
                  start < end
                      && file.route().equals(route)
                      && file.start() < end
                      && start < file.end()
                      && (file.end() >= end
                          ? file.start() <= start || file.end() == end
                          : file.start() >= start))
          .toList();
    }
  }

  /** A position in a file, whose points are ordered by series and then by time. */
  public record Place(SeriesKey series, long time) {
    public static final Place FIRST = new Place(new SeriesKey("", ""), Long.MIN_VALUE);
  }

  /** Returns the index up to which all files are sent once this slice has arrived. */
  public long doneAfter() {
    return until.isPresent() ? doneTo : Math.max(doneTo, file.end());
  }

  /** Returns the timestamps of a series that belong to this slice. */
  public TimeRange timesOf(SeriesKey series) {
    int sinceFrom = series.compareTo(from.series());
    int sinceUntil = until.map(place -> series.compareTo(place.series())).orElse(-1);
    if (sinceFrom < 0
        || sinceUntil > 0
        || (sinceUntil == 0 && until.get().time() == Long.MIN_VALUE)) {
      return TimeRange.NONE;
    }
    return new TimeRange(
        sinceFrom == 0 ? from.time() : Long.MIN_VALUE,
        sinceUntil == 0 ? until.get().time() - 1 : Long.MAX_VALUE);
  }

  /** Returns this slice with its end in the file. */
  public Slice endingAt(Optional<Place> place) {
    return new Slice(index, previous, doneTo, file, from, place);
  }

  Slice at(long logIndex) {
    return new Slice(logIndex, previous, doneTo, file, from, until);
  }

  /** Returns a slice without points that ends where this one does. */
  Slice emptySuccessor(long logIndex) {
    // A merged file can end beyond the gap, and an empty range there would mark the gap as
    // finished.
    FileRange rest =
        until.isPresent() ? file : new FileRange(file.start(), file.start(), Route.HERE);
    return new Slice(logIndex, index, doneAfter(), rest, until.orElse(Place.FIRST), until);
  }
}
