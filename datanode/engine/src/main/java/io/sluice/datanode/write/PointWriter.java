package io.sluice.datanode.write;

import io.sluice.common.device.NodeReadings;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.internal.server.PointClaims;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.routing.RegionLeaders;
import io.sluice.datanode.template.TemplateDevices;
import io.sluice.datanode.write.collision.ClusterCollisions;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.Permit;
import io.sluice.datanode.write.collision.SentRow;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.MalformedTabletException;
import io.sluice.storage.region.memtable.WrittenPoints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes points to the logs of their regions. The rows of one call become one entry per region;
 * regions are written in parallel, and within a region the call's order is kept. Calls return once
 * every row has its outcome. If some values of a row do not fit their series, the others are
 * written and the row's outcome is an error. Thread-safe.
 */
public final class PointWriter {
  /** Maximum rows per entry; keeps entries far below the log's size limit. */
  static final int ENTRY_ROWS_MAX = 1_000;

  /** Maximum estimated bytes per entry of rows. */
  static final long ENTRY_BYTES_MAX = 1 << 20;

  private static final int COLLISIONS_HEAP_PART = 32;

  private final ClusterRegions regions;
  private final DefaultStorage storage;
  private final InferredTypes inferred;
  private final SeriesTypes types;
  private final TemplateDevices templates;
  private final WrittenTimes times;
  private final DeclaredSampling declared;
  private final ClusterCollisions collisions;
  private final TemplateDevices.ExtensionCheck extensionCheck;
  private final Consumer<LogEntry> onStored;

  public PointWriter(
      ClusterRegions regions,
      RegionLeaders leaders,
      DefaultStorage storage,
      InferredTypes inferred,
      SeriesTypes types,
      TemplateDevices templates,
      boolean timesChecked) {
    this.regions = regions;
    this.storage = storage;
    this.inferred = inferred;
    this.types = types;
    this.templates = templates;
    this.declared = new DeclaredSampling(regions, types);
    this.times =
        new WrittenTimes(
            regions,
            new AtomicBoolean(timesChecked),
            new RefusalLog(MonotonicClock.SYSTEM),
            new AtomicReference<>(() -> {}));
    this.collisions =
        new ClusterCollisions(
            new Collisions(Runtime.getRuntime().maxMemory() / COLLISIONS_HEAP_PART),
            new StoredPoints(regions, types),
            leaders,
            MonotonicClock.SYSTEM);
    this.extensionCheck = (template, measurement, created) -> {};
    this.onStored = entry -> {};
  }

  private PointWriter(
      PointWriter base,
      ClusterRegions regions,
      TemplateDevices.ExtensionCheck extensionCheck,
      Consumer<LogEntry> onStored) {
    this.regions = regions;
    this.storage = base.storage;
    this.inferred = base.inferred;
    this.types = base.types;
    this.templates = base.templates;
    this.times = base.times;
    this.declared = base.declared;
    this.collisions = base.collisions;
    this.extensionCheck = extensionCheck;
    this.onStored = onStored;
  }

  /**
   * Returns a writer that writes to {@code restricted}, and extends a template only if {@code
   * check} accepts it.
   */
  public PointWriter restrictedBy(ClusterRegions restricted, TemplateDevices.ExtensionCheck check) {
    return new PointWriter(this, restricted, check, onStored);
  }

  /** Returns a writer whose points are readings of devices. */
  public PointWriter watchedBy(NodeReadings readings) {
    return new PointWriter(this, regions, extensionCheck, new StoredRows(readings));
  }

  /** Returns a writer for points that are no readings, such as results and loaded files. */
  public PointWriter unwatched() {
    return new PointWriter(this, regions, extensionCheck, entry -> {});
  }

  /** Stores the sampling of the series of some written rows: see {@link DeclaredSampling}. */
  public <V> void declare(
      Sampling sampling,
      List<V> rows,
      Function<V, String> device,
      Function<V, Stream<String>> measurements)
      throws StatusException {
    declared.declare(sampling, rows, device, measurements);
  }

  /** Turns the check of timestamps on or off, also for the writers derived from this one. */
  public void checkTimes(boolean checked) {
    times.checked().set(checked);
  }

  /** Calls the listener once a minute while a client seems to use a coarser unit of timestamps. */
  public void onCoarserUnit(Runnable listener) {
    times.onCoarserUnit().set(listener);
  }

  /**
   * Decides which points of some rows may be written: see {@link ClusterCollisions#admit}.
   *
   * @param devices as from {@link SentRow#byDevice}
   */
  public Permit admit(List<? extends List<? extends SentRow>> devices, Collisions.Writer writer)
      throws StatusException {
    return collisions.admit(devices, writer, this::possibleRegion);
  }

  private RegionAccess possibleRegion(String device) throws StatusException {
    try {
      return regions.regionForWriting(device);
    } catch (StatusException e) {
      if (WriteOutcome.refused(e).worthRetrying()) {
        throw e;
      }
      return null;
    }
  }

  /** Returns what other DataNodes call to keep colliding points apart. */
  public PointClaims claims() {
    return collisions;
  }

  /** Returns the unit of the timestamps. */
  public TimePrecision precision() {
    return regions.precision();
  }

  /** Encodings and compression of series that a write creates. */
  public DefaultStorage storage() {
    return storage;
  }

  /** Rejects timestamps that are too large for milliseconds, as a write would. */
  public void checkTimes(TimeRange range) throws StatusException {
    if (!range.empty()) {
      times.check(range.first(), range.last());
    }
  }

  /** Extends and applies templates as a write to these series would. */
  public void prepareTemplates(List<SeriesInfo> series) throws StatusException {
    Map<String, List<SeriesSpec>> devices = new LinkedHashMap<>();
    for (SeriesInfo one : series) {
      devices.computeIfAbsent(one.device(), device -> new ArrayList<>()).add(one.spec());
    }
    Map<String, ApplyResult> refused =
        templates.prepare(
            List.copyOf(devices.keySet()),
            device -> new TemplateDevices.Written(device, devices.get(device), () -> true),
            extensionCheck);
    for (ApplyResult refusal : refused.values()) {
      WriteOutcome.of(refusal).orThrow();
    }
  }

  /** Writes tablets; returns the outcomes in the same order. */
  public List<WriteOutcome> writeTablets(List<LogEntry.InsertTablet> tablets) {
    long devices = tablets.stream().map(LogEntry.InsertTablet::device).distinct().count();
    if (devices < tablets.size()) {
      return tablets.stream().map(this::writeTablet).toList();
    }
    Map<String, ApplyResult> refused = prepare(tablets);
    List<PendingTablet> pending = tablets.stream().map(one -> propose(one, refused)).toList();
    return pending.stream().map(this::decided).toList();
  }

  public WriteOutcome writeTablet(LogEntry.InsertTablet tablet) {
    return decided(propose(tablet, prepare(List.of(tablet))));
  }

  private Map<String, ApplyResult> prepare(List<LogEntry.InsertTablet> tablets) {
    return templates.prepare(
        tablets,
        tablet ->
            new TemplateDevices.Written(tablet.device(), tablet.columns(), () -> isValid(tablet)),
        extensionCheck);
  }

  private boolean isValid(LogEntry.InsertTablet tablet) {
    try {
      WrittenPoints.of(tablet);
    } catch (MalformedTabletException e) {
      return false;
    }
    return Arrays.stream(WrittenTimes.of(tablet)).allMatch(times::accepts);
  }

  private record PendingTablet(
      LogEntry.InsertTablet tablet, long[] timesMs, CompletableFuture<WriteOutcome> outcome) {}

  private PendingTablet propose(LogEntry.InsertTablet tablet, Map<String, ApplyResult> refused) {
    long[] timesMs = WrittenTimes.of(tablet);
    if (refused.containsKey(tablet.device())) {
      WriteOutcome refusal = WriteOutcome.of(refused.get(tablet.device()));
      return new PendingTablet(tablet, timesMs, CompletableFuture.completedFuture(refusal));
    }
    try {
      times.check(timesMs);
      return new PendingTablet(tablet, timesMs, propose(tablet.device(), tablet));
    } catch (StatusException e) {
      WriteOutcome refusal = WriteOutcome.refused(e);
      return new PendingTablet(tablet, timesMs, CompletableFuture.completedFuture(refusal));
    }
  }

  private WriteOutcome decided(PendingTablet pending) {
    LogEntry.InsertTablet tablet = pending.tablet();
    WriteOutcome outcome = pending.outcome().join();
    if (outcome.code() == StatusCode.METADATA_ERROR) {
      outcome = writeFitted(tablet);
    }
    if (outcome.code() == StatusCode.SERIES_LIMIT) {
      outcome = writeExisting(tablet.device(), fit -> fit.tablet(tablet).write(), outcome).join();
    }
    return times.outcome(outcome, tablet.device(), pending.timesMs());
  }

  private WriteOutcome writeFitted(LogEntry.InsertTablet tablet) {
    try {
      SchemaFit.Fitted<LogEntry.InsertTablet> fitted = new SchemaFit(types).tablet(tablet);
      return fitted
          .leftOut()
          .outcome(
              fitted.write() == null
                  ? WriteOutcome.DONE
                  : propose(tablet.device(), fitted.write()).join());
    } catch (StatusException e) {
      return WriteOutcome.refused(e);
    }
  }

  /**
   * Writes one row without blocking a thread until it is on disk.
   *
   * @param waiting runs the blocking schema lookups for a row that its region refused
   */
  public CompletableFuture<WriteOutcome> writeRow(LogEntry.Row row, Executor waiting) {
    if (row.values().isEmpty()) {
      return CompletableFuture.completedFuture(WriteOutcome.DONE);
    }
    ApplyResult refusal = prepareRows(List.of(row)).get(row.device());
    if (refusal != null) {
      return CompletableFuture.completedFuture(WriteOutcome.of(refusal));
    }
    CompletableFuture<WriteOutcome> proposed;
    try {
      times.check(row.time());
      proposed =
          propose(regions.regionForWriting(row.device()), new LogEntry.InsertRows(List.of(row)));
    } catch (StatusException e) {
      return CompletableFuture.completedFuture(WriteOutcome.refused(e));
    }
    return proposed
        .thenCompose(
            outcome ->
                outcome.done() || outcome.again()
                    ? CompletableFuture.completedFuture(outcome)
                    : CompletableFuture.supplyAsync(() -> writeFitted(row), waiting))
        .thenApply(outcome -> times.outcome(outcome, row.device(), row.time()));
  }

  private Map<String, ApplyResult> prepareRows(List<LogEntry.Row> rows) {
    return templates.prepare(
        rows,
        row ->
            new TemplateDevices.Written(
                row.device(), row.columns(), () -> times.accepts(row.time())),
        extensionCheck);
  }

  private WriteOutcome writeFitted(LogEntry.Row row) {
    WriteOutcome[] outcome = new WriteOutcome[1];
    writeFitted(List.of(row), List.of(List.of(0)), outcome);
    return outcome[0];
  }

  /**
   * Writes rows; returns the outcomes in the same order. A refused row does not stop the others.
   */
  public List<WriteOutcome> writeRows(List<LogEntry.Row> rows) {
    WriteOutcome[] outcomes = new WriteOutcome[rows.size()];
    Map<UUID, List<Integer>> byRegion = new LinkedHashMap<>();
    Map<String, ApplyResult> refusals = prepareRows(rows);
    for (int i = 0; i < rows.size(); i++) {
      LogEntry.Row row = rows.get(i);
      if (row.values().isEmpty()) {
        outcomes[i] = WriteOutcome.DONE;
        continue;
      }
      if (refusals.containsKey(row.device())) {
        outcomes[i] = WriteOutcome.of(refusals.get(row.device()));
        continue;
      }
      try {
        times.check(row.time());
        RegionAccess region = regions.regionForWriting(row.device());
        byRegion.computeIfAbsent(region.id(), id -> new ArrayList<>()).add(i);
      } catch (StatusException e) {
        outcomes[i] = WriteOutcome.refused(e);
      }
    }
    allOf(
        byRegion.values(), (indexes, caller) -> writeUntilRefused(rows, indexes, outcomes, caller));
    List<List<Integer>> refused = new ArrayList<>();
    for (List<Integer> indexes : byRegion.values()) {
      refused.add(indexes.stream().filter(i -> outcomes[i] == null).toList());
    }
    writeFitted(rows, refused, outcomes);
    times.warnOfExpired(rows, outcomes);
    return Arrays.asList(outcomes);
  }

  /**
   * Writes to several regions in parallel and returns when all are done.
   *
   * @param write writes one region's share; it must use the executor for everything that may
   *     propose another entry
   */
  private static void allOf(
      Collection<List<Integer>> regions,
      BiFunction<List<Integer>, Executor, CompletableFuture<Void>> write) {
    WaitingCaller caller = new WaitingCaller();
    CompletableFuture<?>[] writes =
        regions.stream()
            .map(indexes -> write.apply(indexes, caller))
            .toArray(CompletableFuture<?>[]::new);
    caller.await(CompletableFuture.allOf(writes));
  }

  /**
   * Retries the refused write and all later ones of its region, in order, after fitting them to the
   * schema.
   */
  private void writeFitted(
      List<LogEntry.Row> rows, List<List<Integer>> byRegion, WriteOutcome[] outcomes) {
    SchemaFit fit = new SchemaFit(types);
    List<LogEntry.Row> fitted = new ArrayList<>(rows);
    LeftOut[] leftOut = new LeftOut[outcomes.length];
    List<List<Integer>> writable = new ArrayList<>();
    for (List<Integer> indexes : byRegion) {
      List<Integer> left = new ArrayList<>();
      for (int i : indexes) {
        try {
          SchemaFit.Fitted<LogEntry.Row> row = fit.row(rows.get(i));
          leftOut[i] = row.leftOut();
          outcomes[i] = WriteOutcome.DONE;
          if (row.write() != null) {
            fitted.set(i, row.write());
            left.add(i);
          }
        } catch (StatusException e) {
          outcomes[i] = WriteOutcome.refused(e);
        }
      }
      writable.add(left);
    }
    allOf(writable, (indexes, caller) -> writeInOrder(fitted, indexes, outcomes, caller));
    for (int i = 0; i < leftOut.length; i++) {
      if (leftOut[i] != null) {
        outcomes[i] = leftOut[i].outcome(outcomes[i]);
      }
    }
  }

  /** Returns the measurements of a row whose series cannot store their values. */
  public Set<String> unfitMeasurements(UntypedRow row) throws StatusException {
    Set<String> unfit = new HashSet<>(row.measurements());
    new RowTyping(types, storage, inferred, regions.precision(), List.of(row))
        .of(row)
        .row()
        .columns()
        .forEach(column -> unfit.remove(column.measurement()));
    return unfit;
  }

  /** Returns whether no row would create a series; false if that cannot be determined now. */
  public boolean allSeriesExist(List<LogEntry.Row> rows) {
    try {
      for (LogEntry.Row row : rows) {
        List<String> names = row.columns().stream().map(SeriesSpec::measurement).toList();
        if (!types.of(row.device(), names).specs().keySet().containsAll(names)) {
          return false;
        }
      }
      return true;
    } catch (StatusException e) {
      return false;
    }
  }

  /**
   * Writes rows from SQL or sent as texts: values get the type of their series, or an inferred one
   * if the series is new.
   */
  public List<WriteOutcome> writeUntyped(List<UntypedRow> rows) {
    WriteOutcome[] outcomes = new WriteOutcome[rows.size()];
    RowTyping typing = new RowTyping(types, storage, inferred, regions.precision(), rows);
    List<RowTyping.Typed> typed = new ArrayList<>();
    List<Integer> indexes = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      try {
        typed.add(typing.of(rows.get(i)));
        indexes.add(i);
      } catch (StatusException e) {
        outcomes[i] = WriteOutcome.refused(e);
      }
    }
    List<WriteOutcome> written = writeRows(typed.stream().map(RowTyping.Typed::row).toList());
    Set<String> refreshed = new HashSet<>();
    for (int i = 0; i < typed.size(); i++) {
      WriteOutcome outcome = typed.get(i).leftOut().outcome(written.get(i));
      UntypedRow row = rows.get(indexes.get(i));
      if (outcome.code() == StatusCode.METADATA_ERROR) {
        if (refreshed.add(row.device())) {
          typing.forget(row.device());
        }
        outcome = lookedUpAgain(typing, row, typed.get(i).row(), outcome);
      }
      outcomes[indexes.get(i)] = outcome;
    }
    return Arrays.asList(outcomes);
  }

  /**
   * Retries with fresh types, since a refusal may come from types that changed after the lookup.
   */
  private WriteOutcome lookedUpAgain(
      RowTyping typing, UntypedRow row, LogEntry.Row before, WriteOutcome refusal) {

    try {
      RowTyping.Typed now = typing.of(row);
      return now.row().columns().equals(before.columns())
          ? refusal
          : now.leftOut().outcome(writeRows(List.of(now.row())).get(0));
    } catch (StatusException e) {
      return WriteOutcome.refused(e);
    }
  }

  /**
   * Writes entries one after the other and stops at the first refused one; it and later ones have
   * no outcome.
   */
  private CompletableFuture<Void> writeUntilRefused(
      List<LogEntry.Row> rows, List<Integer> indexes, WriteOutcome[] outcomes, Executor caller) {
    CompletableFuture<Boolean> going = CompletableFuture.completedFuture(true);
    for (List<Integer> part : entries(rows, indexes)) {
      going =
          going.thenComposeAsync(
              goesOn ->
                  goesOn
                      ? propose(rows, part)
                          .thenApply(
                              outcome -> {
                                boolean decided = outcome.done() || outcome.again();
                                if (decided) {
                                  part.forEach(i -> outcomes[i] = outcome);
                                }
                                return decided;
                              })
                      : CompletableFuture.completedFuture(false),
              caller);
    }
    return going.thenApply(all -> null);
  }

  private CompletableFuture<Void> writeInOrder(
      List<LogEntry.Row> rows, List<Integer> indexes, WriteOutcome[] outcomes, Executor caller) {
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    for (List<Integer> part : entries(rows, indexes)) {
      done = done.thenComposeAsync(before -> writeEntry(rows, part, outcomes, caller), caller);
    }
    return done;
  }

  private static List<List<Integer>> entries(List<LogEntry.Row> rows, List<Integer> indexes) {
    List<List<Integer>> entries = new ArrayList<>();
    int from = 0;
    while (from < indexes.size()) {
      int to = from;
      long bytes = 0;
      while (to < indexes.size() && to - from < ENTRY_ROWS_MAX && bytes < ENTRY_BYTES_MAX) {
        bytes += RowSize.estimate(rows.get(indexes.get(to)));
        to++;
      }
      entries.add(List.copyOf(indexes.subList(from, to)));
      from = to;
    }
    return entries;
  }

  private CompletableFuture<WriteOutcome> propose(List<LogEntry.Row> rows, List<Integer> part) {
    List<LogEntry.Row> together = part.stream().map(rows::get).toList();
    return propose(together.get(0).device(), new LogEntry.InsertRows(together));
  }

  /**
   * Writes an entry. If it is refused, perhaps for a single bad row, writes its halves in order.
   */
  private CompletableFuture<Void> writeEntry(
      List<LogEntry.Row> rows, List<Integer> part, WriteOutcome[] outcomes, Executor caller) {
    return propose(rows, part)
        .thenComposeAsync(
            outcome -> {
              if (outcome.code() == StatusCode.SERIES_LIMIT && part.size() == 1) {
                return writeExisting(rows.get(part.get(0)), outcome)
                    .thenAccept(partial -> outcomes[part.get(0)] = partial);
              }
              if (outcome.done() || outcome.again() || part.size() == 1) {
                part.forEach(i -> outcomes[i] = outcome);
                return CompletableFuture.completedFuture(null);
              }
              int half = part.size() / 2;
              return writeEntry(rows, part.subList(0, half), outcomes, caller)
                  .thenComposeAsync(
                      before -> writeEntry(rows, part.subList(half, part.size()), outcomes, caller),
                      caller);
            },
            caller);
  }

  private CompletableFuture<WriteOutcome> writeExisting(LogEntry.Row row, WriteOutcome rejection) {
    return writeExisting(
        row.device(),
        fit -> {
          LogEntry.Row rest = fit.row(row).write();
          return rest == null ? null : new LogEntry.InsertRows(List.of(rest));
        },
        rejection);
  }

  /** Reduces a write to the columns that a fit keeps; null if it keeps none. */
  @FunctionalInterface
  private interface Reduction {
    LogEntry apply(SchemaFit fit) throws StatusException;
  }

  /**
   * Writes the values of existing series after the schema's limit has rejected the new ones. The
   * client still gets the rejection.
   */
  private CompletableFuture<WriteOutcome> writeExisting(
      String device, Reduction reduction, WriteOutcome rejection) {
    try {
      LogEntry rest = reduction.apply(SchemaFit.toExistingSeries(types));
      return rest == null
          ? CompletableFuture.completedFuture(rejection)
          : propose(device, rest).thenApply(outcome -> outcome.done() ? rejection : outcome);
    } catch (StatusException e) {
      return CompletableFuture.completedFuture(WriteOutcome.refused(e));
    }
  }

  private CompletableFuture<WriteOutcome> propose(String device, LogEntry entry) {
    try {
      return propose(regions.regionForWriting(device), entry);
    } catch (StatusException e) {
      return CompletableFuture.completedFuture(WriteOutcome.refused(e));
    }
  }

  private CompletableFuture<WriteOutcome> propose(RegionAccess region, LogEntry entry) {
    return region
        .propose(entry)
        .thenApply(
            result -> {
              collisions.written(entry);
              WriteOutcome outcome = WriteOutcome.of(result);
              if (outcome.done()) {
                onStored.accept(entry);
              }
              return outcome;
            });
  }
}
