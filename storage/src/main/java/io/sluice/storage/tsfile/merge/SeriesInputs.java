package io.sluice.storage.tsfile.merge;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.write.ColumnSource;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TextLimit;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;

/** One series of a merge, whose points can be merged repeatedly. */
final class SeriesInputs {
  private final SeriesSpec spec;
  private final List<SeriesCursor> cursors;
  private final int[] targetOfRank;

  /** The cursors are not advanced. */
  SeriesInputs(SeriesSpec spec, List<SeriesCursor> cursors, int[] targetOfRank) {
    this.spec = spec;
    this.cursors = cursors;
    this.targetOfRank = targetOfRank;
  }

  SeriesSpec spec() {
    return spec;
  }

  /** Returns the targets to which points may go. */
  BitSet targets() {
    BitSet targets = new BitSet();
    cursors.forEach(cursor -> targets.set(targetOfRank[cursor.rank()]));
    return targets;
  }

  /** Returns an upper bound of the number of points that go to a target. */
  long pointsFor(int target) {
    return cursors.stream()
        .filter(cursor -> targetOfRank[cursor.rank()] == target)
        .mapToLong(SeriesCursor::storedPoints)
        .sum();
  }

  /** Starts to merge all points. */
  SeriesMerge open(TextLimit limit) {
    return open(TimeRange.ALL, new MergedPoints(spec.type(), limit));
  }

  private SeriesMerge open(TimeRange times, MergedPoints points) {
    return new SeriesMerge(
        points,
        cursors.stream().flatMap(cursor -> cursor.restart(times).stream()).toList(),
        targetOfRank);
  }

  /** Returns the points that go to one target. Several sources of one type can share a buffer. */
  ColumnSource sourceFor(
      int target, MergedPoints points, SealOptions options, DeviceMerge.Check check) {
    return new ColumnSource() {
      @Override
      public SeriesSpec spec() {
        return spec;
      }

      @Override
      public long pointsMax() {
        return pointsFor(target);
      }

      @Override
      public ColumnSource.Part read(TimeRange times) throws IOException {
        check.run();
        points.drop(points.count());
        SeriesMerge merge = open(times, points);
        merge.fill(options.chunkPointsMax(), options.chunkBytesMax());
        return new ColumnSource.Part(
            points.of(target, points.count()), merge.more() ? points.lastTime() : times.last());
      }
    };
  }
}
