package io.sluice.storage.region.store;

import io.sluice.common.sync.Route;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.memtable.MemTable;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives pipes the rows of the open range and of the closed ranges that they hold. {@link
 * RegionMemory} reports each entry here before the entry becomes visible in the image.
 */
final class StreamedRanges implements MemoryRows {
  /** A pipe that is further behind catches up faster with files. */
  static final int BACKLOG_POINTS_MAX = 500_000;

  private static final long OPEN = Long.MAX_VALUE;

  private final Supplier<RegionImage> applied;
  private final SpareMemory spare;

  /** The closed ranges that a pipe holds, oldest first. */
  private final List<Range> closed = new ArrayList<>();

  private Range open;

  private final class Range {
    final long start;
    final RangeRows rows;
    final Runnable eviction = () -> evict(this);

    /** The term of each pipe's hold. */
    final Map<Long, Long> holds = new HashMap<>(0);

    /** The routes of the loaded files by their log index. */
    final NavigableMap<Long, Route> loaded = new TreeMap<>();

    long end = OPEN;

    /** The last deletion or other entry that is a changeset of its own. It precedes all rows. */
    long lastBarrier;

    /** Whether the region has a series with a deadband. */
    boolean mayThin;

    /** The first write that a deadband may thin. Its fate is unknown until the range is closed. */
    long firstThinned = OPEN;

    Thinning thinning = Thinning.NONE;
    boolean overwrites;

    Range(long start, RangeRows rows, boolean mayThin) {
      this.start = start;
      this.rows = rows;
      this.mayThin = mayThin;
    }

    boolean isHeldBy(Holder holder) {
      return Objects.equals(holds.get(holder.pipeNumber()), holder.term());
    }
  }

  /**
   * Begins with an empty range.
   *
   * @param applied returns the current image without taking a lock
   */
  StreamedRanges(Supplier<RegionImage> applied, RangeRows rows, SpareMemory spare) {
    this.applied = applied;
    this.spare = spare;
    this.open = rangeAfter(applied.get(), rows);
  }

  private Range rangeAfter(RegionImage image, RangeRows rows) {
    return new Range(image.index(), rows, image.reachedMs() != RegionImage.NOTHING_REACHED);
  }

  /**
   * Records an entry without rows.
   *
   * @param barrier whether the entry closes any range that has rows
   */
  synchronized void applying(long index, boolean barrier, List<Change> changes) {
    if (barrier) {
      open.lastBarrier = index;
    }
    for (Change change : changes) {
      if (change instanceof Change.FileAdded added) {
        open.loaded.put(index, added.file().route());
      } else if (change instanceof Change.PropertiesSet set) {
        open.mayThin |= !set.properties().deadband().isEmpty();
      }
    }
  }

  /** Records the rows that a client has written. */
  synchronized void writing(long index, List<WrittenPoints> written) {
    if (open.mayThin && open.firstThinned == OPEN && Thinning.affects(applied.get(), written)) {
      open.firstThinned = index;
    }
  }

  /** Closes the open range at the image's index, and opens one with the given rows. */
  synchronized void close(RegionImage image, long keptToMs, RangeRows next) {
    open.end = image.index();
    if (open.firstThinned != OPEN) {
      open.thinning = new Thinning(image, keptToMs);
    }
    if (!open.holds.isEmpty() && !open.rows.empty()) {
      closed.add(open);
    }
    open = rangeAfter(image, next);
  }

  synchronized void markOverwrite() {
    open.overwrites = true;
  }

  /** Keeps flushed rows in spare memory if a pipe holds them. */
  synchronized void flushed(RangeRows rows) {
    for (Range range : closed) {
      if (range.rows == rows) {
        spare.add(range.eviction, rows.bytes());
      }
    }
  }

  private synchronized void evict(Range range) {
    closed.remove(range);
  }

  /** Ends all holds, because the region is closing. */
  synchronized void clear() {
    closed.forEach(range -> spare.remove(range.eviction));
    closed.clear();
  }

  @Override
  public Optional<Slice> next(Holder holder, Request request) {
    long after = request.after();
    // Read first: if the range is still open below, it contains this index.
    long lastDataIndex = applied.get().lastDataIndex();
    Range range;
    long available;
    long upTo;
    boolean isClosed;
    Thinning thinning;
    synchronized (this) {
      range = streamable(holder, request);
      if (range == null) {
        return Optional.empty();
      }
      isClosed = range.end != OPEN;
      available = isClosed ? range.end : lastDataIndex;
      upTo = Math.min(Math.min(available, request.upTo()), nextLoadedFile(range, request) - 1);
      if (upTo <= after) {
        return Optional.empty();
      }
      range.holds.put(holder.pipeNumber(), holder.term());
      upTo = isClosed ? upTo : Math.min(upTo, range.firstThinned - 1);
      thinning = range.thinning;
    }
    if (upTo <= after) {
      return Optional.empty();
    }
    RangeRows rows = range.rows;
    RangeRows.Run run = rows.run(after, upTo, request.sent(), request.points());
    boolean more = isClosed || run.end() < available;
    if (run.rows() == null) {
      return Optional.of(new Slice(run.end(), Route.HERE, List.of(), isClosed, more, false));
    }
    MemTable table = run.rows().table;
    boolean farBehind =
        !isClosed && table.indexReaching(run.end(), OPEN, BACKLOG_POINTS_MAX) != OPEN;
    return Optional.of(
        new Slice(
            run.end(),
            run.rows().route,
            thinning.kept(run.rows(), after, run.end()),
            isClosed,
            more,
            farBehind));
  }

  /** Returns the range that follows the position if the pipe may send it as rows, or null. */
  private Range streamable(Holder holder, Request request) {
    long after = request.after();
    Range range = closed.stream().filter(one -> one.end > after).findFirst().orElse(open);
    if (after < range.start || after < range.lastBarrier) {
      return null;
    }
    boolean begun = Math.max(after, request.receivedTo()) >= range.rows.firstIndexAfter(-1);
    boolean small = range.rows.points() <= BACKLOG_POINTS_MAX;
    if (range == open) {
      return begun || small ? range : null;
    }
    return range.isHeldBy(holder) && (begun || (small && range.firstThinned != OPEN))
        ? range
        : null;
  }

  private static long nextLoadedFile(Range range, Request request) {
    return range.loaded.tailMap(request.after(), false).entrySet().stream()
        .filter(file -> request.sent().test(file.getValue()))
        .mapToLong(Map.Entry::getKey)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  @Override
  public synchronized OptionalLong nextHeldStart(long pipeNumber, long index) {
    return closed.stream()
        .filter(range -> range.start > index && range.holds.containsKey(pipeNumber))
        .mapToLong(range -> range.start)
        .findFirst();
  }

  @Override
  public synchronized Optional<RegionView.Memory> heldAfter(
      Holder holder, long index, SealedFile file) {
    return rangesOf(holder, file)
        .flatMap(
            range ->
                range.rows.routes().stream()
                    .filter(
                        rows ->
                            rows.route.equals(file.route())
                                && rows.firstIndex - 1 == file.start()
                                && rows.lastIndex <= file.end())
                    .map(rows -> range.thinning.view(rows, index, file.end())))
        .findFirst();
  }

  @Override
  public synchronized double shareAfter(Holder holder, long index, SealedFile file) {
    if (index <= file.start()) {
      return 1;
    }
    return rangesOf(holder, file)
        .mapToDouble(range -> (double) range.rows.rowsAfter(index) / range.rows.rowsAfter(-1))
        .findFirst()
        .orElse(1);
  }

  private Stream<Range> rangesOf(Holder holder, SealedFile file) {
    return closed.stream()
        .filter(
            range ->
                range.start <= file.start() && file.end() <= range.end && range.isHeldBy(holder));
  }

  @Override
  public synchronized long pointsAfter(long index) {
    return closed.stream().mapToLong(range -> range.rows.pointsAfter(index)).sum()
        + open.rows.pointsAfter(index);
  }

  @Override
  public synchronized long newestMs() {
    return open.rows.lastMs();
  }

  @Override
  public synchronized void hold(Holder holder) {
    open.holds.put(holder.pipeNumber(), holder.term());
  }

  @Override
  public synchronized void skip(long pipeNumber, long after, long end) {
    endHolds(pipeNumber, range -> range.rows.firstIndexAfter(after) <= end);
  }

  @Override
  public synchronized void release(long pipeNumber, long index) {
    endHolds(pipeNumber, range -> range.end <= index);
    if (index == OPEN) {
      open.holds.remove(pipeNumber);
    }
  }

  private void endHolds(long pipeNumber, Predicate<Range> ended) {
    for (Range range : List.copyOf(closed)) {
      if (ended.test(range) && range.holds.remove(pipeNumber) != null && range.holds.isEmpty()) {
        closed.remove(range);
        spare.remove(range.eviction);
      }
    }
  }

  @Override
  public synchronized boolean held() {
    return !open.holds.isEmpty() && open.firstThinned == OPEN;
  }

  @Override
  public synchronized long rowsAfter(long index) {
    return open.rows.rowsAfter(index);
  }

  @Override
  public synchronized boolean overwrites() {
    return open.overwrites;
  }

  @Override
  public synchronized OptionalLong firstTimeAfter(long index) {
    Range range = closed.stream().filter(one -> one.end > index).findFirst().orElse(open);
    RangeRows.Run run = range.rows.run(index, applied.get().index(), route -> true, 1);
    return index < range.start || run.rows() == null
        ? OptionalLong.empty()
        : run.rows().table.points(index, run.end()).stream()
            .mapToLong(column -> column.times()[0])
            .min();
  }
}
