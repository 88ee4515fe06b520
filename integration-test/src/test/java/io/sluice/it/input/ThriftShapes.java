package io.sluice.it.input;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteBatchStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertTabletReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSProtocolVersion;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.thrift.transport.TTransport;
import org.apache.thrift.transport.layered.TFramedTransport;
import org.apache.tsfile.enums.TSDataType;

/** Requests of the client protocol, of SQL and of IoTDB's pipes, on one connection. */
final class ThriftShapes implements AutoCloseable {
  private static final int FRAME_BYTES = 63 << 20;
  private static final int SQL_CHARS = (16 << 20) - 100;
  private static final String DEVICE = "root.big.d";
  private static final byte[] TRUE = {0, 1};

  private final TTransport transport;
  private final IClientRPCService.Client client;
  private final long session;

  ThriftShapes(int port) throws TException {
    transport = new TFramedTransport(new TSocket("127.0.0.1", port, 90_000), 64 << 20);
    transport.open();
    client = new IClientRPCService.Client(new TBinaryProtocol(transport));
    var login = new TSOpenSessionReq(TSProtocolVersion.IOTDB_SERVICE_PROTOCOL_V3, "UTC", "root");
    session = client.openSession(login.setPassword("root")).getSessionId();
  }

  List<Shape> calls() {
    return List.of(
        new Shape("records of one device", FRAME_BYTES / 42, n -> records(n, i -> DEVICE)),
        new Shape("records of many devices", FRAME_BYTES / 50, n -> records(n, i -> DEVICE + i)),
        new Shape(
            "a record of many texts",
            FRAME_BYTES / 18,
            n ->
                refusal(
                    client.insertStringRecord(
                        new TSInsertStringRecordReq(
                            session, DEVICE, names(n), Collections.nCopies(n, "1"), 1)))),
        new Shape(
            "a record of one text",
            FRAME_BYTES,
            n ->
                refusal(
                    client.insertRecord(
                        new TSInsertRecordReq(
                            session,
                            DEVICE,
                            names(1),
                            ByteBuffer.allocate(n + 5).put(0, (byte) 5).putInt(1, n),
                            1)))),
        new Shape(
            "a tall tablet",
            FRAME_BYTES / 16,
            n -> tablet(n, 1, TSDataType.DOUBLE, ByteBuffer.allocate(8 * n))),
        new Shape(
            "a wide tablet",
            FRAME_BYTES / 18,
            n -> tablet(1, n, TSDataType.BOOLEAN, ByteBuffer.allocate(n))),
        new Shape(
            "a tablet of empty texts",
            FRAME_BYTES / 408,
            n -> tablet(n, 100, TSDataType.TEXT, ByteBuffer.allocate(400 * n))),
        new Shape(
            "a tablet of one text",
            FRAME_BYTES,
            n -> tablet(1, 1, TSDataType.TEXT, ByteBuffer.allocate(n + 4).putInt(0, n))),
        new Shape("a deep path", FRAME_BYTES / 2, n -> records(1, i -> DEVICE + ".a".repeat(n))),
        new Shape(
            "a batch of statements",
            FRAME_BYTES / 52,
            n ->
                refusal(
                    client.executeBatchStatement(
                        new TSExecuteBatchStatementReq(
                            session,
                            IntStream.range(0, n)
                                .mapToObj(i -> "insert into root.big.d(time,s) values(" + i + ",1)")
                                .toList())))));
  }

  List<Shape> statements() {
    String insert = "insert into root.big.d(time,s) values";
    String row = ",1".repeat(1_000) + ")";
    return List.of(
        new Shape(
            "INSERT of short rows",
            SQL_CHARS / 12,
            n -> sql(insert + Shape.joined(n, ",", i -> "(" + i + ",1)"))),
        new Shape(
            "INSERT of wide rows",
            SQL_CHARS / 2_010,
            n ->
                sql(
                    "insert into root.big.d(time,"
                        + String.join(",", names(1_000))
                        + ") values"
                        + Shape.joined(n, ",", i -> "(" + i + row))),
        new Shape("INSERT of a text", SQL_CHARS, n -> sql(insert + "(1,'" + "温".repeat(n) + "')")),
        new Shape("INSERT of digits", SQL_CHARS, n -> sql(insert + "(1,0." + "1".repeat(n) + ")")),
        new Shape(
            "a long condition",
            SQL_CHARS / 8,
            n ->
                sql(
                    "select s from root.alive.d where s in ("
                        + Shape.joined(n, ",", Integer::toString)
                        + ")")),
        new Shape(
            "many columns and prefixes",
            30_000,
            n ->
                sql(
                    "select "
                        + String.join(",", names(n))
                        + " from "
                        + Shape.joined(n / 3 + 1, ",", i -> "root.d" + i))),
        new Shape(
            "many wildcards", SQL_CHARS / 3, n -> sql("show timeseries root" + ".**".repeat(n))));
  }

  /** Turns the connection into that of an IoTDB sender. */
  List<Shape> pipeRequests() throws TException {
    client.pipeTransfer(
        new TPipeTransferReq((byte) 1, (short) 1, text(ByteBuffer.allocate(6), "ms").flip()));
    return List.of(
        new Shape("a tablet from IoTDB", FRAME_BYTES / 16, this::pipeTablet),
        new Shape("rows from IoTDB", FRAME_BYTES / 32, this::pipeRows));
  }

  private Optional<String> pipeTablet(int rows) throws TException {
    ByteBuffer node = text(ByteBuffer.allocate(16 * rows + 100).putShort((short) 13), DEVICE);
    text(node.putInt(1).put((byte) 0), "s").put(TSDataType.DOUBLE.serialize()).putInt(rows);
    node.put(times(rows)).put((byte) 0).position(node.position() + 8 * rows + 1);
    return pipeNode(node);
  }

  private Optional<String> pipeRows(int rows) throws TException {
    ByteBuffer node =
        text(ByteBuffer.allocate(32 * rows + 100).putShort((short) 16), DEVICE).putInt(rows);
    for (int i = 0; i < rows; i++) {
      text(node.putLong(i).putInt(1).put((byte) 0), "s").put(TRUE).putShort((short) 0);
    }
    return pipeNode(node.position(node.position() + Integer.BYTES * rows));
  }

  private Optional<String> pipeNode(ByteBuffer node) throws TException {
    text(node, "id").putInt(0);
    return refusal(
        client.pipeTransfer(new TPipeTransferReq((byte) 1, (short) 2, node.flip())).getStatus());
  }

  private static ByteBuffer text(ByteBuffer out, String ascii) {
    return out.putInt(ascii.length()).put(ascii.getBytes(StandardCharsets.US_ASCII));
  }

  private Optional<String> records(int count, IntFunction<String> device) throws TException {
    return refusal(
        client.insertRecords(
            new TSInsertRecordsReq(
                session,
                IntStream.range(0, count).mapToObj(device).toList(),
                Collections.nCopies(count, names(1)),
                Collections.nCopies(count, ByteBuffer.wrap(TRUE)),
                LongStream.range(0, count).boxed().toList())));
  }

  private Optional<String> tablet(int rows, int columns, TSDataType type, ByteBuffer values)
      throws TException {
    return refusal(
        client.insertTablet(
            new TSInsertTabletReq(
                session,
                DEVICE,
                names(columns),
                values,
                times(rows),
                Collections.nCopies(columns, (int) type.serialize()),
                rows)));
  }

  private Optional<String> sql(String statement) throws TException {
    long id = client.requestStatementId(session);
    TSStatus status =
        client.executeStatementV2(new TSExecuteStatementReq(session, statement, id)).getStatus();
    client.closeOperation(new TSCloseOperationReq(session).setStatementId(id));
    return refusal(status);
  }

  private static ByteBuffer times(int rows) {
    ByteBuffer times = ByteBuffer.allocate(rows * Long.BYTES);
    LongStream.range(0, rows).forEach(times::putLong);
    return times.flip();
  }

  /** Computes the names on demand, because there can be millions. */
  private static List<String> names(int count) {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return "s" + index;
      }

      @Override
      public int size() {
        return count;
      }
    };
  }

  private static Optional<String> refusal(TSStatus status) {
    return Optional.of(status.getCode() + " " + status.getMessage())
        .filter(text -> status.getCode() != 200);
  }

  @Override
  public void close() {
    transport.close();
  }
}
