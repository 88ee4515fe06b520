package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/**
 * Finds the first point of each series in a scan order, which is the latest if that is descending.
 * It visits memtables and files in that order, and stops when none of the others can have a better
 * point. Not thread-safe.
 */
public final class FirstPoints {
  private final ScanSources sources;
  private final TimeRange times;
  private final ScanOrder order;
  private final DeletedRanges outside;
  private final List<Candidate> byBound = new ArrayList<>();

  /** The positions of the candidates that are known to lack {@link #device}. */
  private final BitSet lacking = new BitSet();

  private String device = "";
  private Predicate<ScanSources.Part> mayHold = part -> true;

  /** A part with its rank, and a lower bound for the keys of its points. */
  private record Candidate(ScanSources.Part part, int rank, long bound) {}

  public FirstPoints(ScanSources sources, TimeRange times, ScanOrder order) {
    this.sources = sources;
    this.times = times;
    this.order = order;
    this.outside = DeletedRanges.NONE.butOnly(times);
    for (int rank = sources.parts().size() - 1; rank >= 0; rank--) {
      ScanSources.Part part = sources.parts().get(rank);
      byBound.add(new Candidate(part, rank, order.firstKey(part.times().intersect(times))));
    }
    byBound.sort(Comparator.comparingLong(Candidate::bound));
  }

  /** Returns points that begin with the first of the series, or null if it has none. */
  public KeyedPoints find(SeriesKey series, TSDataType type) throws StatusException {
    if (!series.device().equals(device)) {
      device = series.device();
      mayHold = sources.mayHold(device);
      lacking.clear();
    }
    ScanSources.OfSeries own = sources.new OfSeries(series, type, times, order, outside);
    KeyedPoints best = null;
    long bestKey = Long.MAX_VALUE;
    int bestRank = -1;
    for (int i = next(0, bestKey); i >= 0; i = next(i + 1, bestKey)) {
      Candidate candidate = byBound.get(i);
      Optional<SeriesSource> source = own.in(candidate.part(), candidate.rank());
      KeyedPoints first = source.isPresent() ? source.get().first(bestKey) : null;
      if (first != null && (first.firstKey() < bestKey || candidate.rank() > bestRank)) {
        best = first;
        bestKey = first.firstKey();
        bestRank = candidate.rank();
      }
    }
    return best;
  }

  /**
   * Returns the next position whose part may have a key of the device up to {@code lastKey}, or -1.
   */
  private int next(int from, long lastKey) {
    int i = lacking.nextClearBit(from);
    while (i < byBound.size() && byBound.get(i).bound() <= lastKey) {
      if (mayHold.test(byBound.get(i).part())) {
        return i;
      }
      lacking.set(i);
      i = lacking.nextClearBit(i);
    }
    return -1;
  }
}
