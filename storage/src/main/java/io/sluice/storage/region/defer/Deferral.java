package io.sluice.storage.region.defer;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.Route;
import java.util.List;

/** A change of a pipe's {@link Deferrals}, which takes effect at the index of its log entry. */
public sealed interface Deferral {

  /** Returns whether the rows before and after the entry must be in different files. */
  default boolean seals() {
    return true;
  }

  /**
   * Takes back the slices after a position, and defers some classes of series from there on.
   *
   * @param deliveredTo the receiver may have data up to this index
   * @param appliedTo the receiver has confirmed everything up to this index, which is at most the
   *     position. A gap that it has not finished there keeps its slices.
   * @param classes empty to take back slices only
   * @param keepsBulkOpen whether the gap of the bulk also takes new rows. That of {@link
   *     PriorityClass#PROGRESS} always does, and it begins where the other gaps stand.
   */
  record Defer(
      long position,
      long deliveredTo,
      long appliedTo,
      List<PriorityClass> classes,
      boolean keepsBulkOpen)
      implements Deferral {
    public Defer {
      classes = List.copyOf(classes);
    }

    @Override
    public boolean seals() {
      return !classes.isEmpty();
    }

    /** Returns whether the entry records changesets that the receiver has yet to confirm. */
    public boolean hasUnconfirmed() {
      return appliedTo < position;
    }
  }

  /** Ends the gaps that take new rows. */
  record Resume() implements Deferral {}

  /** Adds the next slice of a gap. It has no effect if the gap has changed since it was planned. */
  record AddSlice(long gapId, PriorityClass series, Slice slice) implements Deferral {
    @Override
    public boolean seals() {
      return false;
    }
  }

  /** Places a {@link Sequel} at the entry's index, or postpones it. */
  record SetSequel(long stepIndex, Route route, boolean postponed) implements Deferral {
    @Override
    public boolean seals() {
      return !postponed;
    }
  }

  /** Leaves the points of a backfill, a rejoin or a resend to a gap. */
  record DeferHistory(long stepIndex) implements Deferral {
    @Override
    public boolean seals() {
      return false;
    }
  }

  /** Gives the series of a pattern a gap of their own, because the priorities have changed. */
  record Divide(long gapId, PriorityClass series, PathPattern pattern) implements Deferral {
    @Override
    public boolean seals() {
      return false;
    }
  }
}
