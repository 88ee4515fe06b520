package io.sluice.datanode.session;

import io.sluice.common.memory.HeapBudget;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.rights.Need;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.UntypedRow;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.Permit;
import io.sluice.datanode.write.collision.SentRow;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes points for one {@link Session}. A write is successful only when its points are durable. An
 * exception means that nothing of the request was written; otherwise each row or tablet has its own
 * outcome. Every rejection is counted and logged, so a protocol need not do that.
 */
public final class SessionWriter {
  private final Session.Authorizer authorizer;
  private final WriteValidator validator;
  private final HeapBudget heap;
  private final RejectedWrites.Recorder rejections;
  private final ConvertedRows converted;
  private final boolean countsForbiddenCalls;

  /** Null if the source says nothing about its series. */
  private final Sampling sampling;

  /** Parses the rows of a request one at a time, so that a malformed row rejects only itself. */
  @FunctionalInterface
  public interface RowParser<R> {
    /** Returns the row at {@code index}. Called once for each index, in ascending order. */
    R parse(int index) throws StatusException;
  }

  @FunctionalInterface
  private interface Validation<R, V> {
    V apply(R row) throws StatusException;
  }

  /** The series of one device that a write names. */
  private record Target(String device, Stream<String> measurements) {
    static Target of(LogEntry.Row row) {
      return new Target(row.device(), row.columns().stream().map(SeriesSpec::measurement));
    }

    static Target of(UntypedRow row) {
      return new Target(row.device(), row.measurements().stream());
    }

    static Target of(LogEntry.InsertTablet tablet) {
      return new Target(tablet.device(), tablet.columns().stream().map(SeriesSpec::measurement));
    }
  }

  SessionWriter(
      Session.Authorizer authorizer,
      WriteValidator validator,
      HeapBudget heap,
      RejectedWrites.Recorder rejections) {
    this(authorizer, validator, heap, rejections, new ConvertedRows(), true, null);
  }

  private SessionWriter(
      Session.Authorizer authorizer,
      WriteValidator validator,
      HeapBudget heap,
      RejectedWrites.Recorder rejections,
      ConvertedRows converted,
      boolean countsForbiddenCalls,
      Sampling sampling) {
    this.sampling = sampling;
    this.converted = converted;
    this.countsForbiddenCalls = countsForbiddenCalls;
    this.authorizer = authorizer;
    this.validator = validator;
    this.heap = heap;
    this.rejections = rejections;
  }

  /**
   * Returns a writer for a caller that repeats a call in parts if it fails for lack of a privilege.
   * Such a failure is not counted, because the parts are.
   */
  public SessionWriter forDivisibleCalls() {
    return new SessionWriter(authorizer, validator, heap, rejections, converted, false, sampling);
  }

  /**
   * Returns a writer that also stores the sampling of the series that it writes, before it reports
   * their outcomes. This applies to the calls that take a {@link RowParser}.
   */
  public SessionWriter declaring(Sampling declared) {
    return new SessionWriter(
        authorizer, validator, heap, rejections, converted, countsForbiddenCalls, declared);
  }

  /**
   * Writes one row without waiting for the disk. The future completes on another thread, which must
   * not be blocked.
   *
   * @param blocking runs the schema lookups for a row that does not match its series
   */
  public CompletableFuture<WriteOutcome> writeRow(TypedRow row, Executor blocking)
      throws StatusException {
    String device = row.device();
    try (HeapBudget.Lease lease = heap.lease()) {
      // The region reserves the memory of the entry while it is in flight.
      lease.add(RequestCosts.ofValues(row.values()));
      LogEntry.Row valid = validator.validate(row);
      return authorize(List.of(valid), Target::of)
          .writeRow(valid, blocking)
          .thenApply(outcome -> recorded(device, outcome));
    } catch (StatusException e) {
      throw recorded(device, 1, e);
    }
  }

  /** Writes {@code count} rows and returns their outcomes in order. */
  public List<WriteOutcome> writeRows(int count, RowParser<TypedRow> parser)
      throws StatusException {
    return this.<TypedRow, LogEntry.Row>writeEach(
        count,
        parser,
        TypedRow::device,
        TypedRow::values,
        validator::validate,
        Target::of,
        PointWriter::writeRows);
  }

  /**
   * Like {@link #writeRows}, for protocols that cannot express every type. A value whose series has
   * another type is converted as an INSERT would convert it.
   */
  public List<WriteOutcome> writeRowsConverting(int count, RowParser<TypedRow> parser)
      throws StatusException {
    return this.<TypedRow, LogEntry.Row>writeEach(
        count,
        parser,
        TypedRow::device,
        TypedRow::values,
        validator::validate,
        Target::of,
        converted::write);
  }

  /** Returns the measurements of a row that {@link #writeRowsConverting} rejects for their type. */
  public Set<String> unfitMeasurements(TypedRow row) throws StatusException {
    LogEntry.Row valid = validator.validate(row);
    return authorize(List.of(valid), Target::of).unfitMeasurements(ConvertedRows.untyped(valid));
  }

  /** Writes {@code count} rows of texts and returns their outcomes in order. */
  public List<WriteOutcome> writeTextRows(int count, RowParser<TextRow> parser)
      throws StatusException {
    return this.<TextRow, UntypedRow>writeEach(
        count,
        parser,
        TextRow::device,
        TextRow::values,
        validator::validate,
        Target::of,
        PointWriter::writeUntyped);
  }

  private <R, V> List<WriteOutcome> writeEach(
      int count,
      RowParser<R> parser,
      Function<R, String> device,
      Function<R, List<?>> values,
      Validation<R, V> validation,
      Function<V, Target> target,
      BiFunction<PointWriter, List<V>, List<WriteOutcome>> write)
      throws StatusException {
    String firstDevice = null;
    try (HeapBudget.Lease lease = heap.lease(RequestCosts.ofRows(count))) {
      String[] devices = new String[count];
      WriteOutcome[] outcomes = new WriteOutcome[count];
      List<V> valid = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        R row;
        try {
          row = parser.parse(i);
        } catch (StatusException e) {
          outcomes[i] = WriteOutcome.refused(e);
          continue;
        }
        devices[i] = device.apply(row);
        firstDevice = devices[0];
        // Consecutive rows of a device share its path.
        boolean samePath = devices[i] == null || (i > 0 && devices[i].equals(devices[i - 1]));
        lease.add(RequestCosts.ofValues(values.apply(row)) + (samePath ? 0 : devices[i].length()));
        try {
          valid.add(validation.apply(row));
        } catch (StatusException e) {
          outcomes[i] = WriteOutcome.refused(e);
        }
      }
      PointWriter writer = authorize(valid, target);
      List<WriteOutcome> results = write.apply(writer, valid);
      if (sampling != null) {
        List<V> settled =
            IntStream.range(0, valid.size())
                .filter(i -> !results.get(i).worthRetrying())
                .mapToObj(valid::get)
                .toList();
        writer.declare(
            sampling,
            settled,
            target.andThen(Target::device),
            target.andThen(Target::measurements));
      }
      Iterator<WriteOutcome> written = results.iterator();
      for (int i = 0; i < count; i++) {
        outcomes[i] = recorded(devices[i], outcomes[i] == null ? written.next() : outcomes[i]);
      }
      return List.of(outcomes);
    } catch (StatusException e) {
      throw recorded(firstDevice, count, e);
    }
  }

  /** Writes one tablet. A tablet without rows has no effect. */
  public WriteOutcome writeTablet(Tablet tablet) throws StatusException {
    try (HeapBudget.Lease lease = heap.lease()) {
      lease.add(RequestCosts.of(tablet));
      LogEntry.InsertTablet valid = validator.validate(tablet);
      PointWriter writer = authorize(List.of(valid), Target::of);
      return valid.rows() == 0
          ? WriteOutcome.DONE
          : recorded(tablet.device(), writer.writeTablet(valid));
    } catch (StatusException e) {
      throw recorded(tablet.device(), 1, e);
    }
  }

  /** Writes tablets and returns their outcomes in order. One invalid name rejects all of them. */
  public List<WriteOutcome> writeTablets(List<Tablet> tablets) throws StatusException {
    return writeTablets(tablets, outcome -> true);
  }

  /**
   * Writes tablets as a faster form of rows. If a tablet fails and {@link
   * WriteOutcome#worthRetrying} is false, the rejection is not counted: the caller must write its
   * rows next, which then have an outcome each.
   */
  public List<WriteOutcome> tryTablets(List<Tablet> tablets) throws StatusException {
    return writeTablets(tablets, WriteOutcome::worthRetrying);
  }

  private List<WriteOutcome> writeTablets(List<Tablet> tablets, Predicate<WriteOutcome> counted)
      throws StatusException {
    List<LogEntry.InsertTablet> valid = new ArrayList<>(tablets.size());
    String device = null;
    try (HeapBudget.Lease lease = heap.lease()) {
      for (Tablet tablet : tablets) {
        device = tablet.device();
        lease.add(RequestCosts.of(tablet));
        valid.add(validator.validate(tablet));
      }
      List<WriteOutcome> outcomes = authorize(valid, Target::of).writeTablets(valid);
      for (int i = 0; i < outcomes.size(); i++) {
        if (counted.test(outcomes.get(i))) {
          record(tablets.get(i).device(), outcomes.get(i));
        }
      }
      return outcomes;
    } catch (StatusException e) {
      throw recorded(device, tablets.size(), e);
    }
  }

  /**
   * Decides which points of some rows may be written: see {@link PointWriter#admit}. The caller
   * passes each row that {@linkplain SentRow#collides collides} to {@link #reportCollision}.
   *
   * @param devices as from {@link SentRow#byDevice}
   */
  public Permit admit(List<? extends List<? extends SentRow>> devices) throws StatusException {
    try {
      return authorizeSeries(List.of()).admit(devices, new Permissions());
    } catch (StatusException e) {
      throw recorded(null, 1, e);
    }
  }

  /** Counts and logs a row that collides, and returns its outcome. */
  public WriteOutcome reportCollision(SentRow row, TimePrecision precision) {
    return recorded(row.device(), WriteOutcome.collision(row, precision));
  }

  /** Keeps a user from claiming the timestamps of series that are not the user's to write. */
  private final class Permissions implements Collisions.Writer {
    @Override
    public String user() {
      return rejections.user();
    }

    @Override
    public List<? extends SentRow> permitted(List<? extends SentRow> rows) throws StatusException {
      if (mayWrite(rows)) {
        return rows;
      }
      List<SentRow> permitted = new ArrayList<>();
      for (SentRow row : rows) {
        if (mayWrite(List.of(row))) {
          permitted.add(row);
        }
      }
      return permitted;
    }

    private boolean mayWrite(List<? extends SentRow> rows) throws StatusException {
      try {
        String device = LegalPath.of(rows.get(0).device());
        authorize(rows, row -> new Target(device, row.names().stream()));
        return true;
      } catch (StatusException e) {
        if (e.code() == StatusCode.NO_PERMISSION || e.code() == StatusCode.ILLEGAL_PATH) {
          return false;
        }
        throw e;
      }
    }
  }

  /** Counts and logs a write request that the protocol could not parse at all. */
  public void reportMalformed(StatusException cause) {
    record(null, WriteOutcome.refused(cause));
  }

  /** Counts and logs a message that could not be parsed, with what identifies its device. */
  public void reportMalformed(String origin, StatusException cause) {
    record(origin, WriteOutcome.refused(cause));
  }

  /** Counts and logs one row that the protocol could not parse. */
  public void reportMalformed(WriteOutcome rejection) {
    record(null, rejection);
  }

  /** Tells the operator that a device has sent an implausible timestamp. */
  public void reportImplausibleTime(String cause) {
    rejections.implausibleTime(cause);
  }

  PointWriter authorizeSeries(Collection<SeriesKey> series) throws StatusException {
    return authorize(
        List.copyOf(series), key -> new Target(key.device(), Stream.of(key.measurement())));
  }

  /** Checks the privileges. Paths are built only if the user may not write everywhere. */
  private <V> PointWriter authorize(List<V> writes, Function<V, Target> target)
      throws StatusException {
    Need need =
        Need.writing(
            () ->
                patterns(
                    writes.stream()
                        .map(target)
                        .map(one -> new Target(one.device(), Stream.of("*")))),
            () -> patterns(writes.stream().map(target)));
    return authorizer.authorize(need).writer();
  }

  /** Parses each device once, so that the paths of its series share its nodes. */
  private static List<PathPattern> patterns(Stream<Target> targets) {
    Map<String, Set<String>> devices = new LinkedHashMap<>();
    targets.forEach(
        one ->
            one.measurements()
                .forEach(
                    devices.computeIfAbsent(one.device(), first -> new LinkedHashSet<>())::add));
    List<PathPattern> paths = new ArrayList<>();
    devices.forEach(
        (device, names) ->
            names.stream().map(PathPattern.parse(device)::child).forEach(paths::add));
    return paths;
  }

  private void record(String device, WriteOutcome outcome) {
    if (!outcome.done()) {
      rejections.record(device, 1, outcome);
    }
  }

  private WriteOutcome recorded(String device, WriteOutcome outcome) {
    record(device, outcome);
    return outcome;
  }

  private StatusException recorded(String device, int writes, StatusException cause) {
    if (countsForbiddenCalls || cause.code() != StatusCode.NO_PERMISSION) {
      rejections.record(device, writes, WriteOutcome.refused(cause));
    }
    return cause;
  }
}
