package io.sluice.storage.tsfile.merge;

import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Merges one series of several files, a stretch of points at a time. Not thread-safe. */
final class SeriesMerge {
  /**
   * At the same bound, those that are not ready come first, since their next point may turn out to
   * be later; then the one that wins.
   */
  private static final Comparator<SeriesCursor> NEXT_FIRST =
      Comparator.comparingLong(SeriesCursor::bound)
          .thenComparing(SeriesCursor::ready)
          .thenComparing(SeriesCursor::rank, Comparator.reverseOrder());

  private final PriorityQueue<SeriesCursor> queue = new PriorityQueue<>(NEXT_FIRST);
  private final int[] targetOfRank;
  private final MergedPoints points;

  /** Merges into {@code points}, which must be empty. */
  SeriesMerge(MergedPoints points, List<SeriesCursor> cursors, int[] targetOfRank) {
    this.queue.addAll(cursors);
    this.targetOfRank = targetOfRank;
    this.points = points;
  }

  /** The merged points that were not dropped yet. */
  MergedPoints points() {
    return points;
  }

  /** Whether points may follow those in {@link #points}. */
  boolean more() {
    return !queue.isEmpty();
  }

  /**
   * Merges until there are as many points, or as many bytes of texts, or no more.
   *
   * @return whether there are any
   */
  boolean fill(int pointsMax, int bytesMax) throws IOException {
    while (!queue.isEmpty() && points.count() < pointsMax && !points.fillChunk(bytesMax)) {
      SeriesCursor first = queue.poll();
      if (!first.ready()) {
        if (first.refine()) {
          queue.add(first);
        }
        continue;
      }
      int to = Math.min(endOfRun(first), first.at() + pointsMax - points.count());
      points.add(first.points(), first.at(), to, targetOfRank[first.rank()], bytesMax);
      passOver(first.bound());
      int taken = first.at() + points.addedLast();
      if (first.skipTo(taken)) {
        queue.add(first);
      }
    }
    return points.count() > 0;
  }

  /** The end of the cursor's points that come before those of all others; at least one. */
  private int endOfRun(SeriesCursor first) {
    PointBatch page = first.points();
    SeriesCursor other = queue.peek();
    if (other == null) {
      return page.count();
    }
    if (other.bound() == first.bound()) {
      return first.at() + 1;
    }
    int found = Arrays.binarySearch(page.times(), first.at(), page.count(), other.bound());
    return found >= 0 ? found : -found - 1;
  }

  /**
   * Skips the other cursors' points at this time, which lose; all cursors that have one are ready
   * by now.
   */
  private void passOver(long time) {
    while (!queue.isEmpty() && queue.peek().bound() == time) {
      SeriesCursor loser = queue.poll();
      if (loser.skipTo(loser.at() + 1)) {
        queue.add(loser);
      }
    }
  }
}
