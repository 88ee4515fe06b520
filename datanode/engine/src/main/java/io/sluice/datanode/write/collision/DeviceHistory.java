package io.sluice.datanode.write.collision;

import io.sluice.datanode.write.collision.Collisions.Claims;
import io.sluice.datanode.write.collision.Lookup.Stored;
import io.sluice.datanode.write.collision.Origin.Place;
import io.sluice.datanode.write.collision.RecentPoints.Point;
import io.sluice.storage.point.SeriesSpec;
import java.util.List;
import java.util.function.Supplier;

/** Decides about the rows of one device, and remembers the recent ones. Not thread-safe. */
final class DeviceHistory {
  /** This object, its entry in the cache, and the header of its key. */
  private static final int OWN_BYTES = 220;

  /** Another node may have decided between two tenures, so a history serves only one. */
  final long tenure;

  /** The last user who was found to be allowed to write to the device. */
  String user;

  private final RecentPoints recent = new RecentPoints();

  /** The points that were stored before this history began lie before this time. */
  private long storedEnd = Long.MAX_VALUE;

  private boolean lacksEnd = true;

  /** Whether a lookup has begun. Later points are not part of {@link #storedEnd}. */
  private boolean hasAsked;

  /** The points that were written since then without a claim lie before this time. */
  private long unclaimedEnd = Long.MIN_VALUE;

  /**
   * Whether a row had dropped digits or names. Then a stored point does not show how it was sent.
   */
  private boolean inexact;

  DeviceHistory(long tenure) {
    this.tenure = tenure;
  }

  int bytes() {
    return OWN_BYTES + recent.bytes();
  }

  Lookup lookup(List<? extends SentRow> rows, long finishedWrites) {
    hasAsked = true;
    return new Lookup(rows, lacksEnd, finishedWrites);
  }

  /** Notes points that were written, whether or not they were claimed here. */
  void written(Supplier<long[]> times, List<SeriesSpec> columns) {
    if (hasAsked) {
      List<String> names = columns.stream().map(SeriesSpec::measurement).toList();
      long last = recent.lastUnknown(times.get(), names);
      unclaimedEnd = Math.max(unclaimedEnd, Math.min(last, Long.MAX_VALUE - 1) + 1);
    }
  }

  /** Returns whether the decision about some row depends on the stored points. */
  boolean needsLookup(List<? extends SentRow> rows) {
    noteInexact(rows);
    for (SentRow row : rows) {
      boolean uncovered = isUncovered(row);
      if (uncovered && row.origin.arrival()) {
        return true;
      } else if (row.origin.arrival() || (!uncovered && !recent.has(row.time))) {
        continue;
      }
      for (int field = 0; field < row.names.size(); field++) {
        Point old = recent.at(row.time, row.names.get(field));
        if (old == null ? uncovered : old.claims().isFinished() && clash(old, row, field) != null) {
          return true;
        }
      }
    }
    return false;
  }

  private void noteInexact(List<? extends SentRow> rows) {
    for (int i = 0; !inexact && i < rows.size(); i++) {
      inexact = rows.get(i).droppedNanos != 0 || rows.get(i).origin.spelling() != 0;
    }
  }

  /** Returns whether the row could collide with a stored point that is not remembered. */
  private boolean isUncovered(SentRow row) {
    boolean exact =
        row.droppedNanos == 0 && row.origin.spelling() == 0 && row.origin.place() == Place.NAMED;
    boolean forgotten = row.time < storedEnd || row.time < recent.keptFrom();
    // An unclaimed point has an exact time too, so an exact row corrects it.
    return exact ? inexact && forgotten : forgotten || row.time < unclaimedEnd;
  }

  /** Makes room for rows. What they can meet is kept, unless it is far too much. */
  void forget(List<? extends SentRow> rows, long bytesMax) {
    if (bytes() > bytesMax) {
      long earliest = Long.MAX_VALUE;
      for (SentRow row : rows) {
        earliest = Math.min(earliest, row.time);
      }
      // Forgetting a quarter at once spreads the cost of copying.
      recent.forget(earliest, bytesMax * 3 / 4 - OWN_BYTES);
    }
  }

  /**
   * Moves and refuses rows, and claims the places of the others.
   *
   * @param answer null if no stored point counts
   */
  void admit(List<? extends SentRow> rows, Lookup answer, Claims claims) {
    noteInexact(rows);
    if (answer != null && answer.asksForEnd() && lacksEnd && hasAsked) {
      storedEnd = answer.end();
      lacksEnd = false;
    }
    SentRow previous = null;
    long previousArrival = 0;
    for (SentRow row : rows) {
      if (row.origin.arrival()) {
        long arrival = row.time;
        // The timestamps that a like row has just passed are taken for this one too.
        boolean follows =
            previous != null
                && previousArrival == arrival
                && previous.message == row.message
                && previous.names.equals(row.names);
        move(row, follows ? previous.time : arrival, answer);
        previous = row;
        previousArrival = arrival;
      } else if (answer != null || recent.has(row.time)) {
        refuseCollisions(row, answer, isUncovered(row));
      }
      recent.add(row, claims);
    }
  }

  private void move(SentRow row, long from, Lookup answer) {
    long time = from;
    while (time - row.time < Collisions.MOVES_MAX && !isFreeFor(row, time, answer)) {
      time++;
    }
    if (time - row.time >= Collisions.MOVES_MAX) {
      row.names.forEach(name -> row.refuse(name, Refusal.NO_FREE_TIME));
    }
    row.time = time;
  }

  /** A row whose message is written again finds its own points. */
  private boolean isFreeFor(SentRow row, long time, Lookup answer) {
    if (answer != null || recent.has(time)) {
      for (String name : row.names) {
        Point old = recent.at(time, name);
        boolean taken =
            old == null
                ? answer != null && answer.isTaken(time, name)
                : !isOfMessage(old, row) || old.index() != row.indexInMessage;
        if (taken) {
          return false;
        }
      }
    }
    return true;
  }

  private void refuseCollisions(SentRow row, Lookup answer, boolean uncovered) {
    for (int field = 0; field < row.names.size(); field++) {
      Point old = recent.at(row.time, row.names.get(field));
      Stored stored = answer == null ? null : answer.at(row, field);
      Refusal cause = null;
      if (old == null) {
        if (uncovered && stored == Stored.OTHER_VALUE) {
          cause = likelyCause(row);
        }
      } else if (stored != Stored.NOTHING || !old.claims().finishedBefore(answer)) {
        cause = clash(old, row, field);
      }
      if (cause != null) {
        row.refuse(row.names.get(field), cause);
      }
    }
  }

  /** Returns the cause for a row that meets a stored point whose origin is not known. */
  private static Refusal likelyCause(SentRow row) {
    if (row.origin.spelling() != 0) {
      return Refusal.SPELLING;
    }
    return switch (row.origin.place()) {
      case SHARED -> row.droppedNanos == 0 ? Refusal.TOPIC : Refusal.TIME;
      case CHOSEN -> Refusal.CHOSEN_TIME;
      case NAMED, ARRIVAL -> Refusal.TIME;
    };
  }

  /** Returns null if a point of a row corrects or repeats the old one. */
  private static Refusal clash(Point old, SentRow row, int field) {
    Origin origin = row.origin;
    if (old.droppedNanos() != row.droppedNanos) {
      return Math.min(old.droppedNanos(), row.droppedNanos) == SentRow.SKIPPED_TIME
          ? Refusal.SKIPPED_TIME
          : Refusal.TIME;
    } else if (old.origin().spelling() != origin.spelling()) {
      return Refusal.SPELLING;
    } else if (origin.topic() == 0
        || (old.origin().topic() != 0 && old.valueHash() == Values.hash(row.value(field)))) {
      return null;
    } else if (old.origin().topic() != 0 && old.origin().topic() != origin.topic()) {
      return Refusal.TOPIC;
    } else if (origin.distinct() && isOfMessage(old, row)) {
      return Refusal.MESSAGE;
    }
    return origin.place() == Place.CHOSEN ? Refusal.CHOSEN_TIME : null;
  }

  private static boolean isOfMessage(Point old, SentRow row) {
    return row.message != 0 && old.message() == row.message;
  }
}
