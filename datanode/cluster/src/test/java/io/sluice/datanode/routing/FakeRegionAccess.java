package io.sluice.datanode.routing;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.datanode.request.HorizonsRequest;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.request.RegionRequest;
import io.sluice.datanode.request.RemovalHistoryRequest;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.request.SummaryRequest;
import io.sluice.datanode.request.SyncStateRequest;
import io.sluice.storage.change.RemovalHistory;
import io.sluice.storage.change.SeriesHorizon;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.EntryRules;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.PointRun;
import io.sluice.storage.region.memtable.TabletDecoder;
import java.lang.reflect.Array;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.apache.tsfile.utils.Binary;

/**
 * A region that keeps its points in maps. Applies clients' entries, and records all entries for
 * tests.
 */
public final class FakeRegionAccess implements RegionAccess {
  /** By the path of the series. */
  public final Map<String, SeriesHorizon> horizons = new ConcurrentHashMap<>();

  /** What the one pipe has quarantined. */
  public List<QuarantinedRange> held = List.of();

  private static final int BLOCK_ROWS = 100;

  public final List<LogEntry> entries = new ArrayList<>();
  public final AtomicInteger openScans = new AtomicInteger();
  public final AtomicInteger flushes = new AtomicInteger();
  private final UUID id = UUID.randomUUID();
  private final TreeMap<SeriesKey, SeriesInfo> schema = new TreeMap<>();
  private final TreeMap<SeriesKey, NavigableMap<Long, Object>> points = new TreeMap<>();
  private final FakeStaging staging = new FakeStaging();
  private AppliedPosition loaded;
  private ApplyResult nextResult;

  /** All requests for statistics. */
  public final Queue<ScanRequest> summarized = new ConcurrentLinkedQueue<>();

  /** Thrown by the next scan. */
  public Error scanFails;

  /** Whether its database was dropped without the calling node knowing yet. */
  public volatile boolean dropped;

  /** Whether it rejects entries that create series. */
  public volatile boolean schemaFull;

  /** The patterns of each restricted entry. They are recorded, but not enforced. */
  public final List<List<PathPattern>> restrictions = new CopyOnWriteArrayList<>();

  /** Runs before each proposal; entries it proposes come first in the log. */
  public Runnable beforeEach = () -> {};

  /** Proposals are answered once this is complete. */
  public volatile CompletableFuture<Void> onDisk = CompletableFuture.completedFuture(null);

  /** Gives the next proposal this answer, without applying it. */
  public synchronized void answerNext(ApplyResult result) {
    nextResult = result;
  }

  @Override
  public UUID id() {
    return id;
  }

  @Override
  public CompletableFuture<ApplyResult> propose(LogEntry entry) {
    if (entry instanceof LogEntry.Received received) {
      return propose(received.entry());
    }
    if (entry instanceof LogEntry.SetSampling set) {
      return CompletableFuture.completedFuture(setSampling(set));
    }
    beforeEach.run(); // may ask this region, on other threads
    if (entry instanceof LogEntry.Restricted restricted) {
      restrictions.add(restricted.granted());
    }
    ApplyResult result =
        take(entry instanceof LogEntry.Restricted restricted ? restricted.entry() : entry);
    return onDisk.thenApply(now -> result);
  }

  /** Has the layers of the samplings, which the schema of this fake shows. */
  private RegionImage sampled = RegionImage.EMPTY;

  /** Applies the real rules. The entry is not recorded, and takes no prepared result. */
  private synchronized ApplyResult setSampling(LogEntry.SetSampling set) {
    List<SeriesInfo> named =
        set.updates().stream()
            .flatMap(
                one -> one.measurements().stream().map(name -> new SeriesKey(one.device(), name)))
            .map(schema::get)
            .filter(Objects::nonNull)
            .toList();
    for (SeriesInfo one : named) {
      sampled = sampled.replay(new Change.SeriesAdded(one.device(), false, List.of(one.spec())));
      if (one.storedSampling().equals(Sampling.UNDECIDED)) {
        sampled =
            sampled
                .replay(new Change.SeriesRemoved(one.device(), List.of(one.spec().measurement())))
                .replay(new Change.SeriesAdded(one.device(), false, List.of(one.spec())));
      }
    }
    EntryRules.Decision decision = EntryRules.decide(sampled, 1, set);
    sampled = sampled.replay(decision.changes());
    for (SeriesInfo one : named) {
      schema.put(one.key(), one.with(sampled.series(one.key()).orElseThrow().storedSampling()));
    }
    return decision.result();
  }

  private synchronized ApplyResult take(LogEntry entry) {
    entries.add(entry);
    ApplyResult result = nextResult != null ? nextResult : apply(entry);
    nextResult = null;
    return result;
  }

  private ApplyResult apply(LogEntry entry) {
    if (schemaFull && !namedSeries(entry).allMatch(schema::containsKey)) {
      return new ApplyResult.Refused(StatusCode.SERIES_LIMIT, "the schema memory is full");
    }
    if (entry instanceof LogEntry.InsertRows insert) {
      TreeMap<SeriesKey, SeriesInfo> before = new TreeMap<>(schema);
      for (LogEntry.Row row : insert.rows()) {
        ApplyResult refusal = refusal(row.device(), row.aligned(), row.columns());
        if (refusal != null) {
          schema.keySet().retainAll(before.keySet());
          return refusal;
        }
        for (SeriesSpec column : row.columns()) {
          SeriesInfo made = new SeriesInfo(row.device(), row.aligned(), column);
          schema.putIfAbsent(made.key(), made);
        }
      }
      for (LogEntry.Row row : insert.rows()) {
        for (int i = 0; i < row.columns().size(); i++) {
          put(row.device(), row.aligned(), row.columns().get(i), row.time(), row.values().get(i));
        }
      }
    } else if (entry instanceof LogEntry.InsertTablet tablet) {
      ApplyResult refusal = refusal(tablet.device(), tablet.aligned(), tablet.columns());
      if (refusal != null) {
        return refusal;
      }
      try {
        insert(tablet);
      } catch (MalformedTabletException e) {
        return new ApplyResult.Refused(StatusCode.ILLEGAL_PARAMETER, e.getMessage());
      }
    } else if (entry instanceof LogEntry.LoadFile load) {
      return load(load);
    } else if (entry instanceof LogEntry.CreateSeries create) {
      for (SeriesInfo series : create.series()) {
        if (schema.containsKey(series.key()) && !create.ifNotExists()) {
          return new ApplyResult.Refused(
              StatusCode.SERIES_ALREADY_EXISTS, "Path [" + series.key().path() + "] already exist");
        }
      }
      create.series().forEach(series -> schema.putIfAbsent(series.key(), series));
    } else if (entry instanceof LogEntry.DeleteSeries delete) {
      for (SeriesInfo series : series(delete.patterns())) {
        schema.remove(series.key());
        points.remove(series.key());
      }
    } else if (entry instanceof LogEntry.DeleteData delete) {
      for (SeriesInfo series : series(delete.patterns())) {
        TimeRange range = delete.range();
        of(series.key()).subMap(range.first(), true, range.last(), true).clear();
      }
    }
    return new ApplyResult.Applied(entries.size());
  }

  private ApplyResult load(LogEntry.LoadFile load) {
    if (!Objects.equals(loaded, load.expect())) {
      return new ApplyResult.AppliedPositionMismatch(loaded);
    }
    for (SeriesInfo series : load.series()) {
      ApplyResult refusal = refusal(series.device(), series.aligned(), List.of(series.spec()));
      if (refusal != null) {
        return refusal;
      }
    }
    loaded = load.set();
    load.series().forEach(series -> schema.putIfAbsent(series.key(), series));
    staging.take(load.stagedName()).forEach((key, values) -> of(key).putAll(values));
    return new ApplyResult.Applied(entries.size());
  }

  private static Stream<SeriesKey> namedSeries(LogEntry entry) {
    if (entry instanceof LogEntry.InsertRows insert) {
      return insert.rows().stream().flatMap(row -> keys(row.device(), row.columns()));
    } else if (entry instanceof LogEntry.InsertTablet tablet) {
      return keys(tablet.device(), tablet.columns());
    } else if (entry instanceof LogEntry.LoadFile load) {
      return load.series().stream().map(SeriesInfo::key);
    }
    return entry instanceof LogEntry.CreateSeries create
        ? create.series().stream().map(SeriesInfo::key)
        : Stream.empty();
  }

  private static Stream<SeriesKey> keys(String device, List<SeriesSpec> columns) {
    return columns.stream().map(column -> new SeriesKey(device, column.measurement()));
  }

  private ApplyResult refusal(String device, boolean aligned, List<SeriesSpec> columns) {
    for (SeriesSpec column : columns) {
      SeriesInfo known = schema.get(new SeriesKey(device, column.measurement()));
      if (known != null && known.spec().type() != column.type()) {
        return new ApplyResult.Refused(
            StatusCode.METADATA_ERROR,
            column.measurement() + " is " + known.spec().type() + ", not " + column.type());
      }
      if (known != null && known.aligned() != aligned) {
        return new ApplyResult.Refused(StatusCode.METADATA_ERROR, device + " is aligned otherwise");
      }
    }
    return null;
  }

  private void put(String device, boolean aligned, SeriesSpec spec, long time, Object value) {
    SeriesKey key = new SeriesKey(device, spec.measurement());
    schema.putIfAbsent(key, new SeriesInfo(device, aligned, spec));
    of(key).put(time, value);
  }

  private NavigableMap<Long, Object> of(SeriesKey key) {
    return points.computeIfAbsent(key, absent -> new TreeMap<>());
  }

  private void insert(LogEntry.InsertTablet tablet) throws MalformedTabletException {
    List<PointRun> runs = TabletDecoder.decode(tablet);
    for (int i = 0; i < runs.size(); i++) {
      PointRun run = runs.get(i);
      for (int row = 0; run != null && row < run.count(); row++) {
        Object value =
            run.values() instanceof Binary[] texts ? texts[row] : Array.get(run.values(), row);
        put(tablet.device(), tablet.aligned(), tablet.columns().get(i), run.times()[row], value);
      }
    }
  }

  /** Answers only the requests of statements, not those of pipes and comparisons. */
  @Override
  @SuppressWarnings("unchecked") // each request with an answer of its own type
  public <T> T ask(RegionRequest<T> request) {
    if (request instanceof SeriesRequest wanted) {
      return (T)
          series(wanted.patterns()).stream()
              .filter(
                  one ->
                      wanted.filter() == null || wanted.filter().accepts(one.properties().tags()))
              .toList();
    } else if (request instanceof SummaryRequest wanted) {
      summarized.add(wanted.summaries().scan());
      return (T) summaries(wanted.summaries());
    } else if (request instanceof RemovalHistoryRequest) {
      return (T) new RemovalHistory(LogPosition.START, 0, ExpiredPoints.NONE, List.of(), Map.of());
    } else if (request instanceof HorizonsRequest wanted) {
      return (T)
          wanted.series().stream()
              .map(key -> horizons.getOrDefault(key.path(), SeriesHorizon.UNLIMITED))
              .toList();
    } else if (request instanceof QuarantineRequest) {
      return (T) held;
    } else if (request instanceof SyncStateRequest state && state.source().equals(Source.LOAD)) {
      return (T) new SyncStateRequest.SyncState(loaded, null, null, null);
    }
    throw new UnsupportedOperationException("no statement asks " + request);
  }

  private synchronized List<SeriesInfo> series(List<PathPattern> patterns) {
    return schema.values().stream()
        .filter(one -> patterns.stream().anyMatch(one::matchedBy))
        .toList();
  }

  @Override
  public synchronized RowBlocks scan(ScanRequest request) {
    if (scanFails != null) {
      throw scanFails;
    }
    openScans.incrementAndGet();
    TreeSet<Long> times =
        new TreeSet<>(
            request.descending() ? Comparator.<Long>reverseOrder() : Comparator.naturalOrder());
    for (SeriesKey key : request.columns()) {
      of(key).keySet().stream().filter(request.times()::contains).forEach(times::add);
    }
    List<Long> rows = new ArrayList<>(times);
    if (request.limitRows() > 0 && rows.size() > request.limitRows()) {
      rows = rows.subList(0, (int) request.limitRows());
    }
    return new Rows(request, rows);
  }

  private synchronized TsBlock summaries(SummaryScan request) {
    return FakeSummaries.of(request.scan().columns().stream().map(this::of).toList(), request);
  }

  @Override
  public CompletableFuture<ApplyResult> flush() {
    flushes.incrementAndGet();
    return CompletableFuture.completedFuture(
        dropped
            ? new ApplyResult.Unavailable(StatusCode.DATABASE_NOT_EXIST, "it was dropped")
            : new ApplyResult.Applied(entries.size()));
  }

  @Override
  public void stage(Path file, String stagedName) throws StatusException {
    staging.stage(file, stagedName);
  }

  private final class Rows implements RowBlocks {
    private final ScanRequest request;
    private final List<Long> times;
    private int next;
    private boolean closed;

    Rows(ScanRequest request, List<Long> times) {
      this.request = request;
      this.times = times;
    }

    @Override
    public TsBlock next() {
      if (next == times.size()) {
        return null;
      }
      TsBlockBuilder builder = new TsBlockBuilder(request.types());
      for (int rows = 0; rows < BLOCK_ROWS && next < times.size(); rows++, next++) {
        long time = times.get(next);
        builder.getTimeColumnBuilder().writeLong(time);
        for (int i = 0; i < request.columns().size(); i++) {
          Object value = of(request.columns().get(i)).get(time);
          if (value == null) {
            builder.getColumnBuilder(i).appendNull();
          } else {
            builder.getColumnBuilder(i).writeObject(value);
          }
        }
        builder.declarePosition();
      }
      return builder.build();
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        openScans.decrementAndGet();
      }
    }
  }

  /** How many points there are of a series. */
  public synchronized int pointsOf(String device, String measurement) {
    return of(new SeriesKey(device, measurement)).size();
  }
}
