package io.sluice.datanode.rpc.call;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.TextRow;
import io.sluice.datanode.session.TypedRow;
import io.sluice.datanode.statement.schema.SeriesDefinitions;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsOfOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordsOfOneDeviceReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletsReq;

/** Converts the calls that insert points to writes of the session. */
final class WriteCalls {
  private final ClientSession session;
  private final TabletRequests tablets;
  private final RecordRequests records;
  private final Executor waiting;

  /**
   * @param waiting see {@link SessionWriter#writeRow}
   */
  WriteCalls(ClientSession session, SeriesDefinitions definitions, Executor waiting) {
    this.waiting = waiting;
    this.session = session;
    this.tablets = new TabletRequests(definitions);
    this.records = new RecordRequests(definitions);
  }

  TSStatus tablet(TSInsertTabletReq request) throws StatusException {
    return Answers.of(writer().writeTablet(parsed(() -> tablets.tablet(request))));
  }

  TSStatus tablets(TSInsertTabletsReq request) throws StatusException {
    return Answers.of(writer().writeTablets(parsed(() -> tablets.tablets(request))));
  }

  CompletableFuture<TSStatus> record(TSInsertRecordReq request) throws StatusException {
    return writer().writeRow(parsed(() -> records.row(request)), waiting).thenApply(Answers::of);
  }

  TSStatus record(TSInsertStringRecordReq request) throws StatusException {
    TextRow row =
        new TextRow(
            request.prefixPath,
            request.isAligned,
            request.timestamp,
            request.measurements,
            request.values);
    return Answers.of(writer().writeTextRows(1, i -> row).get(0));
  }

  TSStatus records(TSInsertRecordsReq request) throws StatusException {
    return records(
        request.prefixPaths,
        request.isAligned,
        request.timestamps,
        request.measurementsList,
        request.valuesList);
  }

  TSStatus records(TSInsertRecordsOfOneDeviceReq request) throws StatusException {
    List<String> devices = Collections.nCopies(request.timestamps.size(), request.prefixPath);
    return records(
        devices,
        request.isAligned,
        request.timestamps,
        request.measurementsList,
        request.valuesList);
  }

  /** Parallel lists, one entry per record; a bad record does not keep others back. */
  private TSStatus records(
      List<String> devices,
      boolean aligned,
      List<Long> timesMs,
      List<List<String>> measurements,
      List<ByteBuffer> values)
      throws StatusException {
    int count = parsed(() -> RecordRequests.checkParallel(devices, timesMs, measurements, values));
    SessionWriter.RowParser<TypedRow> rows =
        i ->
            records.row(
                devices.get(i), aligned, timesMs.get(i), measurements.get(i), values.get(i));
    return Answers.of(writer().writeRows(count, rows));
  }

  TSStatus textRecords(TSInsertStringRecordsReq request) throws StatusException {
    return textRecords(
        request.prefixPaths,
        request.isAligned,
        request.timestamps,
        request.measurementsList,
        request.valuesList);
  }

  TSStatus textRecords(TSInsertStringRecordsOfOneDeviceReq request) throws StatusException {
    List<String> devices = Collections.nCopies(request.timestamps.size(), request.prefixPath);
    return textRecords(
        devices,
        request.isAligned,
        request.timestamps,
        request.measurementsList,
        request.valuesList);
  }

  /** The same with values as texts. */
  private TSStatus textRecords(
      List<String> devices,
      boolean aligned,
      List<Long> timesMs,
      List<List<String>> measurements,
      List<List<String>> texts)
      throws StatusException {
    int count = parsed(() -> RecordRequests.checkParallel(devices, timesMs, measurements, texts));
    SessionWriter.RowParser<TextRow> rows =
        i ->
            new TextRow(devices.get(i), aligned, timesMs.get(i), measurements.get(i), texts.get(i));
    return Answers.of(writer().writeTextRows(count, rows));
  }

  /** Parses a request, and reports it to the session if it is malformed. */
  private <T> T parsed(CallGuard.Work<T> parser) throws StatusException {
    try {
      return parser.run();
    } catch (StatusException e) {
      writer().reportMalformed(e);
      throw e;
    }
  }

  private SessionWriter writer() {
    return session.current().writer();
  }
}
