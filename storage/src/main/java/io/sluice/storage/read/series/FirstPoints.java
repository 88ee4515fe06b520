package io.sluice.storage.read.series;

import com.github.benmanes.caffeine.cache.Cache;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * Finds the first point of each series in a scan order, which is the latest if that is descending.
 * It visits files in that order, and stops when none of the others can have a better point.
 *
 * <p>The result for the files is cached. Files are immutable, so a later search visits only those
 * that have been added since, as long as the file of the point exists and the series has no new
 * deletion. Not thread-safe.
 */
public final class FirstPoints {
  private static final int SEARCH_BYTES = 400;

  private final ScanSources sources;
  private final FileList files;

  /** Null if searches are not cached. */
  private final Path region;

  private final Cache<Question, Search> searches;
  private final ScanOrder order;
  private final long firstKey;
  private final long lastKey;

  /**
   * By version, the candidates that it did not have. The bit after the last candidate is also set.
   */
  private final Map<Long, BitSet> added = new HashMap<>();

  /** The latest point and the one before a given time are cached separately. */
  record Question(Path region, SeriesKey series, ScanOrder order, boolean unbounded) {
    // The generated methods of a record are slow until they are fully compiled.
    @Override
    public boolean equals(Object other) {
      return other instanceof Question that
          && order == that.order
          && unbounded == that.unbounded
          && series.device().equals(that.series.device())
          && series.measurement().equals(that.series.measurement())
          && Objects.equals(region, that.region);
    }

    @Override
    public int hashCode() {
      return 1_000_003 * series.device().hashCode() + series.measurement().hashCode();
    }
  }

  /**
   * States that the files of a version have no visible point with a key from {@code from} to {@code
   * to}, except for {@code point}.
   *
   * @param point null, or a point with the key {@code to}
   * @param fileEnd the end of the file that has the point
   */
  record Search(
      long version,
      TSDataType type,
      List<RegionView.Hidden> deletions,
      long from,
      long to,
      KeyedPoints point,
      long fileEnd) {
    int heapBytes() {
      return SEARCH_BYTES
          + (point != null && point.values() instanceof Binary[] texts ? texts[0].getLength() : 0);
    }

    boolean covers(long fromKey, long toKey) {
      return from <= fromKey && toKey <= to;
    }
  }

  /** The best point so far. */
  private static final class Best {
    private KeyedPoints point;
    private long key;
    private long rank = -1;

    Best(long keyMax) {
      key = keyMax;
    }

    boolean offer(KeyedPoints other, long otherRank) {
      boolean better =
          other != null
              && (other.firstKey() < key || (other.firstKey() == key && otherRank > rank));
      if (better) {
        point = other;
        key = other.firstKey();
        rank = otherRank;
      }
      return better;
    }
  }

  FirstPoints(
      ScanSources sources,
      FileList files,
      Path region,
      Cache<Question, Search> searches,
      TimeRange times,
      ScanOrder order) {
    this.sources = sources;
    this.files = files;
    this.region = region;
    this.searches = searches;
    this.order = order;
    this.firstKey = order.firstKey(times);
    this.lastKey = order.lastKey(times);
  }

  /** Returns points that begin with the first of the series, or null if it has none. */
  public KeyedPoints find(SeriesKey series, TSDataType type) throws StatusException {
    try (ScanSources.OfSeries own = sources.new OfSeries(series, type)) {
      var best = new Best(lastKey);
      for (SeriesSource memory : own.inMemory()) {
        best.offer(memory.first(best.key), memory.rank());
      }
      if (sources.candidateCount() > 0 && sources.keyAfterFiles(0) <= best.key) {
        Search search = inFiles(series, type, own, best.key);
        best.offer(search.point(), rankOf(search));
      }
      return best.point;
    }
  }

  private Search inFiles(SeriesKey series, TSDataType type, ScanSources.OfSeries own, long keyMax)
      throws StatusException {
    var question = new Question(region, series, order, firstKey == Long.MIN_VALUE);
    Search known = region == null ? null : searches.policy().getIfPresentQuietly(question);
    if (known == null || !isValid(known, type, own)) {
      known = new Search(-1, type, own.deletions(), Long.MAX_VALUE, Long.MIN_VALUE, null, 0);
    }
    var best = new Best(keyMax);
    best.offer(known.point(), rankOf(known));
    if (known.version() == files.version() && known.covers(firstKey, best.key)) {
      return known;
    }
    Search fresh = search(own, known, best);
    // A search of the last hour must not replace one that has gone back for years.
    if (region != null && (fresh.point() != null || known.to() <= fresh.to())) {
      searches.put(question, fresh);
    }
    return fresh;
  }

  private boolean isValid(Search known, TSDataType type, ScanSources.OfSeries own) {
    if (known.version() > files.version()
        || known.to() < firstKey
        || known.type() != type
        || !known.deletions().equals(own.deletions())) {
      return false;
    }
    int position = positionOf(known);
    return known.point() == null
        || (position >= 0
            && files.files().get(position).end() == known.fileEnd()
            && files.wasIn(known.version(), position));
  }

  private long rankOf(Search search) {
    return ScanSources.rankOf(positionOf(search));
  }

  private int positionOf(Search search) {
    return files.countUpTo(search.fileEnd()) - 1;
  }

  private Search search(ScanSources.OfSeries own, Search known, Best best) throws StatusException {
    Cancellation.check();
    long fileEnd = known.fileEnd();
    for (int i = own.nextCandidate(skip(0, known, best));
        i < sources.candidateCount() && sources.keyAfterFiles(i) <= best.key;
        i = own.nextCandidate(skip(i + 1, known, best))) {
      int position = sources.positionOf(i);
      SealedFile file = files.files().get(position);
      boolean searched =
          files.wasIn(known.version(), position)
              && known.covers(
                  sources.boundOf(position), Math.min(best.key, order.lastKey(file.times())));
      Optional<SeriesSource> source = searched ? Optional.empty() : own.inFile(i);
      if (source.isPresent() && best.offer(source.get().first(best.key), source.get().rank())) {
        fileEnd = file.end();
      }
      source.ifPresent(SeriesSource::release);
    }
    return new Search(
        files.version(),
        known.type(),
        own.deletions(),
        firstKey,
        best.key,
        best.point == null ? null : copyFirst(known.type(), best.point),
        fileEnd);
  }

  /** Advances to the next added candidate once the earlier search covers all remaining keys. */
  private int skip(int candidate, Search known, Best best) {
    return known.covers(sources.keyAfterFiles(candidate), best.key)
        ? added.computeIfAbsent(known.version(), this::addedAfter).nextSetBit(candidate)
        : candidate;
  }

  private BitSet addedAfter(long version) {
    var candidates = new BitSet();
    for (int i = 0; i < sources.candidateCount(); i++) {
      if (!files.wasIn(version, sources.positionOf(i))) {
        candidates.set(i);
      }
    }
    candidates.set(sources.candidateCount());
    return candidates;
  }

  /** A cached point must not keep its page in memory. */
  private static KeyedPoints copyFirst(TSDataType type, KeyedPoints points) {
    Object value = PointBatch.newValues(type, 1);
    System.arraycopy(points.values(), points.from(), value, 0, 1);
    return new KeyedPoints(new long[] {points.firstKey()}, value, 0, 1);
  }
}
