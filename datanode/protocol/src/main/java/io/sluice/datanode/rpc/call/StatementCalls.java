package io.sluice.datanode.rpc.call;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.rpc.call.QueryCalls.Form;
import io.sluice.datanode.rpc.call.QueryCalls.Wishes;
import java.util.List;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSAggregationQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSCancelOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteBatchStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFastLastDataQueryForOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSFastLastDataQueryForOnePrefixPathReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.iotdb.service.rpc.thrift.TSLastDataQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSRawDataQueryReq;

/**
 * Calls that execute statements and queries and fetch their rows. Older names of a call do what the
 * newer does, with the rows in another {@link Form}.
 */
abstract class StatementCalls extends TemplateCalls {
  private final ClientSession session;
  private final QueryCalls queries;

  StatementCalls(
      ClientCalls calls, ClientSession session, ClientConnection connection, MonotonicClock clock) {
    super(
        connection,
        new CallGuard(session, calls.credentials(), connection),
        session,
        calls.statements());
    this.session = session;
    this.queries = new QueryCalls(calls.statements(), session, clock);
  }

  @Override
  public long requestStatementId(long sessionId) {
    return session.is(sessionId) ? session.newStatementId() : -1;
  }

  @Override
  public TSExecuteStatementResp executeQueryStatementV2(TSExecuteStatementReq req) {
    return guard.answer(
        "executeQueryStatementV2",
        req.sessionId,
        () -> queries.execute(req, Form.BLOCKS),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeUpdateStatementV2(TSExecuteStatementReq req) {
    return guard.answer(
        "executeUpdateStatementV2",
        req.sessionId,
        () -> queries.execute(req, Form.BLOCKS),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeStatementV2(TSExecuteStatementReq req) {
    return guard.answer(
        "executeStatementV2",
        req.sessionId,
        () -> queries.execute(req, Form.BLOCKS),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeStatement(TSExecuteStatementReq req) {
    return guard.answer(
        "executeStatement",
        req.sessionId,
        () -> queries.execute(req, Form.LISTS),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeQueryStatement(TSExecuteStatementReq req) {
    return guard.answer(
        "executeQueryStatement",
        req.sessionId,
        () -> queries.execute(req, Form.LISTS),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeUpdateStatement(TSExecuteStatementReq req) {
    return guard.answer(
        "executeUpdateStatement",
        req.sessionId,
        () -> queries.execute(req, Form.LISTS),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeRawDataQueryV2(TSRawDataQueryReq req) {
    return guard.answer(
        "executeRawDataQueryV2",
        req.sessionId,
        () ->
            queries.raw(
                req.paths,
                req.startTime,
                req.endTime,
                new Wishes(req.statementId, req.fetchSize, req.timeout, Form.BLOCKS)),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeRawDataQuery(TSRawDataQueryReq req) {
    return guard.answer(
        "executeRawDataQuery",
        req.sessionId,
        () ->
            queries.raw(
                req.paths,
                req.startTime,
                req.endTime,
                new Wishes(req.statementId, req.fetchSize, req.timeout, Form.LISTS)),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeLastDataQueryV2(TSLastDataQueryReq req) {
    return guard.answer(
        "executeLastDataQueryV2",
        req.sessionId,
        () ->
            queries.last(
                req.paths,
                req.time,
                new Wishes(req.statementId, req.fetchSize, req.timeout, Form.BLOCKS)),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeLastDataQuery(TSLastDataQueryReq req) {
    return guard.answer(
        "executeLastDataQuery",
        req.sessionId,
        () ->
            queries.last(
                req.paths,
                req.time,
                new Wishes(req.statementId, req.fetchSize, req.timeout, Form.LISTS)),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeFastLastDataQueryForOnePrefixPath(
      TSFastLastDataQueryForOnePrefixPathReq req) {
    return guard.answer(
        "executeFastLastDataQueryForOnePrefixPath",
        req.sessionId,
        () ->
            queries.last(
                below(req.prefixes),
                Long.MIN_VALUE,
                new Wishes(req.statementId, req.fetchSize, req.timeout, Form.BLOCKS)),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeFastLastDataQueryForOneDeviceV2(
      TSFastLastDataQueryForOneDeviceReq req) {
    return guard.answer(
        "executeFastLastDataQueryForOneDeviceV2",
        req.sessionId,
        () ->
            queries.last(
                of(req.deviceId, req.sensors),
                Long.MIN_VALUE,
                new Wishes(req.statementId, req.fetchSize, req.timeout, Form.BLOCKS)),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeAggregationQueryV2(TSAggregationQueryReq req) {
    return guard.answer(
        "executeAggregationQueryV2",
        req.sessionId,
        () -> queries.aggregate(req, Form.BLOCKS),
        TSExecuteStatementResp::new);
  }

  @Override
  public TSExecuteStatementResp executeAggregationQuery(TSAggregationQueryReq req) {
    return guard.answer(
        "executeAggregationQuery",
        req.sessionId,
        () -> queries.aggregate(req, Form.BOTH),
        TSExecuteStatementResp::new);
  }

  private static List<String> below(List<String> prefix) {
    return List.of(String.join(".", prefix) + ".**");
  }

  private static List<String> of(String device, List<String> measurements) {
    return measurements.stream().map(measurement -> device + "." + measurement).toList();
  }

  @Override
  public TSStatus executeBatchStatement(TSExecuteBatchStatementReq req) {
    return guard.status(
        "executeBatchStatement", req.sessionId, () -> queries.executeBatch(req.statements));
  }

  @Override
  public TSFetchResultsResp fetchResultsV2(TSFetchResultsReq req) {
    return guard.answer(
        "fetchResultsV2",
        req.sessionId,
        () -> queries.fetch(req, Form.BLOCKS),
        status -> new TSFetchResultsResp(status, false, true));
  }

  @Override
  public TSFetchResultsResp fetchResults(TSFetchResultsReq req) {
    return guard.answer(
        "fetchResults",
        req.sessionId,
        () -> queries.fetch(req, Form.LISTS),
        status -> new TSFetchResultsResp(status, false, true));
  }

  @Override
  public TSFetchMetadataResp fetchMetadata(TSFetchMetadataReq req) {
    return guard.answer(
        "fetchMetadata", req.sessionId, () -> queries.metadata(req), TSFetchMetadataResp::new);
  }

  @Override
  public TSStatus cancelOperation(TSCancelOperationReq req) {
    return guard.status(
        "cancelOperation",
        req.sessionId,
        () -> {
          session.closeQuery(req.queryId);
          return Answers.success();
        });
  }

  @Override
  public TSStatus closeOperation(TSCloseOperationReq req) {
    return guard.status(
        "closeOperation",
        req.sessionId,
        () -> {
          if (req.isSetQueryId()) {
            session.closeQuery(req.queryId);
          } else if (req.isSetStatementId()) {
            session.closeStatement(req.statementId);
          }
          return Answers.success();
        });
  }
}
