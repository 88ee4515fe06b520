package io.sluice.storage.region.image;

import io.sluice.common.sync.Source;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SourceProgress;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The deletions of a series, from the oldest to the newest. Immutable. */
final class DeletionHistory {
  static final DeletionHistory EMPTY = new DeletionHistory(new Hidden[0], Long.MIN_VALUE, 0);

  /** A deletion with its place in the list. */
  private static final long DELETION_BYTES = 128;

  private final Hidden[] deletions;
  private final List<Hidden> view;

  /** No deletion begins later. One that does cannot cover any of them. */
  private final long latestStart;

  private final long heapBytes;

  private DeletionHistory(Hidden[] deletions, long latestStart, long heapBytes) {
    this.deletions = deletions;
    this.view = Collections.unmodifiableList(Arrays.asList(deletions));
    this.latestStart = latestStart;
    this.heapBytes = heapBytes;
  }

  List<Hidden> deletions() {
    return view;
  }

  long heapBytes() {
    return heapBytes;
  }

  /**
   * Adds a deletion, and removes those that it makes superfluous.
   *
   * @param bounds log indexes up to which a pipe or a pending merge applies deletions
   */
  DeletionHistory with(Hidden newer, List<Long> bounds) {
    Hidden[] all = Arrays.copyOf(deletions, deletions.length + 1);
    DeletionEffect effect = newer.effect();
    long bytes = heapBytes + bytesOf(newer);
    int kept = newer.range().first() > latestStart ? deletions.length : 0;
    for (int i = kept; i < deletions.length; i++) {
      Hidden older = deletions[i];
      if (covers(newer, older) && !separated(older, newer, bounds)) {
        effect = effect.including(older.effect());
        bytes -= bytesOf(older);
      } else {
        all[kept++] = older;
      }
    }
    all[kept] = kept == deletions.length ? newer : newer.with(effect);
    return new DeletionHistory(
        kept == deletions.length ? all : Arrays.copyOf(all, kept + 1),
        Math.max(latestStart, newer.range().first()),
        bytes);
  }

  private static long bytesOf(Hidden deletion) {
    return DELETION_BYTES * Math.max(1, deletion.marks().size());
  }

  /**
   * Returns whether a bound lies between two deletions. A pipe without SyncDelOp or a pending merge
   * ignores the newer deletion, and still needs the older one.
   */
  private static boolean separated(Hidden older, Hidden newer, List<Long> bounds) {
    return bounds.stream().anyMatch(index -> older.atIndex() <= index && index < newer.atIndex());
  }

  /** Returns whether the newer deletion makes the older one superfluous. */
  private static boolean covers(Hidden newer, Hidden older) {
    return older.atIndex() <= newer.atIndex()
        && newer.range().contains(older.range())
        && older.route().equals(newer.route())
        && newer.effect().canInclude(older.effect())
        && (newer.series() || !older.series())
        && sourcesOf(newer).containsAll(sourcesOf(older));
  }

  private static List<Source> sourcesOf(Hidden deletion) {
    return deletion.marks().stream().map(SourceProgress.Mark::source).toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DeletionHistory history && Arrays.equals(deletions, history.deletions);
  }

  /** Takes constant time. */
  @Override
  public int hashCode() {
    return deletions.length == 0
        ? 0
        : Long.hashCode(
            (deletions[0].atIndex() * 31 + deletions[deletions.length - 1].atIndex()) * 31
                + heapBytes);
  }
}
