package io.sluice.it.pipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.Patience;
import io.sluice.datanode.rpc.RawClient;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.TSyncIdentityInfo;
import org.apache.iotdb.service.rpc.thrift.TSyncTransportMetaInfo;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.transport.TMemoryInputTransport;
import org.apache.thrift.transport.TTransportException;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.write.TsFileWriter;
import org.apache.tsfile.write.record.TSRecord;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cloud and the sync tool of IoTDB 1.1.
 *
 * <p>{@code classic.calls.gz} has what a real server sent: for each call, the connection (int16)
 * and the Thrift frame. The data is made up: six types, aligned and not, overwritten and deleted.
 * {@code classic.points.gz} has the points that the server itself returned in the end.
 */
@Tag("pipes")
class ClassicSendersIT {
  private static final String FILE = "1-1-0-0.tsfile";
  private static final long LEGACY_SERIAL = -1;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static LocalNode cloud;

  @BeforeAll
  static void start() throws Exception {
    cloud = CLUSTERS.named("cloud").addStandalone();
    cloud.start();
  }

  @Test
  void whatARealServerSentIsAppliedOnceAlsoAfterAKill() throws Exception {
    replay();
    cloud.kill9();
    cloud.start();
    assertThat(points("root.plant.**"))
        .containsExactlyInAnyOrderElementsOf(
            new String(recorded("points"), UTF_8).lines().toList());
    assertThat(column("SHOW DATABASES root.plant.**", "Database")).contains("root.plant.north");

    run("DELETE FROM root.plant.**");
    replay();
    assertThat(points("root.plant.**")).isEmpty();
    Patience.await()
        .untilAsserted(() -> assertThat(column("SHOW PIPES", "Name")).contains("to_cloud"));
  }

  @Test
  void aRepeatedFileOrDeletionDoesNotUndoWhatCameAfterIt() throws Exception {
    byte[] first = tsFile("root.once.d", 1);
    ByteBuffer deletion = deletion(2, "root.once", 0, 5, "root.once.d.s");
    try (RawClient edge = admitted("once", 1, "root.once")) {
      send(edge, first, 1);
      ok(edge.calls.sendPipeData(deletion));
      send(edge, first, 1);
      assertThat(points("root.once.d")).isEmpty();
      // After a power cut, a sender can use a name and a serial number again.
      send(edge, tsFile("root.once.d", 2), 1);
      ok(edge.calls.sendPipeData(deletion));
      assertThat(points("root.once.d")).containsExactly("root.once.d.s 1 INT64 2");
    }
    try (RawClient recreated = admitted("once", 2, "root.once")) {
      send(recreated, first, 1);
      assertThat(points("root.once.d")).containsExactly("root.once.d.s 1 INT64 1");
    }
  }

  @Test
  void aDeletionStaysInItsDatabase() throws Exception {
    for (String device : List.of("root.own.d", "root.own.e", "root.other.d")) {
      run("INSERT INTO " + device + "(time, s) VALUES (1, 1)");
    }
    try (RawClient edge = admitted("deleting", 1, "root.own")) {
      ok(edge.calls.sendPipeData(deletion(1, "root.own", 1, 1, "root.*.d.s")));
      assertThat(points("root.own.*")).containsExactly("root.own.e.s 1 DOUBLE 1.0");
      for (String path : List.of("root.own.d", "root.own.missing.s", "root.**")) {
        ok(edge.calls.sendPipeData(deletion(2, "root.own", Long.MIN_VALUE, Long.MAX_VALUE, path)));
      }
    }
    assertThat(column("SHOW TIMESERIES root.own.**", "Timeseries")).isEmpty();
    assertThat(points("root.other.d")).hasSize(1);
  }

  @Test
  void aFileOfTheLegacySinkIsAppliedOnceUntilItsDatabaseIsDropped() throws Exception {
    byte[] file = tsFile("root.legacy.d", 1);
    List<Integer> counts = new ArrayList<>();
    for (String then :
        List.of("DELETE FROM root.legacy.**", "DELETE DATABASE root.legacy", "CLEAR CACHE")) {
      try (RawClient edge = admitted("legacy", counts.size() + 1, "root.legacy")) {
        send(edge, file, LEGACY_SERIAL);
      }
      counts.add(points("root.legacy.d").size());
      run(then);
    }
    assertThat(counts).containsExactly(1, 0, 1);
  }

  @Test
  void whatIsNotAppliedIsNeverAnswered() throws Exception {
    byte[] file = tsFile("root.typed.d", 1);
    run("CREATE TIMESERIES root.typed.d.s BOOLEAN");
    isDropped(edge -> edge.calls.sendPipeData(fileSent(1)));
    isDropped(edge -> edge.calls.sendPipeData(ByteBuffer.allocate(3)));
    isDropped(edge -> edge.calls.sendFile(piece(9), ByteBuffer.wrap(file)));
    isDropped(edge -> send(edge, Arrays.copyOf(file, file.length / 2), 1));
    isDropped(edge -> send(edge, file, 1));
    // SHOW SENDERS can still have the cause of an earlier refusal.
    senderShows("Cause", "BOOLEAN");
    senderShows("State", "REFUSED");

    run("DELETE TIMESERIES root.typed.d.s");
    try (RawClient edge = admitted("typed", 1, "root.typed")) {
      ok(edge.calls.sendFile(piece(0), ByteBuffer.allocate(99)));
      send(edge, file, 1);
      senderShows("State", "ONLINE");
    }
    assertThat(points("root.typed.d")).hasSize(1);
  }

  @Test
  void theRulesForSendersApplyAlsoAfterTheHandshake() throws Exception {
    for (String rule :
        List.of("'ip_white_list'='10.0.0.0/8'", "'sync_require_credentials'='true'")) {
      try (RawClient edge = admitted("ruled", 1, "root.ruled");
          RawClient later = connect()) {
        run("SET CONFIGURATION " + rule);
        assertThatThrownBy(() -> edge.calls.sendFile(piece(0), ByteBuffer.allocate(1)))
            .isInstanceOf(TTransportException.class);
        assertThat(later.calls.handshake(new TSyncIdentityInfo("ruled", 1, "1.1", "")).getCode())
            .isEqualTo(1108);
      } finally {
        run("SET CONFIGURATION 'ip_white_list'=DEFAULT 'sync_require_credentials'=DEFAULT");
      }
    }
  }

  private interface Calls {
    void make(RawClient edge) throws Exception;
  }

  private static void isDropped(Calls calls) throws Exception {
    try (RawClient edge = admitted("typed", 1, "root.typed")) {
      assertThatThrownBy(() -> calls.make(edge)).isInstanceOf(TTransportException.class);
    }
  }

  private static void senderShows(String name, String text) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(column("SHOW SENDERS WHERE Pipe = 'typed'", name))
                    .singleElement()
                    .asString()
                    .contains(text));
  }

  private static void replay() throws Exception {
    Map<Short, RawClient> connections = new HashMap<>();
    try (var in = new DataInputStream(new ByteArrayInputStream(recorded("calls")))) {
      while (in.available() > 0) {
        short number = in.readShort();
        if (!connections.containsKey(number)) {
          connections.put(number, connect());
        }
        TProtocol frame =
            new TBinaryProtocol(new TMemoryInputTransport(in.readNBytes(in.readInt())));
        ok(repeat(frame, connections.get(number).calls));
      }
    } finally {
      connections.values().forEach(RawClient::close);
    }
  }

  private static TSStatus repeat(TProtocol frame, IClientRPCService.Client to) throws TException {
    return switch (frame.readMessageBegin().name) {
      case "handshake" -> {
        var call = new IClientRPCService.handshake_args();
        call.read(frame);
        yield to.handshake(call.info);
      }
      case "sendFile" -> {
        var call = new IClientRPCService.sendFile_args();
        call.read(frame);
        yield to.sendFile(call.metaInfo, call.buff);
      }
      default -> {
        var call = new IClientRPCService.sendPipeData_args();
        call.read(frame);
        yield to.sendPipeData(call.buff);
      }
    };
  }

  private static byte[] recorded(String what) throws IOException {
    try (InputStream in =
        new GZIPInputStream(
            ClassicSendersIT.class.getResourceAsStream("classic." + what + ".gz"))) {
      return in.readAllBytes();
    }
  }

  private static RawClient connect() throws Exception {
    return new RawClient(cloud.clientAddress().getPort());
  }

  private static RawClient admitted(String pipe, long createdAtMs, String database)
      throws Exception {
    RawClient edge = connect();
    ok(edge.calls.handshake(new TSyncIdentityInfo(pipe, createdAtMs, "1.1", database)));
    return edge;
  }

  private static void send(RawClient edge, byte[] file, long serial) throws Exception {
    ok(edge.calls.sendFile(piece(0), ByteBuffer.wrap(file, 0, 10)));
    ok(edge.calls.sendFile(piece(10), ByteBuffer.wrap(file, 10, file.length - 10)));
    ok(edge.calls.sendPipeData(fileSent(serial)));
  }

  private static TSyncTransportMetaInfo piece(long offset) {
    return new TSyncTransportMetaInfo(FILE, offset);
  }

  private static ByteBuffer fileSent(long serial) throws IOException {
    return pipeData(0, serial, serial == LEGACY_SERIAL ? "" : "../..", FILE);
  }

  private static ByteBuffer deletion(
      long serial, String database, long first, long last, String path) throws IOException {
    return pipeData(1, serial, database, first, last, path);
  }

  private static ByteBuffer pipeData(int type, Object... fields) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(type);
    for (Object field : fields) {
      if (field instanceof String text) {
        out.writeInt(text.length());
        out.writeBytes(text);
      } else {
        out.writeLong((Long) field);
      }
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  private static byte[] tsFile(String device, long value) throws Exception {
    File file = CLUSTERS.folder().resolve(device + value + ".tsfile").toFile();
    try (TsFileWriter writer = new TsFileWriter(file)) {
      writer.registerTimeseries(device, new MeasurementSchema("s", TSDataType.INT64));
      writer.writeRecord(new TSRecord(device, 1).addPoint("s", value));
    }
    return Files.readAllBytes(file.toPath());
  }

  private static void ok(TSStatus status) {
    assertThat(status.getCode()).as("%s", status).isEqualTo(200);
  }

  private static void run(String statement) throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      sql.run(statement);
    }
  }

  private static List<String> column(String query, String name) throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      Sql.Table table = sql.table(query);
      return table.rows().stream().map(row -> table.value(row, name)).toList();
    }
  }

  private static List<String> points(String devices) throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      return sql.points("SELECT * FROM " + devices);
    }
  }
}
