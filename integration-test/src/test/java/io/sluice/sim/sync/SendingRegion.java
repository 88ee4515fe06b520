package io.sluice.sim.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.sim.sync.Point.Place;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DeletionAt;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.ClientDeletions;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.RowBounds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A sender's region: a log of writes and deletions, sealed into ranges. Schema, deletions and epoch
 * history are the production image's, under the production rules; only points and files are
 * modelled. Log indexes begin with 1.
 */
final class SendingRegion {
  /**
   * @param deletion null unless the entry is a deletion
   * @param mark whether a range must end at this entry
   */
  record Entry(List<Point> points, Deleted deletion, boolean mark) {
    static final Entry OTHER = new Entry(List.of(), null, false);

    static Entry of(Deleted deletion) {
      return new Entry(List.of(), deletion, true);
    }

    static Entry of(List<Point> points) {
      return new Entry(points, null, false);
    }
  }

  /** The deletion of a series' points in a time range, or of the series itself. */
  record Deleted(int series, TimeRange range, boolean whole) {
    /** The times of a pipe with a start time; version 0.2.0 limits a deletion of series to them. */
    private static final TimeRange SELECTED = new TimeRange(Point.TIMES / 2, Long.MAX_VALUE);

    byte[] bytes() {
      TimeRange sent = whole ? SELECTED : range;
      ByteBuffer bytes = ByteBuffer.allocate(21).putInt(series);
      return bytes.putLong(sent.first()).putLong(sent.last()).put((byte) (whole ? 1 : 0)).array();
    }

    static Deleted read(byte[] content) {
      ByteBuffer bytes = ByteBuffer.wrap(content);
      return new Deleted(
          bytes.getInt(), new TimeRange(bytes.getLong(), bytes.getLong()), bytes.get() == 1);
    }

    boolean hits(Place place) {
      return place.series() == series && range.contains(place.time());
    }
  }

  /**
   * A durable range, with its points as they were when its file was written.
   *
   * @param cutBy the newest deletion whose points a merge has left out; 0 for none
   */
  private record Sealed(long start, long end, List<Point> points, long cutBy) {
    Sealed(long start, long end, List<Point> points) {
      this(start, end, points, 0);
    }
  }

  /** The next changeset; empty {@code content} if the range has nothing to send. */
  record Ready(long start, long end, long cutBy, byte[] content, Frame.Content kind) {}

  private final List<Entry> log = new ArrayList<>();
  private final NavigableMap<Long, Sealed> sealed = new TreeMap<>();
  private RegionImage image = RegionImage.EMPTY;
  private long lastDataIndex;

  /** The log index up to which everything is sealed. */
  private long sealedTo;

  /** The ends of the sealed ranges, as they were before any merge. */
  private final NavigableSet<Long> rangeEnds = new TreeSet<>(Set.of(0L));

  /** The starts of the ranges that a pipe holds in memory. */
  private final Set<Long> heldRanges = new HashSet<>();

  /** The values of the held ranges that a restart or a new leader has taken out of memory. */
  final Set<Long> forgotten = new HashSet<>();

  SendingRegion(long leader) {
    newLeader(leader);
    apply(
        new LogEntry.CreateSeries(
            IntStream.range(0, Point.SERIES).mapToObj(Point::info).toList(), true),
        Entry.OTHER);
  }

  private SendingRegion() {}

  SendingRegion copy() {
    SendingRegion copy = new SendingRegion();
    copy.log.addAll(log);
    copy.sealed.putAll(sealed);
    copy.image = image;
    copy.lastDataIndex = lastDataIndex;
    copy.sealedTo = sealedTo;
    copy.rangeEnds.addAll(rangeEnds);
    copy.heldRanges.addAll(heldRanges);
    return copy;
  }

  private void apply(LogEntry entry, Entry logged) {
    log.add(logged);
    image = image.replay(EntryRules.decide(image, log.size(), entry).changes());
  }

  void newLeader(long number) {
    for (long start : heldRanges) {
      if (start < sealedTo) {
        pointsIn(start, rangeEnds.higher(start)).forEach(point -> forgotten.add(point.value()));
      }
    }
    boolean openHeld = heldRanges.contains(sealedTo);
    heldRanges.clear();
    if (openHeld) {
      heldRanges.add(sealedTo);
    }
    apply(new LogEntry.NewLeader(number), Entry.OTHER);
  }

  /** A new leader does this first, because the deposed one may still begin to stream the range. */
  void holdOpenRange() {
    heldRanges.add(sealedTo);
  }

  void write(List<Point> points) {
    log.add(Entry.of(points));
    lastDataIndex = log.size();
  }

  /** Adds a deletion; like a region, ends the current range before it. */
  void delete(Deleted what) {
    seal();
    PathPattern series = PathPattern.parse(Point.device(what.series()) + ".s");
    if (what.whole()) {
      apply(new LogEntry.DeleteSeries(List.of(series)), Entry.of(what));
      apply(new LogEntry.CreateSeries(List.of(Point.info(what.series())), true), Entry.OTHER);
    } else {
      apply(new LogEntry.DeleteData(List.of(series), what.range()), Entry.of(what));
    }
    lastDataIndex = log.size();
  }

  /**
   * Quarantines the series that the receiver refuses: ranges after {@code sinceIndex} leave them
   * out.
   */
  void quarantine(long pipe, long sinceIndex, List<SeriesConflict> series) {
    apply(new LogEntry.QuarantineSeries(pipe, sinceIndex, 0, series), Entry.OTHER);
  }

  /** RETRY PIPE: sends quarantined series again; ends the current range before it. */
  boolean rejoin(long pipe) {
    if (held(pipe).stream().noneMatch(QuarantinedSeries::held)) {
      return false;
    }
    seal();
    apply(new LogEntry.Rejoin(pipe), new Entry(List.of(), null, true));
    lastDataIndex = log.size();
    return true;
  }

  Collection<QuarantinedSeries> held(long pipe) {
    return image.quarantine().of(pipe);
  }

  private List<Point> unsealed() {
    Map<Place, Point> last = new LinkedHashMap<>();
    for (Entry entry : log.subList((int) sealedTo, log.size())) {
      entry.points().forEach(point -> last.put(point.place(), point));
    }
    return List.copyOf(last.values());
  }

  /** Seals the open range. As in a region's store, no other changeset ends at the same index. */
  void seal() {
    List<Point> points = unsealed();
    if (!points.isEmpty()) {
      int end = log.size();
      while (log.get(end - 1).mark()) {
        end--;
      }
      sealed.put((long) end, new Sealed(sealedTo, end, points));
    }
    sealedTo = log.size();
    rangeEnds.add(sealedTo);
  }

  /**
   * Merges two neighbouring files and drops deleted points. Never merges across a deletion: its
   * changeset would move the position past the end of rows that were not sent yet, while another
   * replica or a copy may still have them in a separate file.
   *
   * @return false if there are no such files
   */
  boolean compact(int which) {
    if (sealed.size() < 2) {
      return false;
    }
    List<Sealed> all = List.copyOf(sealed.values());
    Sealed first = all.get(which % (all.size() - 1));
    Sealed second = sealed.higherEntry(first.end()).getValue();
    if (log.subList((int) first.end(), (int) second.end()).stream()
        .anyMatch(entry -> entry.mark())) {
      return false;
    }
    Map<Place, Point> merged = new LinkedHashMap<>();
    visible(first).forEach(point -> merged.put(point.place(), point));
    visible(second).forEach(point -> merged.put(point.place(), point));
    boolean cut =
        visible(first).size() + visible(second).size()
            < first.points().size() + second.points().size();
    long cutBy = cut ? image.lastDeletion() : Math.max(first.cutBy(), second.cutBy());
    sealed.remove(first.end());
    sealed.put(
        second.end(), new Sealed(first.start(), second.end(), List.copyOf(merged.values()), cutBy));
    return true;
  }

  private List<Point> visible(Sealed range) {
    return range.points().stream().filter(point -> !hidden(point.place(), range.end())).toList();
  }

  private boolean hidden(Place place, long end) {
    List<Hidden> all = image.hidden().get(place.key());
    return all != null
        && all.stream()
            .anyMatch(one -> one.hides(end, Route.HERE) && one.range().contains(place.time()));
  }

  private List<Point> pointsIn(long after, long upTo) {
    return log.subList((int) after, (int) upTo).stream()
        .flatMap(entry -> entry.points().stream())
        .toList();
  }

  /**
   * Returns rows from memory under the rules of a region's store.
   *
   * @param entries the most log entries to send
   */
  Optional<ReadyRange> rowsAfter(
      long index, long pipe, boolean deletions, RowBounds bounds, int entries) {
    long start = rangeEnds.floor(index);
    boolean closed = start < sealedTo;
    long available = closed ? rangeEnds.higher(index) : lastDataIndex;
    if (available <= index
        || log.subList((int) index, (int) available).stream().anyMatch(Entry::mark)) {
      return Optional.empty();
    }
    boolean begun = !pointsIn(start, Math.min(available, Math.max(index, bounds.last()))).isEmpty();
    if (closed && !(begun && heldRanges.contains(start))) {
      return Optional.empty();
    }
    heldRanges.add(start);
    long end = Math.min(Math.min(available, index + entries), bounds.endAfter(index));
    Collection<QuarantinedSeries> held = held(pipe);
    List<SeriesPoints> columns =
        pointsIn(index, end).stream()
            .filter(
                point -> !leftOut(held, point, end) && !(deletions && hidden(point.place(), end)))
            .map(Point::column)
            .toList();
    long deleted = deletions && closed ? image.lastDeletion() : 0;
    var rows =
        new ReadyRows(
            columns.isEmpty() ? List.of() : List.of(new RowBatch(columns)),
            closed || end < available);
    return Optional.of(
        new ReadyRange(
            index,
            end,
            held.isEmpty() ? deleted : logEnd(),
            Route.HERE,
            Optional.empty(),
            Optional.of(rows)));
  }

  /** Ends the holds on the ranges that end at or before the index. */
  void release(long index) {
    heldRanges.removeIf(start -> start < sealedTo && rangeEnds.higher(start) <= index);
  }

  Optional<Ready> openNextAfter(long index, long pipe, boolean deletions) {
    if (index >= sealedTo) {
      return Optional.empty();
    }
    Map.Entry<Long, Sealed> next = sealed.higherEntry(index);
    Sealed range = next == null ? new Sealed(index, sealedTo, List.of()) : next.getValue();
    long heldStart =
        heldRanges.stream()
            .filter(start -> start > index && start < sealedTo)
            .min(Long::compare)
            .orElse(Long.MAX_VALUE);
    if (heldStart <= range.start()) {
      range = new Sealed(index, heldStart, List.of());
    }
    Collection<QuarantinedSeries> held = held(pipe);
    long deleted = deletions ? image.lastDeletion() : range.cutBy();
    long cutBy = held.isEmpty() ? deleted : logEnd();
    Optional<DeletionAt> deletion =
        deletions ? ClientDeletions.firstAfter(image, index, null) : Optional.empty();
    long deletionAt = deletion.map(DeletionAt::index).orElse(Long.MAX_VALUE);
    long rejoinAt =
        held.stream()
            .mapToLong(QuarantinedSeries::rejoinIndex)
            .filter(at -> at > index)
            .min()
            .orElse(Long.MAX_VALUE);
    if (rejoinAt <= range.end() && rejoinAt < deletionAt) {
      byte[] bytes = Point.bytes(rejoining(held, rejoinAt));
      return Optional.of(new Ready(index, rejoinAt, cutBy, bytes, Frame.Content.POINTS));
    }
    if (deletionAt <= range.end()) {
      Deleted what = log.get((int) deletion.get().index() - 1).deletion();
      byte[] bytes = what.bytes();
      return Optional.of(
          new Ready(index, deletion.get().index(), cutBy, bytes, Frame.Content.DELETION));
    }
    long end = range.end();
    List<Point> points =
        (deletions ? visible(range) : range.points())
            .stream().filter(point -> !leftOut(held, point, end)).toList();
    return Optional.of(
        new Ready(
            Math.min(index, range.start()),
            range.end(),
            cutBy,
            Point.bytes(points),
            Frame.Content.POINTS));
  }

  private static boolean leftOut(Collection<QuarantinedSeries> held, Point point, long end) {
    return held.stream()
        .anyMatch(one -> one.key().equals(point.place().key()) && one.leftOutOf(end));
  }

  /** The complete content of rejoining series at an index. */
  private List<Point> rejoining(Collection<QuarantinedSeries> held, long index) {
    Set<SeriesKey> keys =
        held.stream()
            .filter(one -> one.rejoinIndex() == index)
            .map(QuarantinedSeries::key)
            .collect(Collectors.toSet());
    Map<Place, Point> last = new LinkedHashMap<>();
    for (Sealed file : sealed.headMap(index, false).values()) {
      visible(file).stream()
          .filter(point -> keys.contains(point.place().key()))
          .forEach(point -> last.put(point.place(), point));
    }
    return List.copyOf(last.values());
  }

  EpochHistory epochs() {
    return image.epochs();
  }

  long logEnd() {
    return log.size();
  }

  long lastDataIndex() {
    return lastDataIndex;
  }

  /** The entries up to and including an index. */
  List<Entry> log(long upTo) {
    return log.subList(0, (int) Math.min(upTo, log.size()));
  }

  List<Entry> log() {
    return log;
  }

  /** The points that result from the log, with or without applying its deletions. */
  Map<Place, Long> state(boolean deletions) {
    return state(log.size(), deletions, entry -> true);
  }

  /**
   * The points that result from the ranges that end at or below {@code position}, and the deletions
   * up to it.
   */
  Map<Place, Long> sentUpTo(long position, boolean deletions) {
    return state(
        position,
        deletions,
        index -> {
          Long end = sealed.ceilingKey(index);
          return end != null && end <= position;
        });
  }

  private Map<Place, Long> state(long upTo, boolean deletions, LongPredicate rowsOf) {
    Map<Place, Long> state = new TreeMap<>();
    for (int i = 0; i < Math.min(upTo, log.size()); i++) {
      Entry entry = log.get(i);
      if (rowsOf.test(i + 1L)) {
        entry.points().forEach(point -> state.put(point.place(), point.value()));
      }
      if (entry.deletion() != null && deletions) {
        state.keySet().removeIf(entry.deletion()::hits);
      }
    }
    return state;
  }
}
