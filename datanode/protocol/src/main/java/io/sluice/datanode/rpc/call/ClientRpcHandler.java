package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusCode;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.iotdb.pipe.PipeTransfers;
import io.sluice.datanode.rpc.call.QueryCalls.Form;
import io.sluice.datanode.session.SessionSchema;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.common.rpc.thrift.TShowConfigurationResp;
import org.apache.iotdb.common.rpc.thrift.TShowConfigurationTemplateResp;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.ServerProperties;
import org.apache.iotdb.service.rpc.thrift.TCreateTimeseriesUsingSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TPipeSubscribeReq;
import org.apache.iotdb.service.rpc.thrift.TPipeSubscribeResp;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferResp;
import org.apache.iotdb.service.rpc.thrift.TSAggregationQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSAppendSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSBackupConfigurationResp;
import org.apache.iotdb.service.rpc.thrift.TSCancelOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSConnectionInfoResp;
import org.apache.iotdb.service.rpc.thrift.TSCreateAlignedTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateMultiTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSDeallocatePreparedReq;
import org.apache.iotdb.service.rpc.thrift.TSDeleteDataReq;
import org.apache.iotdb.service.rpc.thrift.TSDropSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteBatchStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecutePreparedReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFastLastDataQueryForOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSFastLastDataQueryForOnePrefixPathReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchMetadataResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.iotdb.service.rpc.thrift.TSGetTimeZoneResp;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsOfOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordsOfOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletsReq;
import org.apache.iotdb.service.rpc.thrift.TSLastDataQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionResp;
import org.apache.iotdb.service.rpc.thrift.TSPrepareReq;
import org.apache.iotdb.service.rpc.thrift.TSPrepareResp;
import org.apache.iotdb.service.rpc.thrift.TSPruneSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSQueryTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSQueryTemplateResp;
import org.apache.iotdb.service.rpc.thrift.TSRawDataQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSSetSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSSetTimeZoneReq;
import org.apache.iotdb.service.rpc.thrift.TSUnsetSchemaTemplateReq;
import org.apache.iotdb.service.rpc.thrift.TSyncIdentityInfo;
import org.apache.iotdb.service.rpc.thrift.TSyncTransportMetaInfo;

/**
 * The table of the client protocol's calls on one connection. Each call passes the {@link
 * CallGuard} and goes to the adapter for its subject. Older names of a call do what the newer does,
 * with the rows in another {@link Form}.
 */
final class ClientRpcHandler implements IClientRPCService.Iface {
  private final ClientSession session;
  private final CallGuard guard;
  private final SessionCalls sessions;
  private final QueryCalls queries;
  private final WriteCalls writes;
  private final SchemaCalls series;
  private final TemplateCalls templates;
  private final PipeTransfers pipeTransfers;
  private final ClassicCalls classic;

  /**
   * @param waiting for what may take long of a call whose thread has gone on
   */
  ClientRpcHandler(
      ClientConnection.Login login,
      Sessions node,
      ClientSession session,
      ClientConnection connection,
      Executor waiting) {
    SeriesDefinitions definitions = node.definitions();
    this.session = session;
    this.guard = new CallGuard(session, connection);
    this.sessions = new SessionCalls(login, session, connection, node::precision);
    this.queries = new QueryCalls(session);
    this.classic = new ClassicCalls(connection, guard);
    this.writes = new WriteCalls(session, definitions, waiting);
    this.series = new SchemaCalls(session, definitions);
    this.templates = new TemplateCalls(session, definitions);
    this.pipeTransfers = new PipeTransfers(connection.sender(), definitions, connection::drop);
  }

  // ------------------------------------------------------------ session

  @Override
  public TSOpenSessionResp openSession(TSOpenSessionReq req) {
    return guard.open("openSession", () -> sessions.open(req), SessionCalls::opened);
  }

  @Override
  public TSStatus closeSession(TSCloseSessionReq req) {
    return guard.status("closeSession", req.sessionId, sessions::close);
  }

  @Override
  public TSGetTimeZoneResp getTimeZone(long sessionId) {
    return guard.answer(
        "getTimeZone", sessionId, sessions::zone, status -> new TSGetTimeZoneResp(status, ""));
  }

  @Override
  public TSStatus setTimeZone(TSSetTimeZoneReq req) {
    return guard.status("setTimeZone", req.sessionId, () -> sessions.setZone(req.timeZone));
  }

  @Override
  public ServerProperties getProperties() {
    return sessions.properties();
  }

  @Override
  public TShowConfigurationTemplateResp showConfigurationTemplate() {
    return guard.answer(
        "showConfigurationTemplate",
        session.id(),
        ConfigurationCalls::template,
        status -> new TShowConfigurationTemplateResp(status, ""));
  }

  @Override
  public TShowConfigurationResp showConfiguration(int nodeId) {
    return guard.answer(
        "showConfiguration",
        session.id(),
        () -> ConfigurationCalls.running(session.current(), nodeId),
        status -> new TShowConfigurationResp(status, ""));
  }

  @Override
  public TSStatus testConnectionEmptyRPC() {
    return Answers.success();
  }

  // ------------------------------------------------------------ statements and queries

  @Override
  public long requestStatementId(long sessionId) {
    return session.is(sessionId) ? session.newStatementId() : -1;
  }

  @Override
  public TSExecuteStatementResp executeStatementV2(TSExecuteStatementReq req) {
    return query("executeStatementV2", req.sessionId, () -> queries.execute(req, Form.BLOCKS));
  }

  @Override
  public TSExecuteStatementResp executeStatement(TSExecuteStatementReq req) {
    return query("executeStatement", req.sessionId, () -> queries.execute(req, Form.LISTS));
  }

  @Override
  public TSExecuteStatementResp executeQueryStatementV2(TSExecuteStatementReq req) {
    return query("executeQueryStatementV2", req.sessionId, () -> queries.execute(req, Form.BLOCKS));
  }

  @Override
  public TSExecuteStatementResp executeQueryStatement(TSExecuteStatementReq req) {
    return query("executeQueryStatement", req.sessionId, () -> queries.execute(req, Form.LISTS));
  }

  @Override
  public TSExecuteStatementResp executeUpdateStatementV2(TSExecuteStatementReq req) {
    return query(
        "executeUpdateStatementV2", req.sessionId, () -> queries.execute(req, Form.BLOCKS));
  }

  @Override
  public TSExecuteStatementResp executeUpdateStatement(TSExecuteStatementReq req) {
    return query("executeUpdateStatement", req.sessionId, () -> queries.execute(req, Form.LISTS));
  }

  @Override
  public TSExecuteStatementResp executeRawDataQueryV2(TSRawDataQueryReq req) {
    return query("executeRawDataQueryV2", req.sessionId, () -> queries.raw(req, Form.BLOCKS));
  }

  @Override
  public TSExecuteStatementResp executeRawDataQuery(TSRawDataQueryReq req) {
    return query("executeRawDataQuery", req.sessionId, () -> queries.raw(req, Form.LISTS));
  }

  @Override
  public TSExecuteStatementResp executeLastDataQueryV2(TSLastDataQueryReq req) {
    return query("executeLastDataQueryV2", req.sessionId, () -> queries.last(req, Form.BLOCKS));
  }

  @Override
  public TSExecuteStatementResp executeLastDataQuery(TSLastDataQueryReq req) {
    return query("executeLastDataQuery", req.sessionId, () -> queries.last(req, Form.LISTS));
  }

  @Override
  public TSExecuteStatementResp executeAggregationQueryV2(TSAggregationQueryReq req) {
    return query(
        "executeAggregationQueryV2", req.sessionId, () -> queries.aggregate(req, Form.BLOCKS));
  }

  @Override
  public TSExecuteStatementResp executeAggregationQuery(TSAggregationQueryReq req) {
    return query("executeAggregationQuery", req.sessionId, () -> queries.aggregate(req, Form.BOTH));
  }

  @Override
  public TSExecuteStatementResp executeFastLastDataQueryForOnePrefixPath(
      TSFastLastDataQueryForOnePrefixPathReq req) {
    return query(
        "executeFastLastDataQueryForOnePrefixPath", req.sessionId, () -> queries.last(req));
  }

  @Override
  public TSExecuteStatementResp executeFastLastDataQueryForOneDeviceV2(
      TSFastLastDataQueryForOneDeviceReq req) {
    return query("executeFastLastDataQueryForOneDeviceV2", req.sessionId, () -> queries.last(req));
  }

  private TSExecuteStatementResp query(
      String call, long sessionId, CallGuard.Work<TSExecuteStatementResp> work) {
    return guard.answer(call, sessionId, work, TSExecuteStatementResp::new);
  }

  @Override
  public TSStatus executeBatchStatement(TSExecuteBatchStatementReq req) {
    return guard.write(
        "executeBatchStatement", req.sessionId, () -> queries.executeBatch(req.statements));
  }

  @Override
  public TSFetchResultsResp fetchResultsV2(TSFetchResultsReq req) {
    return fetch("fetchResultsV2", req, Form.BLOCKS);
  }

  @Override
  public TSFetchResultsResp fetchResults(TSFetchResultsReq req) {
    return fetch("fetchResults", req, Form.LISTS);
  }

  private TSFetchResultsResp fetch(String call, TSFetchResultsReq req, Form form) {
    return guard.answer(
        call,
        req.sessionId,
        () -> queries.fetch(req, form),
        status -> new TSFetchResultsResp(status, false, true));
  }

  @Override
  public TSStatus cancelOperation(TSCancelOperationReq req) {
    return guard.action("cancelOperation", req.sessionId, () -> session.closeQuery(req.queryId));
  }

  @Override
  public TSStatus closeOperation(TSCloseOperationReq req) {
    return guard.action("closeOperation", req.sessionId, () -> queries.close(req));
  }

  // ------------------------------------------------------------ points

  @Override
  public TSStatus insertTablet(TSInsertTabletReq req) {
    return guard.write("insertTablet", req.sessionId, () -> writes.tablet(req));
  }

  @Override
  public TSStatus insertTablets(TSInsertTabletsReq req) {
    return guard.write("insertTablets", req.sessionId, () -> writes.tablets(req));
  }

  @Override
  public TSStatus insertRecord(TSInsertRecordReq req) {
    return insertRecordLater(req).join();
  }

  /** The same, answered on another thread. */
  CompletableFuture<TSStatus> insertRecordLater(TSInsertRecordReq req) {
    return guard.writeLater("insertRecord", req.sessionId, () -> writes.record(req));
  }

  @Override
  public TSStatus insertStringRecord(TSInsertStringRecordReq req) {
    return guard.write("insertStringRecord", req.sessionId, () -> writes.record(req));
  }

  @Override
  public TSStatus insertRecords(TSInsertRecordsReq req) {
    return guard.write("insertRecords", req.sessionId, () -> writes.records(req));
  }

  @Override
  public TSStatus insertStringRecords(TSInsertStringRecordsReq req) {
    return guard.write("insertStringRecords", req.sessionId, () -> writes.textRecords(req));
  }

  @Override
  public TSStatus insertRecordsOfOneDevice(TSInsertRecordsOfOneDeviceReq req) {
    return guard.write("insertRecordsOfOneDevice", req.sessionId, () -> writes.records(req));
  }

  @Override
  public TSStatus insertStringRecordsOfOneDevice(TSInsertStringRecordsOfOneDeviceReq req) {
    return guard.write(
        "insertStringRecordsOfOneDevice", req.sessionId, () -> writes.textRecords(req));
  }

  @Override
  public TSStatus deleteData(TSDeleteDataReq req) {
    return guard.action(
        "deleteData",
        req.sessionId,
        () -> schema().deleteCheckedRange(req.paths, new TimeRange(req.startTime, req.endTime)));
  }

  // ------------------------------------------------------------ schema

  @Override
  public TSStatus createTimeseries(TSCreateTimeseriesReq req) {
    return guard.status("createTimeseries", req.sessionId, () -> series.create(req));
  }

  @Override
  public TSStatus createAlignedTimeseries(TSCreateAlignedTimeseriesReq req) {
    return guard.status("createAlignedTimeseries", req.sessionId, () -> series.create(req));
  }

  @Override
  public TSStatus createMultiTimeseries(TSCreateMultiTimeseriesReq req) {
    return guard.status("createMultiTimeseries", req.sessionId, () -> series.create(req));
  }

  @Override
  public TSStatus deleteTimeseries(long sessionId, List<String> paths) {
    return guard.status("deleteTimeseries", sessionId, () -> series.deleteSeries(paths));
  }

  @Override
  public TSFetchMetadataResp fetchMetadata(TSFetchMetadataReq req) {
    return guard.answer(
        "fetchMetadata", req.sessionId, () -> series.metadata(req), TSFetchMetadataResp::new);
  }

  @Override
  public TSStatus setStorageGroup(long sessionId, String name) {
    return guard.action("setStorageGroup", sessionId, () -> schema().createDatabase(name));
  }

  @Override
  public TSStatus deleteStorageGroups(long sessionId, List<String> names) {
    return guard.action("deleteStorageGroups", sessionId, () -> schema().deleteDatabases(names));
  }

  private SessionSchema schema() {
    return session.current().schema();
  }

  // ------------------------------------------------------------ templates

  @Override
  public TSStatus createSchemaTemplate(TSCreateSchemaTemplateReq req) {
    return guard.action("createSchemaTemplate", req.sessionId, () -> templates.create(req));
  }

  @Override
  public TSStatus appendSchemaTemplate(TSAppendSchemaTemplateReq req) {
    return guard.action("appendSchemaTemplate", req.sessionId, () -> templates.append(req));
  }

  @Override
  public TSStatus dropSchemaTemplate(TSDropSchemaTemplateReq req) {
    return guard.action("dropSchemaTemplate", req.sessionId, () -> templates.drop(req));
  }

  @Override
  public TSStatus setSchemaTemplate(TSSetSchemaTemplateReq req) {
    return guard.action("setSchemaTemplate", req.sessionId, () -> templates.set(req));
  }

  @Override
  public TSStatus unsetSchemaTemplate(TSUnsetSchemaTemplateReq req) {
    return guard.action("unsetSchemaTemplate", req.sessionId, () -> templates.unset(req));
  }

  @Override
  public TSStatus createTimeseriesUsingSchemaTemplate(TCreateTimeseriesUsingSchemaTemplateReq req) {
    return guard.action(
        "createTimeseriesUsingSchemaTemplate",
        req.sessionId,
        () -> schema().activateTemplates(req.devicePathList));
  }

  @Override
  public TSQueryTemplateResp querySchemaTemplate(TSQueryTemplateReq req) {
    return guard.answer(
        "querySchemaTemplate",
        req.sessionId,
        () -> templates.query(req),
        status -> new TSQueryTemplateResp(status, req.queryType));
  }

  /** As in IoTDB, a template only grows. */
  @Override
  public TSStatus pruneSchemaTemplate(TSPruneSchemaTemplateReq req) {
    return Answers.of(StatusCode.UNSUPPORTED, "measurements of a template cannot be removed");
  }

  // ------------------------------------------------------------ network tests; nothing is written

  @Override
  public TSStatus testInsertTablet(TSInsertTabletReq req) {
    return guard.status("testInsertTablet", req.sessionId, Answers::success);
  }

  @Override
  public TSStatus testInsertTablets(TSInsertTabletsReq req) {
    return guard.status("testInsertTablets", req.sessionId, Answers::success);
  }

  @Override
  public TSStatus testInsertRecord(TSInsertRecordReq req) {
    return guard.status("testInsertRecord", req.sessionId, Answers::success);
  }

  @Override
  public TSStatus testInsertStringRecord(TSInsertStringRecordReq req) {
    return guard.status("testInsertStringRecord", req.sessionId, Answers::success);
  }

  @Override
  public TSStatus testInsertRecords(TSInsertRecordsReq req) {
    return guard.status("testInsertRecords", req.sessionId, Answers::success);
  }

  @Override
  public TSStatus testInsertRecordsOfOneDevice(TSInsertRecordsOfOneDeviceReq req) {
    return guard.status("testInsertRecordsOfOneDevice", req.sessionId, Answers::success);
  }

  @Override
  public TSStatus testInsertStringRecords(TSInsertStringRecordsReq req) {
    return guard.status("testInsertStringRecords", req.sessionId, Answers::success);
  }

  // ------------------------------------------------------------ unsupported calls

  @Override
  public TSPrepareResp prepareStatement(TSPrepareReq req) {
    return new TSPrepareResp(unsupported("server-side prepared statements"));
  }

  @Override
  public TSExecuteStatementResp executePreparedStatement(TSExecutePreparedReq req) {
    return new TSExecuteStatementResp(unsupported("server-side prepared statements"));
  }

  @Override
  public TSStatus deallocatePreparedStatement(TSDeallocatePreparedReq req) {
    return unsupported("server-side prepared statements");
  }

  @Override
  public TSBackupConfigurationResp getBackupConfiguration() {
    TSBackupConfigurationResp answer = new TSBackupConfigurationResp(Answers.success());
    answer.setEnableOperationSync(false);
    return answer;
  }

  @Override
  public TSConnectionInfoResp fetchAllConnectionsInfo() {
    return new TSConnectionInfoResp(List.of());
  }

  @Override
  public TPipeSubscribeResp pipeSubscribe(TPipeSubscribeReq req) {
    return new TPipeSubscribeResp(unsupported("subscriptions"), req.version, req.type);
  }

  private static TSStatus unsupported(String what) {
    return Answers.of(StatusCode.UNSUPPORTED, what + " are not supported");
  }

  @Override
  public TSStatus handshake(TSyncIdentityInfo info) {
    return classic.handshake(info);
  }

  @Override
  public TSStatus sendFile(TSyncTransportMetaInfo metaInfo, ByteBuffer bytes) {
    return classic.sendFile(metaInfo, bytes);
  }

  @Override
  public TSStatus sendPipeData(ByteBuffer bytes) {
    return classic.sendPipeData(bytes);
  }

  @Override
  public TPipeTransferResp pipeTransfer(TPipeTransferReq req) {
    return pipeTransfers.answer(req);
  }
}
