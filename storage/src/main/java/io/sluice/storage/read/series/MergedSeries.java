package io.sluice.storage.read.series;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.rollup.Bucket;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/**
 * Merges the sources of one series by key; where several have the same key the highest rank wins.
 * While only one source has points in some stretch, its arrays are handed on as they are. Not
 * thread-safe.
 */
public final class MergedSeries implements AutoCloseable {
  /** Runs at least this long are handed on, shorter ones are gathered. */
  private static final int RUN_POINTS_MIN = 256;

  private static final int GATHERED_POINTS_MAX = 2_048;
  private static final int GATHERED_POINTS_FIRST = 64;

  /** A run with more bytes of texts is handed on, and gathering ends above this size. */
  private static final int GATHERED_TEXT_BYTES = 32 << 10;

  private final TSDataType type;
  private final int gatheredMax;
  private final PriorityQueue<SeriesSource> queue = new PriorityQueue<>(MergedSeries::compare);
  private final Reservation memory;

  /** The source that has ended with the points that were handed on last, or null. */
  private SeriesSource spent;

  private long[] gatheredKeys;
  private Object gatheredValues;
  private int gathered;
  private long gatheredTextBytes;

  /**
   * @param pointsWanted how many points the caller uses at a time, at most
   * @param memory includes that of the sources; closed with this object
   */
  MergedSeries(TSDataType type, int pointsWanted, Reservation memory) {
    this.memory = memory;
    this.type = type;
    this.gatheredMax = Math.min(GATHERED_POINTS_MAX, pointsWanted);
  }

  /**
   * Orders sources by their bound. At the same bound, those that are not ready come first, because
   * their next point may turn out to be later. The highest rank comes first among the rest.
   */
  private static int compare(SeriesSource one, SeriesSource other) {
    if (one.bound() != other.bound()) {
      return Long.compare(one.bound(), other.bound());
    }
    return one.ready() != other.ready()
        ? Boolean.compare(one.ready(), other.ready())
        : Long.compare(other.rank(), one.rank());
  }

  /**
   * Adds a source. While another one is refined, it may add sources that do not precede its bound.
   */
  void add(SeriesSource source) {
    queue.add(source);
  }

  /** The next points, at least one; null at the end. */
  public KeyedPoints next() throws StatusException {
    return next(Long.MAX_VALUE);
  }

  /**
   * The next points, at least one; null when none is left whose key is at most {@code lastKey}.
   * Points behind it may be returned, but no page is read for them.
   */
  public KeyedPoints next(long lastKey) throws StatusException {
    releaseSpent();
    while (!queue.isEmpty()
        && gathered < gatheredMax
        && gatheredTextBytes <= GATHERED_TEXT_BYTES
        && queue.peek().bound() <= lastKey) {
      SeriesSource source = queue.poll();
      if (!source.ready()) {
        keepIf(source.refine(), source);
        continue;
      }
      KeyedPoints run = runOf(source);
      boolean handOn = run.count() >= RUN_POINTS_MIN || run.textBytes() > GATHERED_TEXT_BYTES;
      if (handOn && gathered > 0) {
        // Points gathered before it come first.
        queue.add(source);
        return takeGathered();
      }

      dropOverridden(run.firstKey());
      if (handOn) {
        return handedOn(run, source);
      }
      int taken = Math.min(run.count(), gatheredMax - gathered);
      gather(run, taken);
      keepIf(source.skipTo(run.from() + taken), source);
    }
    return gathered > 0 ? takeGathered() : null;
  }

  /**
   * Skips the next bucket, chunk or page and returns its statistics, if no other source can have a
   * point within its times. A page that spans others is decoded, and then overlaps only those
   * chunks and pages that its points fall into. For ascending scans, and not to be mixed with
   * {@link #next}.
   *
   * @param usable whether the caller can use these statistics instead of the points
   * @return null if {@link #nextRun} comes next
   */
  Bucket nextStatistics(Predicate<Bucket> usable) throws StatusException {
    releaseSpent();
    while (!queue.isEmpty() && !queue.peek().ready()) {
      SeriesSource source = queue.poll();
      Bucket next = source.statistics();
      boolean skip = next != null && usable.test(next) && othersBeginAfter(next.times().last());
      keepIf(skip ? source.skipUnread() : source.refine(), source);
      if (skip) {
        return next;
      }
    }
    return null;
  }

  /** The time range of a file can begin before that of the series, so it alone does not decide. */
  private boolean othersBeginAfter(long key) throws StatusException {
    while (!queue.isEmpty() && queue.peek().bound() <= key) {
      if (queue.peek().isLocated()) {
        return false;
      }
      SeriesSource other = queue.poll();
      keepIf(other.refine(), other);
    }
    return true;
  }

  /**
   * Returns the next points of one source, or null at the end. Only after {@link #nextStatistics}
   * has returned null.
   */
  KeyedPoints nextRun() {
    SeriesSource source = queue.poll();
    if (source == null) {
      return null;
    }
    KeyedPoints run = runOf(source);
    dropOverridden(run.firstKey());
    return handedOn(run, source);
  }

  /** Skips a run, whose memory stays reserved until the next call. */
  private KeyedPoints handedOn(KeyedPoints run, SeriesSource source) {
    if (source.skipTo(run.to())) {
      queue.add(source);
    } else {
      spent = source;
    }
    return run;
  }

  private void releaseSpent() {
    if (spent != null) {
      spent.release();
      spent = null;
    }
  }

  private void keepIf(boolean hasMore, SeriesSource source) {
    if (hasMore) {
      queue.add(source);
    } else {
      source.release();
    }
  }

  /** The source's points that come before those of any other source. */
  private KeyedPoints runOf(SeriesSource source) {
    KeyedPoints points = source.points();
    SeriesSource other = queue.peek();
    if (other == null) {
      return points;
    }
    if (other.bound() == points.firstKey()) {
      return points.upTo(points.from() + 1);
    }
    return points.upTo(points.position(other.bound()));
  }

  /** Skips the other sources' points at this key; all sources that have one are ready by now. */
  private void dropOverridden(long key) {
    while (!queue.isEmpty() && queue.peek().bound() == key) {
      SeriesSource lower = queue.poll();
      keepIf(lower.skipTo(lower.points().from() + 1), lower);
    }
  }

  private void gather(KeyedPoints run, int count) {
    if (gatheredKeys == null || gathered + count > gatheredKeys.length) {
      makeRoom(gathered + count);
    }
    if (count == 1) {
      gatheredKeys[gathered] = run.firstKey();
    } else {
      System.arraycopy(run.keys(), run.from(), gatheredKeys, gathered, count);
    }
    System.arraycopy(run.values(), run.from(), gatheredValues, gathered, count);
    gathered += count;
    gatheredTextBytes += run.upTo(run.from() + count).textBytes();
  }

  private void makeRoom(int points) {
    int length = Math.min(gatheredMax, Math.max(GATHERED_POINTS_FIRST, 2 * points));
    long[] keys = new long[length];
    Object values = PointBatch.newValues(type, length);
    if (gathered > 0) {
      System.arraycopy(gatheredKeys, 0, keys, 0, gathered);
      System.arraycopy(gatheredValues, 0, values, 0, gathered);
    }
    gatheredKeys = keys;
    gatheredValues = values;
  }

  private KeyedPoints takeGathered() throws StatusException {
    memory.resize((long) gatheredKeys.length * PointBatch.POINT_BYTES + gatheredTextBytes);
    KeyedPoints points = new KeyedPoints(gatheredKeys, gatheredValues, 0, gathered);
    gatheredKeys = null;
    gatheredValues = null;
    gathered = 0;
    gatheredTextBytes = 0;
    return points;
  }

  /** Releases the memory of all points, including those that were returned. */
  @Override
  public void close() {
    memory.close();
  }
}
