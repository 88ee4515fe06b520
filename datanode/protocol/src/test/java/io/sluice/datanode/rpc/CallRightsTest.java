package io.sluice.datanode.rpc;

import static io.sluice.common.rights.Privilege.CREATE_TIMESERIES;
import static io.sluice.common.rights.Privilege.DELETE_TIMESERIES;
import static io.sluice.common.rights.Privilege.INSERT_TIMESERIES;
import static io.sluice.common.rights.Privilege.READ_TIMESERIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.rights.Privilege;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.isession.SessionDataSet;
import org.apache.iotdb.rpc.StatementExecutionException;
import org.apache.iotdb.session.Session;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.MeasurementSchema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the client library's calls without SQL ask of their user. */
@Timeout(120)
class CallRightsTest {
  private FakeCluster cluster;
  private LoopbackServer server;
  private Session root;
  private Session ann;

  @FunctionalInterface
  private interface Call {
    void run(Session session) throws Exception;
  }

  @BeforeEach
  void start() throws Exception {
    server = LoopbackServer.start(LoopbackServer.ANYBODY);
    cluster = server.cluster();
    root = session("root");
    ann = session("ann");
    root.executeNonQueryStatement("INSERT INTO root.a.d(time, s, t) VALUES (1, 1, 2)");
  }

  private Session session(String user) throws Exception {
    Session session = server.session(user, "any").build();
    session.open();
    return session;
  }

  @AfterEach
  void stop() throws Exception {
    root.close();
    ann.close();
    server.close();
  }

  private static Map<String, Call> calls() {
    List<String> s = List.of("s");
    List<TSDataType> type = List.of(TSDataType.INT32);
    List<Object> value = List.of(1);
    Map<String, Call> calls = new LinkedHashMap<>();
    calls.put("INSERT a", x -> x.insertRecord("root.a.d", 2, s, type, value));
    calls.put("INSERT b", x -> x.insertRecord("root.a.d", 2, s, List.of("1")));
    calls.put(
        "INSERT c",
        x -> x.insertRecords(List.of("root.a.d"), List.of(3L), List.of(s), List.of(List.of("1"))));
    calls.put(
        "INSERT d",
        x ->
            x.insertRecordsOfOneDevice(
                "root.a.d", List.of(4L), List.of(s), List.of(type), List.of(value)));
    calls.put("INSERT e", x -> x.insertTablet(tablet("root.a.d")));
    calls.put("INSERT f", x -> x.insertTablets(Map.of("root.a.d", tablet("root.a.d"))));
    calls.put(
        "CREATE a",
        x ->
            x.createTimeseries(
                "root.a.d.new", TSDataType.INT32, TSEncoding.PLAIN, CompressionType.LZ4));
    calls.put(
        "CREATE b",
        x ->
            x.createAlignedTimeseries(
                "root.a.e",
                s,
                type,
                List.of(TSEncoding.PLAIN),
                List.of(CompressionType.LZ4),
                null));
    calls.put("DELETE a", x -> x.deleteData("root.a.d.s", 1));
    calls.put("DELETE b", x -> x.deleteTimeseries("root.a.d.t"));
    calls.put("CREATE_DATABASE", x -> x.setStorageGroup("root.z"));
    calls.put("DELETE_DATABASE", x -> x.deleteStorageGroup("root.z"));
    return calls;
  }

  private static Tablet tablet(String device) {
    Tablet tablet = new Tablet(device, List.of(new MeasurementSchema("s", TSDataType.INT32)), 1);
    tablet.addTimestamp(0, 5);
    tablet.addValue("s", 0, 1);
    return tablet;
  }

  private static int code(Call call, Session session) throws Exception {
    try {
      call.run(session);
      return 200;
    } catch (StatementExecutionException e) {
      return e.getStatusCode();
    }
  }

  @Test
  void everyCallThatChangesSomethingAsksForItsPrivilege() throws Exception {
    int entries = cluster.entries(LogEntry.class).size();
    for (Map.Entry<String, Call> call : calls().entrySet()) {
      assertThat(code(call.getValue(), ann)).as(call.getKey()).isEqualTo(803);
    }
    assertThat(cluster.entries(LogEntry.class)).hasSize(entries);
    cluster.grant("ann", "root.a.**", INSERT_TIMESERIES, CREATE_TIMESERIES, DELETE_TIMESERIES);
    cluster.grant("ann", "root.z", Privilege.CREATE_DATABASE, Privilege.DELETE_DATABASE);
    for (Map.Entry<String, Call> call : calls().entrySet()) {
      assertThat(code(call.getValue(), ann)).as(call.getKey()).isEqualTo(200);
    }
  }

  @Test
  void recordsAreWrittenOnlyIfAllOfTheirSeriesMayBe() throws Exception {
    cluster.grant("ann", "root.a.d.s", INSERT_TIMESERIES);
    cluster.grant("ann", "root.b.**", INSERT_TIMESERIES);
    List<String> devices = List.of("root.b.d", "root.a.d");
    for (String measurement : List.of("s", "t")) {
      List<List<String>> names = List.of(List.of("any"), List.of(measurement));
      List<List<String>> values = List.of(List.of("1"), List.of("1"));
      Call insert = x -> x.insertRecords(devices, List.of(7L, 7L), names, values);
      assertThat(code(insert, ann)).isEqualTo(measurement.equals("s") ? 200 : 803);
    }
  }

  @Test
  void callsThatReadAnswerWhatMayBeRead() throws Exception {
    List<String> asked = List.of("root.a.d.*");
    Map<String, Call> reads =
        Map.of(
            "raw", x -> columns(x.executeRawDataQuery(asked, 0, 9)),
            "last", x -> columns(x.executeLastDataQuery(asked, 0)));
    for (Map.Entry<String, Call> read : reads.entrySet()) {
      assertThat(code(read.getValue(), ann)).as(read.getKey()).isEqualTo(803);
    }
    cluster.grant("ann", "root.a.d.t", READ_TIMESERIES);
    assertThat(columns(ann.executeRawDataQuery(asked, 0, 9))).containsExactly("Time", "root.a.d.t");
    assertThat(columns(root.executeRawDataQuery(asked, 0, 9))).hasSize(3);
    try (SessionDataSet last = ann.executeLastDataQuery(asked, 0)) {
      assertThat(last.next().getFields().get(0).getStringValue()).isEqualTo("root.a.d.t");
      assertThat(last.hasNext()).isFalse();
    }
  }

  private static List<String> columns(SessionDataSet answer) throws Exception {
    try (answer) {
      return new ArrayList<>(answer.getColumnNames());
    }
  }
}
