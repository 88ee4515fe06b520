package io.sluice.datanode.rpc.call;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.query.Queries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.rights.Need;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.statement.running.QueryLimit;
import io.sluice.datanode.statement.running.RunningQuery;
import io.sluice.datanode.statement.schema.LegalPath;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.TimeRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSAggregationQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.tsfile.enums.TSDataType;

/** Statements and queries of one session, and the fetches that follow. */
final class QueryCalls {
  private static final int TOO_MANY_QUERIES = 717;
  private static final int FETCH_ROWS_DEFAULT = 5_000;
  private static final int FETCH_ROWS_MAX = 100_000;

  private final StatementExecutor statements;
  private final ClientSession session;
  private final MonotonicClock clock;

  QueryCalls(StatementExecutor statements, ClientSession session, MonotonicClock clock) {
    this.statements = statements;
    this.session = session;
    this.clock = clock;
  }

  /** How an answer has its rows. */
  enum Form {
    BLOCKS,
    /** See {@link ValueLists}. */
    LISTS,
    /** For a call that clients of both kinds use by one name. */
    BOTH
  }

  /**
   * What a client says of its query besides the query.
   *
   * @param timeoutMs how long calls may work on it together; 0 and below for any time
   */
  record Wishes(long statementId, int fetchRows, long timeoutMs, Form form) {}

  TSExecuteStatementResp execute(TSExecuteStatementReq request, Form form) throws StatusException {
    Wishes wishes = new Wishes(request.statementId, request.fetchSize, request.timeout, form);
    return answer(
        wishes,
        () -> request.statement,
        () -> statements.execute(request.statement, session.context()));
  }

  TSStatus executeBatch(List<String> sqls) {
    return Answers.of(statements.executeBatch(sqls, session.context()));
  }

  /**
   * Rows from {@code fromMs} to before {@code untilMs}.
   *
   * @param paths of series, wildcards allowed
   */
  TSExecuteStatementResp raw(List<String> paths, long fromMs, long untilMs, Wishes wishes)
      throws StatusException {
    return answer(
        wishes,
        () -> "rows of " + paths,
        () -> {
          List<PathPattern> patterns = patterns(paths);
          return queries(patterns).rows(patterns, before(fromMs, untilMs), session.memory());
        });
  }

  TSExecuteStatementResp last(List<String> paths, long fromMs, Wishes wishes)
      throws StatusException {
    return answer(
        wishes,
        () -> "last points of " + paths,
        () -> {
          List<PathPattern> patterns = patterns(paths);
          return queries(patterns).last(patterns, fromMs, session.memory());
        });
  }

  TSExecuteStatementResp aggregate(TSAggregationQueryReq request, Form form)
      throws StatusException {
    int fetchRows = request.isSetFetchSize() ? request.fetchSize : FETCH_ROWS_DEFAULT;
    String select = select(request);
    return answer(
        new Wishes(request.statementId, fetchRows, request.timeout, form),
        () -> select,
        () -> statements.execute(select, session.context()));
  }

  /** Each path with its aggregate, of windows of time if the request has an interval. */
  private static String select(TSAggregationQueryReq request) throws StatusException {
    List<PathPattern> paths = patterns(request.paths);
    if (request.aggregations.size() != paths.size()) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          paths.size() + " paths with " + request.aggregations.size() + " aggregations");
    }
    StringJoiner columns = new StringJoiner(", ");
    for (int i = 0; i < paths.size(); i++) {
      columns.add(request.aggregations.get(i) + "(" + belowRoot(paths.get(i)) + ")");
    }
    String select = "SELECT " + columns + " FROM root";
    if (request.isSetInterval()) {
      long stepMs = request.isSetSlidingStep() ? request.slidingStep : request.interval;
      return select
          + " GROUP BY ([%d, %d), %dms, %dms)"
              .formatted(request.startTime, request.endTime, request.interval, stepMs);
    }
    StringJoiner times = new StringJoiner(" AND ", " WHERE ", "").setEmptyValue("");
    if (request.isSetStartTime()) {
      times.add("time >= " + request.startTime);
    }
    if (request.isSetEndTime()) {
      times.add("time < " + request.endTime);
    }
    return select + times;
  }

  /** In back-quotes, since a node may look like a number or a constant. */
  private static String belowRoot(PathPattern path) {
    return path.nodes().stream()
        .skip(1)
        .map(node -> node.startsWith("`") || node.contains("*") ? node : "`" + node + "`")
        .collect(Collectors.joining("."));
  }

  private Queries queries(List<PathPattern> patterns) throws StatusException {
    return statements.allowed(session.user(), Need.reading(() -> patterns)).queries();
  }

  private static TimeRange before(long fromMs, long untilMs) {
    return untilMs == Long.MIN_VALUE
        ? new TimeRange(Long.MAX_VALUE, Long.MIN_VALUE)
        : new TimeRange(fromMs, untilMs - 1);
  }

  private static List<PathPattern> patterns(List<String> paths) throws StatusException {
    List<PathPattern> patterns = new ArrayList<>();
    for (String path : paths) {
      patterns.add(LegalPath.pattern(path));
    }
    return patterns;
  }

  /**
   * @param text what SHOW QUERIES calls it
   */
  private TSExecuteStatementResp answer(
      Wishes wishes, Supplier<String> text, QueryLimit.Work<StatementResult> work)
      throws StatusException {
    long beganMs = clock.nowMs();
    RunningQuery running = statements.running().begin(text, clock, beganMs);
    boolean open = false;
    try {
      TSExecuteStatementResp answer = answer(wishes, running, beganMs, work);
      open = answer.isMoreData();
      return answer;
    } finally {
      if (!open) {
        running.end();
      }
    }
  }

  private TSExecuteStatementResp answer(
      Wishes wishes, RunningQuery running, long beganMs, QueryLimit.Work<StatementResult> work)
      throws StatusException {
    long limitMs = wishes.timeoutMs() > 0 ? wishes.timeoutMs() : Long.MAX_VALUE;
    return statements
        .limit()
        .within(
            running,
            limitMs,
            clock,
            () -> {
              StatementResult result = work.run();
              if (result instanceof StatementResult.Rows rows) {
                return firstRows(rows, wishes, beganMs, running);
              }
              if (result instanceof StatementResult.ZoneSet set) {
                session.zone(set.zone());
              }
              String note = result instanceof StatementResult.Done done ? done.note() : "";
              return new TSExecuteStatementResp(Answers.of(StatusCode.SUCCESS, note));
            });
  }

  /** The first rows come with the answer; what is left stays open for fetches. */
  private TSExecuteStatementResp firstRows(
      StatementResult.Rows rows, Wishes wishes, long beganMs, RunningQuery running)
      throws StatusException {
    OpenQuery query =
        new OpenQuery(
            session.newQueryId(), wishes.statementId(), rows, beganMs, wishes.timeoutMs(), running);
    boolean kept = false;
    try {
      if (session.full()) {
        throw new StatusException(
            TOO_MANY_QUERIES,
            "the session has %d queries open already".formatted(ClientSession.OPEN_QUERIES_MAX));
      }
      List<ByteBuffer> blocks = query.fetch(rowsOf(wishes.fetchRows()));
      boolean more = query.more();
      TSExecuteStatementResp answer = described(rows, wishes.form());
      answer.setQueryId(query.id());
      if (wishes.form() != Form.BLOCKS) {
        answer.setQueryDataSet(ValueLists.of(rows.columns(), blocks));
      }
      if (wishes.form() != Form.LISTS) {
        answer.setQueryResult(blocks);
      }
      answer.setMoreData(more);
      if (more) {
        query.worked(clock.nowMs() - beganMs);
        session.keep(query);
        kept = true;
      } else {
        session.ended(query.id());
      }
      return answer;
    } finally {
      if (!kept) {
        query.close();
      }
    }
  }

  private static int rowsOf(int fetchRows) {
    return fetchRows <= 0 ? FETCH_ROWS_DEFAULT : Math.min(fetchRows, FETCH_ROWS_MAX);
  }

  private TSExecuteStatementResp described(StatementResult.Rows rows, Form form) {
    List<String> names = new ArrayList<>();
    List<String> types = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    Map<String, Integer> placeOfName = new HashMap<>();
    for (ResultColumn column : rows.columns()) {
      TSDataType type = column.type();
      names.add(column.name());
      types.add((session.knowsAllTypes() ? type : OpenQuery.older(type)).name());
      places.add(column.block());
      placeOfName.put(column.name(), column.block());
    }
    TSExecuteStatementResp answer = new TSExecuteStatementResp(Answers.success());
    answer.setColumns(names);
    answer.setDataTypeList(types);
    answer.setIgnoreTimeStamp(!rows.withTime());
    if (form == Form.LISTS) {
      answer.setColumnNameIndexMap(ValueLists.places(rows.columns()));
    } else {
      answer.setColumnNameIndexMap(placeOfName);
      answer.setColumnIndex2TsBlockColumnIndexList(places);
    }
    return answer;
  }

  /** A query that has ended answers so, for clients that ask until there is nothing more. */
  TSFetchResultsResp fetch(TSFetchResultsReq request, Form form) throws StatusException {
    OpenQuery query = session.query(request.queryId);
    if (query == null && session.hasEnded(request.queryId)) {
      return fetched(List.of(), List.of(), false, form);
    }
    if (query == null) {
      throw new StatusException(
          StatusCode.NO_SUCH_QUERY,
          "query %d is not open: it was closed, or left alone for too long; give the statement again"
              .formatted(request.queryId));
    }
    session.memory().needColumns(query.rows().columns().size());
    long beganMs = clock.nowMs();
    boolean done = false;
    boolean more = false;
    try {
      List<ByteBuffer> blocks =
          statements
              .limit()
              .within(
                  query.running(),
                  query.leftMs(),
                  clock,
                  () -> query.fetch(rowsOf(request.fetchSize)));
      more = statements.limit().within(query.running(), query.leftMs(), clock, query::more);
      TSFetchResultsResp answer = fetched(query.rows().columns(), blocks, more, form);
      query.worked(clock.nowMs() - beganMs);
      done = true;
      return answer;
    } finally {
      if (!done) {
        session.closeQuery(query.id());
      } else if (!more) {
        session.ended(query.id());
      }
    }
  }

  private static TSFetchResultsResp fetched(
      List<ResultColumn> columns, List<ByteBuffer> blocks, boolean more, Form form) {
    TSFetchResultsResp answer = new TSFetchResultsResp(Answers.success(), !blocks.isEmpty(), true);
    if (form == Form.LISTS) {
      answer.setQueryDataSet(ValueLists.of(columns, blocks));
    } else {
      answer.setQueryResult(blocks);
    }
    answer.setMoreData(more);
    return answer;
  }

  /** What old JDBC drivers ask of the schema. */
  TSFetchMetadataResp metadata(TSFetchMetadataReq request) throws StatusException {
    TSFetchMetadataResp answer = new TSFetchMetadataResp(Answers.success());
    List<SeriesInfo> series;
    switch (request.type == null ? "" : request.type) {
      case "COLUMN" -> {
        series = find(request.columnPath);
        if (series.isEmpty()) {
          throw new StatusException(
              StatusCode.PATH_NOT_EXIST, "Path [" + request.columnPath + "] does not exist");
        }
        answer.setDataType(series.get(0).spec().type().name());
      }
      case "ALL_COLUMNS" -> {
        series = find(request.columnPath);
        answer.setColumnsList(series.stream().map(one -> one.key().path()).toList());
      }
      default ->
          throw new StatusException(
              StatusCode.UNSUPPORTED, "metadata of type " + request.type + " is not supported");
    }
    return answer;
  }

  private List<SeriesInfo> find(String path) throws StatusException {
    PathPattern pattern = LegalPath.pattern(path);
    return statements
        .allowed(session.user(), Need.reading(() -> List.of(pattern)))
        .schema()
        .find(pattern);
  }
}
