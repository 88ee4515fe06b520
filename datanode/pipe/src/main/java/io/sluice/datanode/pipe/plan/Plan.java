package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.defer.Slice;
import io.sluice.sync.sender.port.ReadyRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What a pipe does next in a region. */
public sealed interface Plan {

  /** Nothing can be sent until the region advances. */
  record Wait() implements Plan {}

  /** The facts contradict each other, because the log grew while they were read. Plan again. */
  record Retry() implements Plan {}

  /** Log this change, and plan again. */
  record Log(Deferral change) implements Plan {}

  /** Date this loss, log it, and plan again. */
  record RecordLoss(Loss loss) implements Plan {}

  /** Find where the slice ends if it has about this many points, log it, and plan again. */
  record CutSlice(Gap gap, Slice slice, Omissions omissions, int points) implements Plan {}

  /**
   * Send a changeset.
   *
   * @param cutBy the newest log entry that may have removed points from it
   * @param passesRowsTo the pipe can no longer stream the ranges with rows up to this index; 0 if
   *     that concerns none
   */
  record Send(long start, long end, long cutBy, Route route, Content content, long passesRowsTo)
      implements Plan {}

  /** What a changeset has. */
  sealed interface Content {}

  /** Only the position moves. */
  record Nothing() implements Content {}

  /** The rows that the facts have offered. */
  record StreamedRows(Omissions omissions) implements Content {}

  /** A sealed file. */
  record WholeFile(SealedFile file, Omissions omissions) implements Content {}

  /**
   * A deletion, of the points that pass a filter.
   *
   * @param repeated whether ALTER PIPE repeats it, so that the changeset ends after its index
   * @param alteredAt the index of the last change of the selection, or 0
   */
  record DeletedPoints(DeletionAt at, PointFilter filter, boolean repeated, long alteredAt)
      implements Content {}

  /** The state of some series at each of some times, which precede start times (ADR 129). */
  record State(Predicate<SeriesKey> series, List<Long> times) implements Content {}

  /** A change of the data type of a series. */
  record ChangedType(TypeChange change) implements Content {}

  /**
   * The points that are visible at the changeset's end: a backfill, a rejoin, a resend or a sequel.
   * One that must include deleted points is sent in slices instead.
   *
   * @param parts the devices and times; empty for all
   * @param routes accepts the routes of the points to send
   * @param overwrites whether an operator has asked for it, so that it replaces the receiver's
   *     edits
   */
  record History(
      PointFilter filter, List<Resend.Part> parts, Predicate<Route> routes, boolean overwrites)
      implements Content {
    static final History NONE =
        new History(
            new PointFilter(TimeRange.NONE, Optional.empty()), List.of(), route -> false, false);

    /**
     * Returns the log range in which the points of the changeset with this end count as written.
     */
    public ReadyRange.Written written(List<SealedFile> files, long end) {
      return overwrites
          ? new ReadyRange.Written(end - 1, end)
          : new ReadyRange.Written(
              0,
              files.stream()
                  .filter(file -> file.end() < end && overlaps(file.times()))
                  .mapToLong(SealedFile::end)
                  .max()
                  .orElse(end));
    }

    boolean mayHavePointsIn(SealedFile file) {
      return routes.test(file.route()) && overlaps(file.times());
    }

    private boolean overlaps(TimeRange times) {
      TimeRange selected = times.intersect(filter.times());
      return !selected.empty()
          && (parts.isEmpty() || parts.stream().anyMatch(part -> part.times().overlaps(selected)));
    }
  }

  /**
   * The points of a slice that no later write has replaced.
   *
   * @param deliveredTo the receiver may have had the points that were written before this index
   */
  record Sliced(Gap gap, Slice slice, Omissions omissions, long deliveredTo) implements Content {

    /** Returns the definition of a stored series after the type changes that precede the slice. */
    public SeriesSpec specOf(SeriesInfo stored) {
      SeriesSpec spec = stored.spec();
      for (var change : omissions.image().typeChanges().from(slice.file().start() + 1)) {
        if (change.getKey() < slice.index()
            && change.getValue().series().equals(stored.key())
            && ExactConversion.widens(spec.type(), change.getValue().spec().type())) {
          spec = change.getValue().spec();
        }
      }
      return spec;
    }

    /** Returns what to tell the receiver, if the slice is read from the rows of a log range. */
    public ReadyRange.Written written(long after, long upTo) {
      return after < deliveredTo
          ? new ReadyRange.Written(after, upTo)
          : new ReadyRange.Written(slice.index() - 1, slice.index());
    }
  }
}
