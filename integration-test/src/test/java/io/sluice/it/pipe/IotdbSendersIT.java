package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.datanode.iotdb.pipe.Recording;
import io.sluice.datanode.iotdb.pipe.Requests;
import io.sluice.datanode.rpc.RawClient;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.File;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;
import org.apache.thrift.TException;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.write.TsFileWriter;
import org.apache.tsfile.write.record.TSRecord;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cloud and the pipes of IoTDB 1.3 and 2.x. */
@Tag("pipes")
class IotdbSendersIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String EDGE = "00000000-0000-0000-0000-000000000017";
  private static LocalNode cloud;

  @BeforeAll
  static void start() throws Exception {
    cloud = CLUSTERS.named("cloud").addStandalone();
    cloud.start();
  }

  private static RawClient connect() throws Exception {
    return new RawClient(cloud.clientAddress().getPort());
  }

  private static void expect(RawClient edge, TPipeTransferReq request, int code, String text)
      throws TException {
    TSStatus status = edge.calls.pipeTransfer(request).getStatus();
    assertThat(status.getCode()).as("type %s: %s", request.type, status).isEqualTo(code);
    assertThat(status.getMessage()).contains(text);
  }

  private static void run(String... statements) throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      sql.run(statements);
    }
  }

  private static List<String> show(String query, String... columns) throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      Sql.Table table = sql.table(query);
      return table.rows().stream()
          .map(
              row -> Arrays.stream(columns).map(name -> table.value(row, name)).toList().toString())
          .toList();
    }
  }

  private static void replay(Recording recording) throws Exception {
    Map<Integer, RawClient> connections = new HashMap<>();
    try {
      for (Recording.Call call : recording.calls()) {
        if (!connections.containsKey(call.connection())) {
          connections.put(call.connection(), connect());
        }
        expect(connections.get(call.connection()), call.request(), 200, "");
      }
    } finally {
      connections.values().forEach(RawClient::close);
    }
  }

  private static List<String> points(String prefix) throws Exception {
    try (Sql sql = Sql.at(cloud)) {
      return sql.points("SELECT ** FROM " + prefix);
    }
  }

  @Test
  void whatRealServersSentSurvivesAKill() throws Exception {
    for (Recording recording : Recording.ALL) {
      replay(recording);
    }
    cloud.kill9();
    cloud.start();
    for (Recording recording : Recording.ALL) {
      String root = "root." + recording.name();
      assertThat(points(root)).isEqualTo(recording.points());
      assertThat(show("SHOW TIMESERIES " + root + ".all.*.s", "Alias", "Tags", "Attributes"))
          .containsExactlyInAnyOrder(
              "[old_alias, {\"unit\":\"bar\"}, {\"note\":\"before\"}]",
              "[newer, {\"a2\":\"1\",\"b\":\"20\",\"d\":\"4\",\"e\":\"5\"}, {\"x\":\"y\",\"z\":\"w\"}]");
      assertThat(show("SHOW TIMESERIES " + root + ".all.old.large", "Tags"))
          .containsExactly("[{\"text\":\"" + "x".repeat(1_000) + "\"}]");
      assertThat(show("SHOW TIMESERIES " + root + ".part.old.*", "Timeseries")).isEmpty();
      assertThat(show("SHOW DEVICES " + root + ".*.a", "IsAligned")).containsOnly("[true]");
    }
  }

  private static byte[] tsFile(String device) throws Exception {
    File file = CLUSTERS.folder().resolve(device + ".tsfile").toFile();
    try (TsFileWriter writer = new TsFileWriter(file)) {
      writer.registerTimeseries(device, new MeasurementSchema("s", TSDataType.INT64));
      writer.writeRecord(new TSRecord(device, 1).addPoint("s", 1L));
    }
    return Files.readAllBytes(file.toPath());
  }

  private static void sendFile(RawClient edge, byte[] file, int code, String text)
      throws Exception {
    expect(edge, Requests.piece("1-1-0-0.tsfile", 0, file), 200, "");
    expect(edge, Requests.seal("1-1-0-0.tsfile", file.length), code, text);
  }

  private static void senderIs(String state, String cause) {
    String query = "SHOW SENDERS WHERE ClusterId = '" + EDGE + "'";
    soon(
        () ->
            assertThat(show(query, "State", "User", "Version", "Cause"))
                .singleElement()
                .asString()
                .startsWith("[" + state + ", edge, IoTDB, ")
                .contains(cause));
  }

  @Test
  void aSenderHasThePrivilegesOfItsUser() throws Exception {
    run(
        "CREATE USER edge 'a-password'",
        "GRANT USER edge PRIVILEGES INSERT_TIMESERIES ON root.site.own.**");
    byte[] foreign = tsFile("root.site.other");
    try (RawClient edge = connect()) {
      expect(edge, Requests.handshake(EDGE, "edge", "a-password"), 200, "");
      // Larger than any frame of a connection that has not logged in.
      expect(edge, Requests.piece("abandoned", 0, new byte[5 << 20]), 200, "");
      sendFile(edge, tsFile("root.site.own"), 200, "");
      senderIs("ONLINE", "");
      assertThat(show("SHOW PIPES", "Name", "Role", "Message"))
          .contains("[iotdb, receiver, NORMAL]");

      expect(edge, Requests.point("root.site.other", 2, 2), 1808, "INSERT_TIMESERIES");
      expect(edge, Requests.deletion("root.site.own.s"), 1808, "DELETE_TIMESERIES");
      senderIs("REFUSED", "DELETE_TIMESERIES");
      sendFile(edge, foreign, 1808, "INSERT_TIMESERIES");
      senderIs("REFUSED", "1-1-0-0.tsfile");
      assertThat(show("SHOW PIPES", "Name", "Message")).contains("[iotdb, ERROR]");
      assertThat(points("root.site")).containsExactly("root.site.own.s 1 INT64 1");

      run("GRANT USER edge PRIVILEGES INSERT_TIMESERIES ON root.site.**");
      sendFile(edge, foreign, 200, "");
      senderIs("ONLINE", "");

      run("ALTER USER edge SET PASSWORD 'another-password'");
      assertThatThrownBy(() -> edge.calls.pipeTransfer(Requests.point("root.site.own", 3, 3)))
          .isInstanceOf(TException.class);
    }
    try (RawClient edge = connect()) {
      expect(edge, Requests.handshake(EDGE, "edge", "a-password"), 1802, "password");
    }
    senderIs("REFUSED", "password");
    assertThat(points("root.site")).hasSize(2);
  }

  @Test
  void requiredCredentialsAlsoStopAConnectedSender() throws Exception {
    try (RawClient edge = connect()) {
      expect(edge, Requests.handshake("anonymous", "root", "root"), 200, "");
      cloud.set("sync_require_credentials", "true");
      run("LOAD CONFIGURATION");
      assertThatThrownBy(() -> edge.calls.pipeTransfer(Requests.point("root.open.d", 1, 1)))
          .isInstanceOf(TException.class);
      soon(
          () ->
              assertThat(show("SHOW SENDERS", "Cause"))
                  .anyMatch(row -> row.contains("needs a user")));
    } finally {
      cloud.set("sync_require_credentials", "false");
      run("LOAD CONFIGURATION");
    }
    assertThat(points("root.open")).isEmpty();
  }
}
