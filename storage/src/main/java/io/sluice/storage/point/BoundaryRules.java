package io.sluice.storage.point;

import io.sluice.common.value.Quality;
import io.sluice.common.value.QualityMarks;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.Boundary.Write;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which points keep the state of a series when a time range is deleted or restored (ADR
 * 130). A parameter {@code offline} says whether an {@code @online} above the series is false at
 * the time of the boundary. The values of a backup must have the type of the running series.
 */
public final class BoundaryRules {
  private BoundaryRules() {}

  /** Returns whether the points from a time up to a boundary determine the state there. */
  public static boolean changesSince(long time, Boundary end) {
    return end.value() != null
        && (end.value().time() >= time || (end.ending() != null && end.ending().time() >= time));
  }

  /**
   * Returns the points that keep the earlier value from holding into a range, once that is deleted.
   * Until then, the repeated value cancels the mark before it.
   *
   * @param horizon the last time up to which the series is complete
   */
  public static List<Write> beforeDeleted(Boundary start, boolean offline, long horizon) {
    List<Write> writes = new ArrayList<>();
    if (start.holds()) {
      writes.addAll(start.time() <= horizon ? start.repeat(offline) : List.of());
      writes.add(start.end());
    }
    return writes;
  }

  /**
   * Returns the points that continue the state after a deleted range. A reading at the last
   * timestamp of the range is taken to be wrong, and is not repeated.
   */
  public static List<Write> afterDeleted(Boundary end, boolean offline, long horizon) {
    boolean wrong = end.value().time() == end.time() - 1 && !end.beginsAnew();
    return wrong || end.time() > horizon ? List.of() : end.repeat(offline);
  }

  /**
   * Returns the points that keep the state after a range when that is restored. If the backup has a
   * later change than the running series, the running value is outdated, and becomes unknown.
   */
  public static List<Write> afterRestored(Boundary running, Boundary backup, boolean offline) {
    if (!running.holds() || running.beginsAnew()) {
      return endRestored(running, backup);
    } else if (changesLater(backup, running)) {
      return backup.holds() ? List.of(end(running, backup)) : List.of();
    }
    Point ending = backup.value() == null ? backup.quality() : backup.ending();
    return ending != null && ending.time() >= running.value().time()
        ? running.repeat(offline)
        : List.of();
  }

  /** Returns the points that keep the last restored value from holding into unknown time. */
  public static List<Write> endRestored(Boundary running, Boundary backup) {
    boolean staysUnknown =
        !backup.holds()
            || supersedes(running, backup)
            || (running.ending() != null && running.ending().time() == running.time() - 1);
    return running.holds() || running.beginsAnew() || staysUnknown
        ? List.of()
        : List.of(end(running, backup));
  }

  private static Write end(Boundary running, Boundary backup) {
    boolean present = running.quality() != null && running.quality().time() == running.time() - 1;
    return (present ? running : backup).end();
  }

  /**
   * Returns the points that begin the state of the backup at the start of a restored range, or
   * after a mark within it.
   *
   * @param running the state after the points of the backup have been added
   */
  public static List<Write> resumeRestored(Boundary running, Boundary backup, boolean offline) {
    if (backup.value() == null || supersedes(running, backup)) {
      return List.of();
    } else if (running.holds() && !(backup.holds() && changesLater(backup, running))) {
      return isEndedByReading(backup, running.value().time()) && !running.beginsAnew()
          ? List.of(new Write(/* isQuality= */ true, running.time(), backup.ending().value()))
          : List.of();
    }
    return new Boundary(
            running.time(),
            backup.value(),
            backup.ending(),
            backup.quality(),
            running.valueAt(),
            running.qualityAt())
        .repeat(offline);
  }

  /** Returns whether the running series has a change that came after the value of the backup. */
  private static boolean supersedes(Boundary running, Boundary backup) {
    return changesLater(running, backup) || isEndedByReading(running, backup.value().time());
  }

  private static boolean changesLater(Boundary one, Boundary other) {
    return one.value() != null
        && one.value().time() > other.value().time()
        && !one.value().value().equals(other.value().value());
  }

  private static boolean isEndedByReading(Boundary state, long since) {
    return state.ending() != null
        && state.ending().time() >= since
        && Quality.isUnknown(state.ending().number());
  }

  /**
   * Returns the points that keep an {@code @online} after a range when that is restored. They are
   * marked, so that the restore of a later range can correct them.
   */
  public static List<Write> afterRestoredOnline(Boundary running, Boundary backup) {
    if (running.valueAt() != null || !changesOnline(backup, running)) {
      return List.of();
    }
    return List.of(
        new Write(/* isQuality= */ false, running.time(), isOnline(running.value())),
        new Write(
            /* isQuality= */ true,
            running.time(),
            QualityMarks.add(Quality.GOOD, QualityMarks.REPEATED)));
  }

  /** The same as {@link #resumeRestored} for an {@code @online}. */
  public static List<Write> resumeRestoredOnline(Boundary running, Boundary backup) {
    Point recorded = backup.valueAt() == null ? backup.value() : backup.valueAt();
    var state = new Write(/* isQuality= */ false, running.time(), isOnline(recorded));
    if (running.valueAt() == null) {
      return changesOnline(backup, running) ? List.of(state) : List.of();
    }
    return recorded != null
            && isAssumed(running.valueAt(), running.qualityAt())
            && isOnline(recorded) != isOnline(running.valueAt())
        ? List.of(state, new Write(/* isQuality= */ true, running.time(), Quality.GOOD))
        : List.of();
  }

  private static boolean changesOnline(Boundary backup, Boundary running) {
    return backup.value() != null
        && isOnline(backup.value()) != isOnline(running.value())
        && (running.value() == null
            || running.value().time() < backup.value().time()
            || isAssumed(running.value(), running.quality()));
  }

  private static boolean isOnline(Point point) {
    return point == null || (Boolean) point.value();
  }

  private static boolean isAssumed(Point point, Point quality) {
    return quality != null
        && quality.time() == point.time()
        && QualityMarks.isRepeated(quality.number());
  }
}
