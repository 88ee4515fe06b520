package io.sluice.sim.sync;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Planner;
import io.sluice.datanode.pipe.plan.RegionFacts;
import io.sluice.sim.sync.Point.Place;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.sync.sender.port.Wanted;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;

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

  /** A durable range, with its points as they were when its file was written. */
  record Sealed(long start, long end, List<Point> points) {
    SealedFile file() {
      return new SealedFile(
          start,
          end,
          Path.of("f" + end),
          (long) Point.BYTES * points.size(),
          0,
          new TimeRange(0, Point.TIMES),
          Route.HERE);
    }
  }

  private final List<Entry> log = new ArrayList<>();
  private final NavigableMap<Long, Sealed> sealed = new TreeMap<>();

  /** The indexes of slices that a gap cuts again because the receiver had not reported them. */
  final Set<Long> abandonedSlices = new HashSet<>();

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
    PathPattern series = PathPattern.parse(Point.key(what.series()).path());
    if (what.whole()) {
      apply(new LogEntry.DeleteSeries(List.of(series)), Entry.of(what));
      // The schema's type must not affect which of the earlier points are sent.
      SeriesInfo again =
          Point.info(what.series())
              .withType(log.size() % 2 == 0 ? TSDataType.INT64 : TSDataType.DOUBLE);
      apply(new LogEntry.CreateSeries(List.of(again), true), Entry.OTHER);
    } else {
      apply(new LogEntry.DeleteData(List.of(series), what.range()), Entry.of(what));
    }
    lastDataIndex = log.size();
  }

  /** Changes the type of a series, if it can. The modelled points keep theirs. */
  void changeType(int series) {
    SeriesSpec spec = image.series(Point.key(series)).orElseThrow().spec();
    if (spec.type() != TSDataType.DOUBLE) {
      TSDataType next = spec.type() == TSDataType.INT64 ? TSDataType.TIMESTAMP : TSDataType.INT64;
      var change = new TypeChange(Point.device(series), spec.withType(next), Route.HERE);
      seal();
      apply(new LogEntry.SetDataType(change), new Entry(List.of(), null, true));
      lastDataIndex = log.size();
    }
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
    return image.quarantine().of(pipe).all().toList();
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
      while (log.get(end - 1).points().isEmpty()
          && (log.get(end - 1).mark() || !image.deferrals().isEmpty())) {
        end--;
      }
      sealed.put((long) end, new Sealed(firstWriteAfter(sealedTo) - 1, end, points));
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
  boolean compact(int which, boolean dropsDeleted) {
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
    for (Sealed input : List.of(first, second)) {
      (dropsDeleted ? visible(input) : input.points())
          .forEach(point -> merged.put(point.place(), point));
    }

    apply(new LogEntry.Compact(first.end() - 1, second.end(), dropsDeleted), Entry.OTHER);
    image = image.withOrders(new FileOrders(log.size(), List.of()));
    sealed.remove(first.end());
    sealed.put(second.end(), new Sealed(first.start(), second.end(), List.copyOf(merged.values())));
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

  List<Point> pointsIn(long after, long upTo) {
    return log.subList((int) after, (int) upTo).stream()
        .flatMap(entry -> entry.points().stream())
        .toList();
  }

  /** Ends the holds on the ranges that end at or before the index. */
  void release(long index) {
    heldRanges.removeIf(start -> start < sealedTo && rangeEnds.higher(start) <= index);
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

  /** Logs a change of a pipe's gaps. */
  void defer(long pipe, Deferral change) {
    if (change.seals() && !unsealed().isEmpty()) {
      seal();
    }
    apply(new LogEntry.ChangeDeferrals(pipe, change), new Entry(List.of(), null, change.seals()));
    lastDataIndex = log.size();
  }

  long completeTo(long pipe, long position) {
    return image.deferralsOf(pipe).completeTo(position);
  }

  Collection<Sealed> files() {
    return sealed.values();
  }

  List<Point> openRows() {
    return unsealed();
  }

  RegionImage image() {
    return image
        .replay(new Change.Advanced(1, log.size(), lastDataIndex))
        .withFiles(sealed.values().stream().map(Sealed::file).toList());
  }

  private long firstWriteAfter(long index) {
    return LongStream.rangeClosed(index + 1, log.size())
        .filter(at -> !log.get((int) at - 1).points().isEmpty())
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the facts for the planner. Rows are offered under the rules of a region's store.
   *
   * @param entries the most log entries to offer
   */
  RegionFacts facts(long position, Wanted wanted, int entries, Predicate<Feature> features) {
    RegionImage now = image();
    long firstRow = firstWriteAfter(sealedTo);
    List<RegionFacts.Memtable> open =
        firstRow == Long.MAX_VALUE
            ? List.of()
            : List.of(new RegionFacts.Memtable(firstRow - 1, Long.MAX_VALUE));
    Optional<RegionFacts.Rows> rows =
        wanted
            .rows()
            .flatMap(bounds -> offer(Planner.rowRequest(now, position, wanted, bounds), entries));
    OptionalLong heldStart =
        heldRanges.stream()
            .mapToLong(start -> start)
            .filter(start -> start > position && start < sealedTo)
            .min();
    long unsent = pointsIn(Math.min(Math.max(position, sealedTo), log.size()), log.size()).size();
    return new RegionFacts(
        SendingCluster.DATABASE,
        sealedTo,
        new RegionFacts.Parts(log.size(), now.files(), open),
        rows,
        heldStart,
        unsent,
        // The simulated timestamps are small, so this divides them at a recent row's.
        unsealed().stream()
            .mapToLong(point -> point.place().time() + 6_000)
            .findFirst()
            .orElse(Long.MIN_VALUE),
        TimePrecision.MILLISECOND,
        now,
        Baseline.NONE,
        Long.MIN_VALUE,
        List.of(),
        features);
  }

  private Optional<RegionFacts.Rows> offer(MemoryRows.Request request, int entries) {
    long index = request.after();
    long start = rangeEnds.floor(index);
    boolean closed = start < sealedTo;
    long available = closed ? rangeEnds.higher(index) : lastDataIndex;
    long end = Math.min(Math.min(available, index + entries), request.upTo());
    if (end <= index || log.subList((int) index, (int) available).stream().anyMatch(Entry::mark)) {
      return Optional.empty();
    }
    boolean begun =
        !pointsIn(start, Math.min(available, Math.max(index, request.receivedTo()))).isEmpty();
    if (closed && !(begun && heldRanges.contains(start))) {
      return Optional.empty();
    }
    heldRanges.add(start);
    return Optional.of(
        new RegionFacts.Rows(
            end, Route.HERE, closed, pointsIn(index, end).stream().map(Point::column).toList()));
  }

  /** Ends the holds on the closed ranges with rows in (after, end]. */
  void skip(long after, long end) {
    heldRanges.removeIf(
        start ->
            start < sealedTo
                && firstWriteAfter(Math.max(start, after))
                    <= Math.min(end, rangeEnds.higher(start)));
  }

  /** Returns the rows of a file after an index, if its range is held and has not been merged. */
  Optional<List<Point>> heldAfter(long index, Sealed file) {
    long start = rangeEnds.floor(file.start());
    return heldRanges.contains(start) && file.end() <= rangeEnds.higher(start)
        ? Optional.of(pointsIn(Math.min(index, file.end()), file.end()))
        : Optional.empty();
  }
}
