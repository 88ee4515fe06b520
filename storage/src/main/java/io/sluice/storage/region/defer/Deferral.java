package io.sluice.storage.region.defer;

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
   * @param classes empty to take back slices only
   * @param keepsBulkOpen whether the gap of the bulk also takes new rows
   */
  record Defer(long position, long deliveredTo, List<PriorityClass> classes, boolean keepsBulkOpen)
      implements Deferral {
    public Defer {
      classes = List.copyOf(classes);
    }

    @Override
    public boolean seals() {
      return !classes.isEmpty();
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
}
