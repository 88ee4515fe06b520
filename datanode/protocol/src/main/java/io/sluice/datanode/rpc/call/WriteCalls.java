package io.sluice.datanode.rpc.call;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.rights.Need;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.statement.UserView;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.datanode.statement.schema.SchemaStatements;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.UntypedRow;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.TimeRange;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSCreateAlignedTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateMultiTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletsReq;

/** Writes and schema changes that come as calls of their own, not as SQL. */
final class WriteCalls {
  private final StatementExecutor statements;
  private final ClientSession session;
  private final SeriesDefinitions definitions;
  private final TabletRequests tablets;
  private final RecordRequests records;
  private final Executor waiting;

  /**
   * @param waiting see {@link PointWriter#writeRow}
   */
  WriteCalls(StatementExecutor statements, ClientSession session, Executor waiting) {
    this.waiting = waiting;
    this.statements = statements;
    this.session = session;
    this.definitions = statements.definitions();
    this.tablets = new TabletRequests(statements.storage(), definitions);
    this.records = new RecordRequests(statements.storage(), definitions);
  }

  /** What works on data once the session's user was found to have the privilege for the paths. */
  private UserView with(Privilege privilege, Need.Paths paths) throws StatusException {
    return statements.allowed(session.user(), Need.on(privilege, paths));
  }

  /** What is written to one device. */
  private record Part(String device, Stream<String> measurements) {
    static Part of(String device, List<SeriesSpec> columns) {
      return new Part(device, columns.stream().map(SeriesSpec::measurement));
    }
  }

  /**
   * @param parts of what is to be written; asked only when the user may not write everywhere
   */
  private PointWriter inserting(Supplier<Stream<Part>> parts) throws StatusException {
    Need need =
        Need.on(
            Privilege.INSERT_TIMESERIES,
            () -> patterns(parts.get().map(part -> part.device() + ".*")),
            () ->
                patterns(
                    parts
                        .get()
                        .flatMap(
                            part -> part.measurements().map(one -> part.device() + "." + one))));
    return statements.allowed(session.user(), need).writer();
  }

  private static List<PathPattern> patterns(Stream<String> paths) {
    return paths.distinct().map(PathPattern::parse).toList();
  }

  private List<WriteOutcome> writeRows(List<LogEntry.Row> rows) throws StatusException {
    return inserting(() -> rows.stream().map(row -> Part.of(row.device(), row.columns())))
        .writeRows(rows);
  }

  private List<WriteOutcome> writeUntyped(List<UntypedRow> rows) throws StatusException {
    return inserting(
            () -> rows.stream().map(row -> new Part(row.device(), row.measurements().stream())))
        .writeUntyped(rows);
  }

  TSStatus tablet(TSInsertTabletReq request) throws StatusException {
    LogEntry.InsertTablet tablet = tablets.tablet(request);
    PointWriter writer = inserting(() -> Stream.of(Part.of(tablet.device(), tablet.columns())));
    return tablet.rows() == 0 ? Answers.success() : Answers.of(writer.writeTablet(tablet));
  }

  TSStatus tablets(TSInsertTabletsReq request) throws StatusException {
    List<LogEntry.InsertTablet> all = tablets.tablets(request);
    return Answers.of(
        inserting(() -> all.stream().map(tablet -> Part.of(tablet.device(), tablet.columns())))
            .writeTablets(all));
  }

  CompletableFuture<TSStatus> record(TSInsertRecordReq request) throws StatusException {
    if (request.isSetIsWriteToTable() && request.isIsWriteToTable()) {
      throw new StatusException(StatusCode.UNSUPPORTED, "tables are not supported, only trees");
    }
    LogEntry.Row row =
        records.row(
            request.prefixPath,
            request.isAligned,
            request.timestamp,
            request.measurements,
            request.values);
    return inserting(() -> Stream.of(Part.of(row.device(), row.columns())))
        .writeRow(row, waiting)
        .thenApply(Answers::of);
  }

  TSStatus texts(
      String device, boolean aligned, long timeMs, List<String> measurements, List<String> texts)
      throws StatusException {
    UntypedRow row = records.texts(device, aligned, timeMs, measurements, texts);
    return Answers.of(writeUntyped(List.of(row)).get(0));
  }

  /** Parallel lists, one entry per record; a bad record does not keep others back. */
  TSStatus records(
      List<String> devices,
      boolean aligned,
      List<Long> timesMs,
      List<List<String>> measurements,
      List<ByteBuffer> values)
      throws StatusException {
    checkParallel(devices, timesMs, measurements, values);
    return Answers.of(
        eachOf(
            timesMs.size(),
            i ->
                records.row(
                    devices.get(i), aligned, timesMs.get(i), measurements.get(i), values.get(i)),
            this::writeRows));
  }

  /** The same with values as texts. */
  TSStatus textRecords(
      List<String> devices,
      boolean aligned,
      List<Long> timesMs,
      List<List<String>> measurements,
      List<List<String>> texts)
      throws StatusException {
    checkParallel(devices, timesMs, measurements, texts);
    return Answers.of(
        WriteCalls.<UntypedRow>eachOf(
            timesMs.size(),
            i ->
                records.texts(
                    devices.get(i), aligned, timesMs.get(i), measurements.get(i), texts.get(i)),
            this::writeUntyped));
  }

  static void checkParallel(List<?> first, List<?>... others) throws StatusException {
    for (List<?> other : others) {
      if (other.size() != first.size()) {
        throw RecordRequests.illegal("the lists of the records have different lengths");
      }
    }
  }

  @FunctionalInterface
  private interface Reading<R> {
    R row(int index) throws StatusException;
  }

  @FunctionalInterface
  private interface Writing<R> {
    List<WriteOutcome> write(List<R> rows) throws StatusException;
  }

  private static <R> List<WriteOutcome> eachOf(int count, Reading<R> reading, Writing<R> write)
      throws StatusException {
    WriteOutcome[] outcomes = new WriteOutcome[count];
    List<R> rows = new ArrayList<>(count);
    List<Integer> places = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      try {
        rows.add(reading.row(i));
        places.add(i);
      } catch (StatusException e) {
        outcomes[i] = WriteOutcome.refused(e);
      }
    }
    List<WriteOutcome> written = write.write(rows);
    for (int i = 0; i < places.size(); i++) {
      outcomes[places.get(i)] = written.get(i);
    }
    return List.of(outcomes);
  }

  TSStatus create(TSCreateTimeseriesReq request) throws StatusException {
    SeriesInfo series =
        series(request.path, request.dataType, request.encoding, request.compressor);
    SeriesProperties properties =
        definitions.properties(
            request.path,
            request.measurementAlias,
            request.tags,
            request.attributes,
            request.props);
    return Answers.of(create(List.of(series.with(properties))));
  }

  TSStatus create(TSCreateAlignedTimeseriesReq request) throws StatusException {
    checkParallel(request.measurements, request.dataTypes, request.encodings, request.compressors);
    if (request.measurements.isEmpty()) {
      throw RecordRequests.illegal("there is no measurement to create");
    }
    List<SeriesInfo> series = new ArrayList<>();
    for (int i = 0; i < request.measurements.size(); i++) {
      series.add(
          definitions
              .ofNumbers(
                  request.prefixPath,
                  true,
                  request.measurements.get(i),
                  request.dataTypes.get(i),
                  request.encodings.get(i),
                  request.compressors.get(i))
              .with(
                  definitions.properties(
                      request.prefixPath,
                      at(request.measurementAlias, i),
                      at(request.tagsList, i),
                      at(request.attributesList, i),
                      null)));
    }
    return Answers.of(create(series));
  }

  private WriteOutcome create(List<SeriesInfo> series) throws StatusException {
    return with(
            Privilege.CREATE_TIMESERIES,
            () -> series.stream().map(one -> PathPattern.parse(one.key().path())).toList())
        .schema()
        .createSeries(series);
  }

  TSStatus create(TSCreateMultiTimeseriesReq request) throws StatusException {
    checkParallel(request.paths, request.dataTypes, request.encodings, request.compressors);
    List<WriteOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < request.paths.size(); i++) {
      try {
        SeriesInfo series =
            series(
                request.paths.get(i),
                request.dataTypes.get(i),
                request.encodings.get(i),
                request.compressors.get(i));
        SeriesProperties properties =
            definitions.properties(
                request.paths.get(i),
                at(request.measurementAliasList, i),
                at(request.tagsList, i),
                at(request.attributesList, i),
                at(request.propsList, i));
        outcomes.add(create(List.of(series.with(properties))));
      } catch (StatusException e) {
        outcomes.add(WriteOutcome.refused(e));
      }
    }
    return Answers.of(outcomes);
  }

  private SeriesInfo series(String path, int type, int encoding, int compression)
      throws StatusException {
    List<String> nodes = PathPattern.parse(LegalPath.of(path)).nodes();
    if (nodes.size() < 3) {
      throw new StatusException(StatusCode.ILLEGAL_PATH, path + " is not a legal path");
    }
    int last = nodes.size() - 1;
    return definitions.ofNumbers(
        String.join(".", nodes.subList(0, last)),
        false,
        nodes.get(last),
        type,
        encoding,
        compression);
  }

  /** Of a list that is there only when some series has what it holds. */
  private static <T> T at(List<T> list, int index) throws StatusException {
    if (list == null || list.isEmpty()) {
      return null;
    } else if (index >= list.size()) {
      throw RecordRequests.illegal("the lists of the series have different lengths");
    }
    return list.get(index);
  }

  /** Path by path: one that matches nothing does not keep others back. */
  TSStatus deleteSeries(List<String> paths) throws StatusException {
    List<PathPattern> patterns = patterns(paths);
    SchemaStatements schema = with(Privilege.DELETE_TIMESERIES, () -> patterns).schema();
    List<WriteOutcome> outcomes = new ArrayList<>();
    for (PathPattern pattern : patterns) {
      try {
        schema.deleteSeries(List.of(pattern));
        outcomes.add(WriteOutcome.DONE);
      } catch (StatusException e) {
        boolean missing = e.code() == StatusCode.PATH_NOT_EXIST;
        String text = missing ? "Path [%s] does not exist".formatted(pattern) : e.getMessage();
        outcomes.add(new WriteOutcome(e.code(), text, false));
      }
    }
    return outcomes.size() == 1 ? Answers.of(outcomes.get(0)) : Answers.of(outcomes);
  }

  TSStatus deleteData(List<String> paths, long fromMs, long toMs) throws StatusException {
    List<PathPattern> patterns = patterns(paths);
    with(Privilege.DELETE_TIMESERIES, () -> patterns)
        .schema()
        .deleteData(patterns, new TimeRange(fromMs, toMs));
    return Answers.success();
  }

  TSStatus createDatabase(String path) throws StatusException {
    with(Privilege.CREATE_DATABASE, () -> List.of(LegalPath.pattern(path)))
        .databases()
        .create(path);
    return Answers.success();
  }

  TSStatus deleteDatabases(List<String> paths) throws StatusException {
    List<PathPattern> patterns = patterns(paths);
    with(Privilege.DELETE_DATABASE, () -> patterns).databases().delete(patterns);
    return Answers.success();
  }

  private static List<PathPattern> patterns(List<String> paths) throws StatusException {
    LinkedHashMap<String, PathPattern> patterns = new LinkedHashMap<>();
    for (String path : paths) {
      patterns.put(path, LegalPath.pattern(path));
    }
    return List.copyOf(patterns.values());
  }
}
