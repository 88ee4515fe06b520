package io.sluice.datanode.rpc.call;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.rpc.call.QueryCalls.Form;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.ServerProperties;
import org.apache.iotdb.service.rpc.thrift.TSCloseSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateAlignedTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateMultiTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSDeleteDataReq;
import org.apache.iotdb.service.rpc.thrift.TSGetTimeZoneResp;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsOfOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordsOfOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletsReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionResp;
import org.apache.iotdb.service.rpc.thrift.TSSetTimeZoneReq;

/**
 * The client protocol's calls on one connection: each checks the login, does its work in {@link
 * SessionCalls}, {@link QueryCalls} or {@link WriteCalls}, and answers a status whatever happens.
 * Older names of a call do what the newer does, with the rows in another {@link Form}.
 */
final class ClientRpcHandler extends StatementCalls {
  private final SessionCalls sessions;
  private final WriteCalls writes;

  /**
   * @param waiting for what may take long of a call whose thread has gone on
   */
  ClientRpcHandler(
      ClientCalls calls,
      ClientSession session,
      ClientConnection connection,
      Executor waiting,
      MonotonicClock clock) {
    super(calls, session, connection, clock);
    this.sessions = new SessionCalls(calls, session, connection);
    this.writes = new WriteCalls(calls.statements(), session, waiting);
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
  public TSStatus testConnectionEmptyRPC() {
    return Answers.success();
  }

  // ------------------------------------------------------------ schema

  @Override
  public TSStatus createTimeseries(TSCreateTimeseriesReq req) {
    return guard.status("createTimeseries", req.sessionId, () -> writes.create(req));
  }

  @Override
  public TSStatus createAlignedTimeseries(TSCreateAlignedTimeseriesReq req) {
    return guard.status("createAlignedTimeseries", req.sessionId, () -> writes.create(req));
  }

  @Override
  public TSStatus createMultiTimeseries(TSCreateMultiTimeseriesReq req) {
    return guard.status("createMultiTimeseries", req.sessionId, () -> writes.create(req));
  }

  @Override
  public TSStatus deleteTimeseries(long sessionId, List<String> paths) {
    return guard.status("deleteTimeseries", sessionId, () -> writes.deleteSeries(paths));
  }

  @Override
  public TSStatus setStorageGroup(long sessionId, String name) {
    return guard.status("setStorageGroup", sessionId, () -> writes.createDatabase(name));
  }

  @Override
  public TSStatus deleteStorageGroups(long sessionId, List<String> names) {
    return guard.status("deleteStorageGroups", sessionId, () -> writes.deleteDatabases(names));
  }

  @Override
  public TSStatus deleteData(TSDeleteDataReq req) {
    return guard.status(
        "deleteData",
        req.sessionId,
        () -> writes.deleteData(req.paths, req.startTime, req.endTime));
  }

  // ------------------------------------------------------------ points

  @Override
  public TSStatus insertTablet(TSInsertTabletReq req) {
    return guard.status("insertTablet", req.sessionId, () -> writes.tablet(req));
  }

  @Override
  public TSStatus insertTablets(TSInsertTabletsReq req) {
    return guard.status("insertTablets", req.sessionId, () -> writes.tablets(req));
  }

  @Override
  public TSStatus insertRecord(TSInsertRecordReq req) {
    return insertRecordLater(req).join();
  }

  /** The same, answered on another thread. */
  CompletableFuture<TSStatus> insertRecordLater(TSInsertRecordReq req) {
    return guard.later("insertRecord", req.sessionId, () -> writes.record(req));
  }

  @Override
  public TSStatus insertStringRecord(TSInsertStringRecordReq req) {
    return guard.status(
        "insertStringRecord",
        req.sessionId,
        () ->
            writes.texts(
                req.prefixPath, req.isAligned, req.timestamp, req.measurements, req.values));
  }

  @Override
  public TSStatus insertRecords(TSInsertRecordsReq req) {
    return guard.status(
        "insertRecords",
        req.sessionId,
        () ->
            writes.records(
                req.prefixPaths,
                req.isAligned,
                req.timestamps,
                req.measurementsList,
                req.valuesList));
  }

  @Override
  public TSStatus insertStringRecords(TSInsertStringRecordsReq req) {
    return guard.status(
        "insertStringRecords",
        req.sessionId,
        () ->
            writes.textRecords(
                req.prefixPaths,
                req.isAligned,
                req.timestamps,
                req.measurementsList,
                req.valuesList));
  }

  @Override
  public TSStatus insertRecordsOfOneDevice(TSInsertRecordsOfOneDeviceReq req) {
    return guard.status(
        "insertRecordsOfOneDevice",
        req.sessionId,
        () ->
            writes.records(
                repeated(req.prefixPath, req.timestamps),
                req.isAligned,
                req.timestamps,
                req.measurementsList,
                req.valuesList));
  }

  @Override
  public TSStatus insertStringRecordsOfOneDevice(TSInsertStringRecordsOfOneDeviceReq req) {
    return guard.status(
        "insertStringRecordsOfOneDevice",
        req.sessionId,
        () ->
            writes.textRecords(
                repeated(req.prefixPath, req.timestamps),
                req.isAligned,
                req.timestamps,
                req.measurementsList,
                req.valuesList));
  }

  private static List<String> repeated(String device, List<Long> times) {
    return Collections.nCopies(times.size(), device);
  }

  // ------------------------------------------------------------ how fast a network is: nothing is
  // written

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
}
