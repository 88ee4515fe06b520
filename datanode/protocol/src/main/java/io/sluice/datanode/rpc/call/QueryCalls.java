package io.sluice.datanode.rpc.call;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.session.Cursor;
import io.sluice.datanode.session.Result;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSAggregationQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFastLastDataQueryForOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSFastLastDataQueryForOnePrefixPathReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.iotdb.service.rpc.thrift.TSLastDataQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSRawDataQueryReq;
import org.apache.tsfile.enums.TSDataType;

/** Statements and queries of one session, and the fetches that follow. */
final class QueryCalls {
  private final ClientSession session;

  QueryCalls(ClientSession session) {
    this.session = session;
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
    return answer(session.current().execute(request.statement, wishes.timeoutMs()), wishes);
  }

  TSStatus executeBatch(List<String> sqls) throws StatusException {
    return Answers.of(session.current().executeBatch(sqls));
  }

  /** Selects the rows from the start time to before the end time. */
  TSExecuteStatementResp raw(TSRawDataQueryReq request, Form form) throws StatusException {
    Wishes wishes = new Wishes(request.statementId, request.fetchSize, request.timeout, form);
    TimeRange times = before(request.startTime, request.endTime);
    return answer(session.current().selectRows(request.paths, times, wishes.timeoutMs()), wishes);
  }

  TSExecuteStatementResp last(TSLastDataQueryReq request, Form form) throws StatusException {
    Wishes wishes = new Wishes(request.statementId, request.fetchSize, request.timeout, form);
    return last(request.paths, request.time, wishes);
  }

  TSExecuteStatementResp last(TSFastLastDataQueryForOnePrefixPathReq request)
      throws StatusException {
    return last(
        List.of(String.join(".", request.prefixes) + ".**"),
        Long.MIN_VALUE,
        new Wishes(request.statementId, request.fetchSize, request.timeout, Form.BLOCKS));
  }

  TSExecuteStatementResp last(TSFastLastDataQueryForOneDeviceReq request) throws StatusException {
    return last(
        request.sensors.stream().map(sensor -> request.deviceId + "." + sensor).toList(),
        Long.MIN_VALUE,
        new Wishes(request.statementId, request.fetchSize, request.timeout, Form.BLOCKS));
  }

  private TSExecuteStatementResp last(List<String> paths, long fromMs, Wishes wishes)
      throws StatusException {
    return answer(session.current().selectLast(paths, fromMs, wishes.timeoutMs()), wishes);
  }

  TSExecuteStatementResp aggregate(TSAggregationQueryReq request, Form form)
      throws StatusException {
    Wishes wishes = new Wishes(request.statementId, request.fetchSize, request.timeout, form);
    return answer(
        session
            .current()
            .execute(select(request, session.current().precision()), wishes.timeoutMs()),
        wishes);
  }

  /**
   * Each path with its aggregate, of windows of time if the request has an interval. As in IoTDB,
   * the interval is in the unit of timestamps.
   */
  private static String select(TSAggregationQueryReq request, TimePrecision precision)
      throws StatusException {
    List<PathPattern> paths = LegalPath.patterns(request.paths);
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
      long step = request.isSetSlidingStep() ? request.slidingStep : request.interval;
      return select
          + " GROUP BY ([%d, %d), %d%s, %d%s)"
              .formatted(
                  request.startTime,
                  request.endTime,
                  request.interval,
                  precision.word(),
                  step,
                  precision.word());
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

  private static TimeRange before(long fromMs, long untilMs) {
    return untilMs == Long.MIN_VALUE
        ? new TimeRange(Long.MAX_VALUE, Long.MIN_VALUE)
        : new TimeRange(fromMs, untilMs - 1);
  }

  /** The first rows come with the answer; what is left stays open for fetches. */
  private TSExecuteStatementResp answer(Result result, Wishes wishes) throws StatusException {
    if (result instanceof Result.Done done) {
      return new TSExecuteStatementResp(Answers.of(StatusCode.SUCCESS, done.note()));
    }
    Cursor cursor = (Cursor) result;
    long queryId = session.register(wishes.statementId(), cursor);
    boolean answered = false;
    try {
      TSExecuteStatementResp answer = described(cursor, wishes.form()).setQueryId(queryId);
      ReplyBlocks reply = session.beginReply(cursor, wishes.fetchRows());
      answer.setMoreData(session.read(queryId, reply));
      if (wishes.form() != Form.BLOCKS) {
        answer.setQueryDataSet(reply.lists(cursor.columns()));
      }
      if (wishes.form() != Form.LISTS) {
        answer.setQueryResult(reply.blocks());
      }
      answered = true;
      return answer;
    } finally {
      if (!answered) {
        session.abort(queryId);
      }
    }
  }

  private TSExecuteStatementResp described(Cursor rows, Form form) {
    List<String> names = new ArrayList<>();
    List<String> types = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    Map<String, Integer> placeOfName = new HashMap<>();
    for (ResultColumn column : rows.columns()) {
      TSDataType type = column.type();
      names.add(column.name());
      types.add((session.knowsAllTypes() ? type : ReplyBlocks.older(type)).name());
      places.add(column.block());
      placeOfName.put(column.name(), column.block());
    }
    TSExecuteStatementResp answer =
        new TSExecuteStatementResp(Answers.of(StatusCode.SUCCESS, rows.note()));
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
    if (session.hasEnded(request.queryId)) {
      return fetched(List.of(), new ReplyBlocks(0, Reservation.open()), false, form);
    }
    Cursor cursor = session.cursor(request.queryId);
    boolean answered = false;
    try {
      ReplyBlocks reply = session.beginReply(cursor, request.fetchSize);
      boolean more = session.read(request.queryId, reply);
      TSFetchResultsResp answer = fetched(cursor.columns(), reply, more, form);
      answered = true;
      return answer;
    } finally {
      if (!answered) {
        session.abort(request.queryId);
      }
    }
  }

  void close(TSCloseOperationReq request) {
    if (request.isSetQueryId()) {
      session.closeQuery(request.queryId);
    } else if (request.isSetStatementId()) {
      session.closeStatement(request.statementId);
    }
  }

  private static TSFetchResultsResp fetched(
      List<ResultColumn> columns, ReplyBlocks reply, boolean more, Form form)
      throws StatusException {
    TSFetchResultsResp answer =
        new TSFetchResultsResp(Answers.success(), !reply.blocks().isEmpty(), true);
    if (form == Form.LISTS) {
      answer.setQueryDataSet(reply.lists(columns));
    } else {
      answer.setQueryResult(reply.blocks());
    }
    answer.setMoreData(more);
    return answer;
  }
}
