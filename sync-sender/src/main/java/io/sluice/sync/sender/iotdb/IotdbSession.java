package io.sluice.sync.sender.iotdb;

import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.time.TimeRange;
import io.sluice.sync.sender.config.SinkCredentials;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.net.CallConnection;
import io.sluice.sync.sender.net.CurrentTerms;
import io.sluice.sync.sender.port.DeletedPoints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSDeleteDataReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionResp;
import org.apache.iotdb.service.rpc.thrift.TSProtocolVersion;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;

/**
 * A connection on which a user has logged in to IoTDB. Paths have IoTDB's spelling. Not
 * thread-safe.
 */
final class IotdbSession {
  /** The user and the password of a new IoTDB, which its own pipes use by default. */
  private static final String ROOT = "root";

  private static final long CALL_MS_MAX = 60_000;

  /** The time-out of calls that write files or change the schema of a whole cluster. */
  private static final long SLOW_CALL_MS_MAX = 300_000;

  private static final int FETCH_ROWS = 2_000;
  private static final int PATHS_PER_CALL = 1_000;
  private static final int MESSAGE_CHARS_MAX = 500;
  private static final int PIPE_TYPE_ERROR = 1801;
  private static final int PIPE_HANDSHAKE_ERROR = 1802;

  private final IotdbClient client;
  private final IotdbVersion version;
  private final CurrentTerms terms;
  private final long sessionId;
  private final long statementId;

  /** Logs in with the sink's credentials, and makes the handshake of a pipe. */
  IotdbSession(IotdbClient client, IotdbVersion version, CurrentTerms terms, UUID clusterId)
      throws IOException {
    this.client = client;
    this.version = version;
    this.terms = terms;
    SinkCredentials credentials = terms.now().credentials();
    String user = credentials == null ? ROOT : credentials.user();
    String password = credentials == null ? ROOT : passwordOf(credentials);
    var login =
        new TSOpenSessionReq(TSProtocolVersion.IOTDB_SERVICE_PROTOCOL_V3, "UTC", user)
            .setPassword(password)
            .setConfiguration(Map.of("version", "V_1_0"));
    TSOpenSessionResp opened = client.call(CALL_MS_MAX, service -> service.openSession(login));
    check(opened.getStatus(), "the login of user " + user);
    this.sessionId = opened.getSessionId();
    this.statementId = client.call(CALL_MS_MAX, service -> service.requestStatementId(sessionId));
    TSStatus handshake =
        transfer(PipeRequests.handshake(clusterId, user, password, terms.precision()), CALL_MS_MAX);
    if (handshake.getCode() == PIPE_TYPE_ERROR) {
      handshake = transfer(PipeRequests.oldHandshake(terms.precision()), CALL_MS_MAX);
    }
    check(handshake, "the handshake");
  }

  private static String passwordOf(SinkCredentials credentials) throws RejectedException {
    return credentials
        .password(ROOT)
        .orElseThrow(
            () ->
                new RejectedException(
                    Trouble.Cause.REFUSED,
                    "the receiver is IoTDB, which needs the password itself, but the sink stores only a key."
                        + " Run ALTER PIPESINK with user and password again"));
  }

  IotdbVersion version() {
    return version;
  }

  CallConnection connection() {
    return client.connection();
  }

  /** Inserts rows. IoTDB acknowledges them before they are durable. */
  void insert(RowBatch batch) throws IOException {
    check(transfer(compressed(PipeRequests.tablets(batch, version)), CALL_MS_MAX), "rows");
  }

  /** Appends bytes to a file that IoTDB keeps until this connection ends. */
  void append(String fileName, long offset, byte[] bytes) throws IOException {
    check(
        transfer(compressed(PipeRequests.piece(fileName, offset, bytes)), CALL_MS_MAX),
        "a part of a file");
  }

  /** Makes IoTDB sync a complete file to disk and load it. */
  void load(String fileName, long lengthBytes) throws IOException {
    check(transfer(PipeRequests.seal(fileName, lengthBytes), SLOW_CALL_MS_MAX), "a file");
  }

  private TPipeTransferReq compressed(TPipeTransferReq request) throws IOException {
    return version.acceptsCompression()
        ? PipeRequests.compressed(request, terms.now().compression())
        : request;
  }

  private TSStatus transfer(TPipeTransferReq request, long timeoutMs) throws IOException {
    return client.call(timeoutMs, service -> service.pipeTransfer(request)).getStatus();
  }

  /** Deletes points or series. Series that IoTDB does not have are no error. */
  void delete(DeletedPoints deletion) throws IOException {
    List<String> all = deletion.paths();
    TimeRange times = deletion.times();
    for (int from = 0; from < all.size(); from += PATHS_PER_CALL) {
      List<String> paths = all.subList(from, Math.min(all.size(), from + PATHS_PER_CALL));
      // The points go first, because deleteTimeseries leaves the series of a template untouched.
      var points = new TSDeleteDataReq(sessionId, paths, times.first(), times.last());
      checkDeleted(client.call(SLOW_CALL_MS_MAX, service -> service.deleteData(points)));
      if (deletion.series()) {
        checkDeleted(
            client.call(SLOW_CALL_MS_MAX, service -> service.deleteTimeseries(sessionId, paths)));
      }
    }
  }

  private static void checkDeleted(TSStatus status) throws RejectedException {
    if (status.getCode() != StatusCode.PATH_NOT_EXIST) {
      check(status, "a deletion");
    }
  }

  /** Makes IoTDB write the memtables of all databases that overlap a path to files. */
  void flush(String path) throws IOException {
    List<String> databases = new ArrayList<>();
    query("SHOW DATABASES", List.of("Database"), row -> databases.add(row.get(0)));
    databases.removeIf(
        name -> !(name + ".").startsWith(path + ".") && !path.startsWith(name + "."));
    if (databases.isEmpty()) {
      throw new RejectedException(
          Trouble.Cause.REFUSED, "IoTDB shows this user no database to flush");
    }
    var flush =
        new TSExecuteStatementReq(sessionId, "FLUSH " + String.join(", ", databases), statementId);
    check(
        client
            .call(SLOW_CALL_MS_MAX, service -> service.executeUpdateStatementV2(flush))
            .getStatus(),
        "FLUSH");
  }

  /** Waits, and then confirms that the same server process still answers. */
  void confirmAliveAfter(long ms) throws IOException {
    try {
      connection().pause(ms);
    } catch (IOException e) {
      throw new ConnectionException(e);
    }
    var unused = client.call(CALL_MS_MAX, IClientRPCService.Iface::getProperties);
  }

  /** Runs a query, and passes the named text columns of each row to a consumer. */
  void query(String sql, List<String> columns, Consumer<List<String>> rows) throws IOException {
    var query = new TSExecuteStatementReq(sessionId, sql, statementId).setFetchSize(FETCH_ROWS);
    TSExecuteStatementResp first =
        client.call(CALL_MS_MAX, service -> service.executeQueryStatementV2(query));
    check(first.getStatus(), sql);
    List<Integer> indexes = columns.stream().map(first.getColumns()::indexOf).toList();
    read(first.getQueryResult(), indexes, rows);
    var fetch =
        new TSFetchResultsReq(sessionId, sql, FETCH_ROWS, first.getQueryId(), true)
            .setStatementId(statementId);
    for (boolean more = first.isMoreData(); more; ) {
      TSFetchResultsResp next = client.call(CALL_MS_MAX, service -> service.fetchResultsV2(fetch));
      check(next.getStatus(), sql);
      read(next.getQueryResult(), indexes, rows);
      more = next.isHasResultSet() && next.isMoreData();
    }
    var close =
        new TSCloseOperationReq(sessionId)
            .setQueryId(first.getQueryId())
            .setStatementId(statementId);
    check(client.call(CALL_MS_MAX, service -> service.closeOperation(close)), sql);
  }

  private static void read(
      List<ByteBuffer> blocks, List<Integer> columns, Consumer<List<String>> rows) {
    for (ByteBuffer bytes : Objects.requireNonNullElse(blocks, List.<ByteBuffer>of())) {
      TsBlock block = new TsBlockSerde().deserialize(bytes);
      for (int row = 0; row < block.getPositionCount(); row++) {
        List<String> texts = new ArrayList<>();
        for (int column : columns) {
          texts.add(block.getColumn(column).getBinary(row).getStringValue(StandardCharsets.UTF_8));
        }
        rows.accept(texts);
      }
    }
  }

  private static void check(TSStatus status, String what) throws RejectedException {
    int code = status.getCode();
    if (code == StatusCode.SUCCESS || code == StatusCode.REDIRECTION_RECOMMEND) {
      return;
    }
    String message =
        Objects.requireNonNullElse(status.getMessage(), "").replaceAll("\\p{Cntrl}", " ");
    // The codes from 800 to 899 are about users and privileges.
    boolean needsOperator = code / 100 == 8 || code == PIPE_HANDSHAKE_ERROR;
    throw new RejectedException(
        needsOperator ? Trouble.Cause.REFUSED : Trouble.Cause.TRANSFER,
        "IoTDB rejected "
            + what
            + " with status "
            + code
            + ": "
            + message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX)));
  }
}
