package io.sluice.datanode.pipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.Zstd;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.FakeIotdbStore.Point;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.ServerProperties;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferResp;
import org.apache.iotdb.service.rpc.thrift.TSDeleteDataReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionResp;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TIOStreamTransport;
import org.apache.thrift.transport.layered.TFramedTransport;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.TsFileReader;
import org.apache.tsfile.read.TsFileSequenceReader;
import org.apache.tsfile.read.common.RowRecord;
import org.apache.tsfile.read.common.block.TsBlockBuilder;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;
import org.apache.tsfile.read.expression.QueryExpression;
import org.apache.tsfile.read.query.dataset.QueryDataSet;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.ReadWriteIOUtils;
import org.apache.tsfile.write.record.Tablet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A receiver with IoTDB's Thrift service, which decodes files and tablets with IoTDB's library.
 * Like IoTDB, it closes a connection that begins with Sluice's opening.
 */
final class FakeIotdb implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FakeIotdb.class);

  final FakeIotdbStore store = new FakeIotdbStore();

  /** The types that SHOW TIMESERIES reports, by path. */
  final Map<String, String> types = new ConcurrentHashMap<>();

  /** The format version of each loaded file. */
  final List<Integer> loadedVersions = new CopyOnWriteArrayList<>();

  final List<String> logins = new CopyOnWriteArrayList<>();
  final AtomicInteger compressedRequests = new AtomicInteger();
  final AtomicInteger rejectedFiles = new AtomicInteger();
  volatile String version = "2.0.7";
  volatile String logo = "IoTDB";
  volatile boolean rejectsTablets;
  volatile boolean rejectsFiles;
  volatile boolean insertsFilesAsRows;

  private final Path upload;
  private final ServerSocket listener = new ServerSocket();
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("fake-iotdb"));
  private final Map<String, ByteArrayOutputStream> pieces = new HashMap<>();

  FakeIotdb(int port, Path directory) throws IOException {
    upload = directory.resolve("upload.tsfile");
    listener.setReuseAddress(true);
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    threads.execute(this::accept);
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        connections.add(socket);
        threads.execute(() -> serve(socket));
      }
    } catch (IOException e) {
      LOG.debug("closed", e);
    }
  }

  private void serve(Socket socket) {
    Object service =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {IClientRPCService.Iface.class},
            (proxy, method, arguments) -> answer(method.getName(), arguments));
    var processor = new IClientRPCService.Processor<>((IClientRPCService.Iface) service);
    try (socket) {
      var protocol =
          new TBinaryProtocol(
              new TFramedTransport(
                  new TIOStreamTransport(socket.getInputStream(), socket.getOutputStream())));
      while (true) {
        processor.process(protocol, protocol);
      }
    } catch (IOException | TException e) {
      connections.remove(socket);
    }
  }

  private synchronized Object answer(String call, Object[] arguments) throws IOException {
    var success = new TSStatus(200);
    return switch (call) {
      case "getProperties" -> new ServerProperties(version, List.of(), "ms", 1 << 20).setLogo(logo);
      case "openSession" -> {
        var login = (TSOpenSessionReq) arguments[0];
        logins.add(login.getUsername() + "/" + login.getPassword());
        yield new TSOpenSessionResp(success, login.getClient_protocol());
      }
      case "requestStatementId" -> 1L;
      case "closeOperation" -> success;
      case "pipeTransfer" -> {
        var request = (TPipeTransferReq) arguments[0];
        yield new TPipeTransferResp(new TSStatus(transfer(request.getType(), request.body)));
      }
      case "executeQueryStatementV2" -> show(((TSExecuteStatementReq) arguments[0]).getStatement());
      case "executeUpdateStatementV2" -> {
        store.flush();
        yield new TSExecuteStatementResp(success);
      }
      case "deleteData" -> {
        var deletion = (TSDeleteDataReq) arguments[0];
        store.delete(
            deletion.getPaths(), new TimeRange(deletion.getStartTime(), deletion.getEndTime()));
        yield success;
      }
      case "deleteTimeseries" -> new TSStatus(508); // as for the series of a template
      default -> throw new UnsupportedOperationException(call);
    };
  }

  private int transfer(int type, ByteBuffer body) throws IOException {
    return switch (type) {
      case 51 -> 200;
      case 4 -> append(body);
      case 5 -> load(pieces.remove(ReadWriteIOUtils.readString(body)).toByteArray());
      case 6 -> rejectsTablets ? 1808 : insert(body);
      case 300 -> decompress(body);
      default -> 1801;
    };
  }

  private int append(ByteBuffer body) {
    ByteArrayOutputStream file =
        pieces.computeIfAbsent(
            ReadWriteIOUtils.readString(body), name -> new ByteArrayOutputStream());
    if (body.getLong() != file.size()) {
      return 1803;
    }
    file.writeBytes(ReadWriteIOUtils.readBinary(body).getValues());
    return 200;
  }

  private int decompress(ByteBuffer body) throws IOException {
    if (body.get() != 1 || body.get() != 3) {
      return 1801;
    }
    int length = body.getInt();
    byte[] packed = new byte[body.remaining()];
    body.get(packed);
    ByteBuffer request = ByteBuffer.wrap(Zstd.decompress(packed, length));
    compressedRequests.incrementAndGet();
    return request.get() == 1 ? transfer(request.getShort(), request) : 1800;
  }

  private int load(byte[] file) throws IOException {
    if (rejectsFiles) {
      rejectedFiles.incrementAndGet();
      return 1100;
    }
    Files.write(upload, file);
    Map<Point, String> points = new HashMap<>();
    try (var sequence = new TsFileSequenceReader(upload.toString());
        var reader = new TsFileReader(sequence)) {
      for (var path : sequence.getAllPaths()) {
        if (!path.getMeasurement().isEmpty()) {
          QueryDataSet rows = reader.query(QueryExpression.create(List.of(path), null));
          while (rows.hasNext()) {
            RowRecord row = rows.next();
            points.put(
                new Point(path.getFullPath(), row.getTimestamp()),
                row.getFields().get(0).getStringValue());
          }
        }
      }
    }
    if (insertsFilesAsRows) {
      points.forEach(store::insert);
    } else {
      store.load(points);
    }
    loadedVersions.add((int) file["TsFile".length()]);
    return 200;
  }

  private int insert(ByteBuffer body) {
    body.position(body.position() + 2 * Integer.BYTES);
    for (int left = body.getInt(); left > 0; left--) {
      Tablet tablet = Tablet.deserialize(body);
      body.position(body.position() + 1); // the alignment
      for (int column = 0; column < tablet.getSchemas().size(); column++) {
        String path =
            tablet.getDeviceId() + "." + tablet.getSchemas().get(column).getMeasurementName();
        for (int row = 0; row < tablet.getRowSize(); row++) {
          store.insert(
              new Point(path, tablet.getTimestamp(row)),
              String.valueOf(tablet.getValue(row, column)));
        }
      }
    }
    return 200;
  }

  private TSExecuteStatementResp show(String sql) throws IOException {
    if (sql.startsWith("SHOW TIMESERIES")) {
      return table("Timeseries", "DataType", types);
    }
    return sql.equals("SHOW DATABASES")
        ? table("Database", "TTL", Map.of("root.line", "", "root.site", ""))
        : table("Device", "IsAligned", Map.of());
  }

  private static TSExecuteStatementResp table(String key, String value, Map<String, String> rows)
      throws IOException {
    var block = new TsBlockBuilder(List.of(TSDataType.TEXT, TSDataType.TEXT));
    rows.forEach(
        (first, second) -> {
          block.getTimeColumnBuilder().writeLong(0);
          block.getColumnBuilder(0).writeBinary(new Binary(first, UTF_8));
          block.getColumnBuilder(1).writeBinary(new Binary(second, UTF_8));
          block.declarePosition();
        });
    return new TSExecuteStatementResp(new TSStatus(200))
        .setColumns(List.of(key, value))
        .setQueryResult(List.of(new TsBlockSerde().serialize(block.build())));
  }

  /** Ends all connections and loses the acknowledged rows that are in no file, as kill -9 may. */
  synchronized void crash() throws IOException {
    for (Socket socket : connections) {
      socket.close();
    }
    store.loseMemtable();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    crash();
    threads.shutdown();
  }
}
