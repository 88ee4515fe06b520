package io.sluice.datanode.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.rpc.ClientServer;
import io.sluice.datanode.rpc.ClientServerOptions;
import io.sluice.datanode.rpc.ProtocolSwitch;
import io.sluice.datanode.rpc.RawClient;
import io.sluice.datanode.statement.FakeCluster;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.common.rpc.thrift.TAggregationType;
import org.apache.iotdb.service.rpc.thrift.TSAggregationQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.iotdb.service.rpc.thrift.TSLastDataQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSQueryDataSet;
import org.apache.iotdb.service.rpc.thrift.TSRawDataQueryReq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The calls without V2 in their name, as the clients of 1.x for Python, Go and C++ use them. */
@Timeout(180)
class ValueListsTest {
  private final FakeCluster cluster = new FakeCluster();
  private ClientServer server;
  private RawClient client;

  @BeforeEach
  void start() throws Exception {
    server =
        new ClientServer(
            ClientServerOptions.defaults("127.0.0.1", 0),
            cluster.sessions(Credentials.of("root", "root")),
            new ProtocolSwitch.None(),
            MonotonicClock.SYSTEM);
    client = new RawClient(server.port());
    client.open("root", "root", Map.of("version", "V_1_0"));
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private TSExecuteStatementResp query(String sql, int fetchRows) throws Exception {
    TSExecuteStatementReq request = new TSExecuteStatementReq(client.sessionId, sql, 1);
    request.setFetchSize(fetchRows);
    TSExecuteStatementResp answer = client.calls.executeQueryStatement(request);
    assertThat(answer.getStatus().getCode()).as(answer.getStatus().getMessage()).isEqualTo(200);
    return answer;
  }

  private TSFetchResultsResp fetch(long queryId, int rows) throws Exception {
    return client.calls.fetchResults(
        new TSFetchResultsReq(client.sessionId, "", rows, queryId, true));
  }

  /** The rows as text, read as these clients do. */
  private static List<String> rows(TSExecuteStatementResp answer, TSQueryDataSet set) {
    List<String> rows = new ArrayList<>();
    List<ByteBuffer> values = set.getValueList().stream().map(ByteBuffer::slice).toList();
    ByteBuffer times = set.bufferForTime().slice();
    for (int row = 0; times.hasRemaining(); row++) {
      StringBuilder text = new StringBuilder().append(times.getLong());
      for (String column : new LinkedHashSet<>(answer.getColumns())) {
        int place = answer.getColumnNameIndexMap().get(column);
        ByteBuffer bitmap = set.getBitmapList().get(place).slice();
        boolean there = (bitmap.get(row / 8) & (0x80 >>> row % 8)) != 0;
        String type = answer.getDataTypeList().get(answer.getColumns().indexOf(column));
        text.append(' ').append(there ? value(type, values.get(place)) : null);
      }
      rows.add(text.toString());
    }
    assertThat(values).noneMatch(ByteBuffer::hasRemaining);
    return rows;
  }

  private static Object value(String type, ByteBuffer in) {
    return switch (type) {
      case "BOOLEAN" -> in.get() == 1;
      case "INT32" -> in.getInt();
      case "INT64" -> in.getLong();
      case "FLOAT" -> in.getFloat();
      case "DOUBLE" -> in.getDouble();
      default -> {
        byte[] text = new byte[in.getInt()];
        in.get(text);
        yield new String(text, StandardCharsets.UTF_8);
      }
    };
  }

  @Test
  void valuesOfAllTypesWithNulls() throws Exception {
    for (String type : List.of("BOOLEAN", "INT32", "INT64", "FLOAT", "DOUBLE", "TEXT", "DATE")) {
      query("create timeseries root.db.d." + type.toLowerCase() + " with datatype=" + type, 1);
    }
    query(
        "insert into root.db.d(time,boolean,int32,int64,float,double,text,date)"
            + " values(1,true,1,2,1.5,2.5,'ü',2024-05-01),(2,null,null,3,null,null,'',null)",
        1);
    TSExecuteStatementResp answer =
        query("select boolean,int32,int64,float,double,text,date,int32 from root.db.d", 10);
    assertThat(answer.isSetQueryResult()).isFalse();
    assertThat(rows(answer, answer.getQueryDataSet()))
        .containsExactly("1 true 1 2 1.5 2.5 ü 20240501", "2 null null 3 null null  null");
  }

  @Test
  void aClientFetchesUntilThereIsNothing() throws Exception {
    StringBuilder sql = new StringBuilder("insert into root.db.d(time,s) values(0,true)");
    for (int i = 1; i < 250; i++) {
      sql.append(",(").append(i).append(",true)");
    }
    query(sql.toString(), 1);
    TSExecuteStatementResp first = query("select s from root.db.d", 117);
    List<String> rows = new ArrayList<>(rows(first, first.getQueryDataSet()));
    TSFetchResultsResp next = fetch(first.getQueryId(), 117);
    while (next.isHasResultSet()) {
      rows.addAll(rows(first, next.getQueryDataSet()));
      next = fetch(first.getQueryId(), 117);
    }
    assertThat(next.getStatus().getCode()).isEqualTo(200);
    assertThat(rows).hasSize(250).contains("249 true").doesNotHaveDuplicates();
    long short1 = query("select s from root.db.d where time < 3", 117).getQueryId();
    assertThat(fetch(short1, 117).getStatus().getCode()).as("one answer had it all").isEqualTo(200);
    assertThat(fetch(short1 + 7, 117).getStatus().getCode()).as("never there").isEqualTo(714);
  }

  @Test
  void statementsWithoutTimesAndEmptyAnswers() throws Exception {
    query("insert into root.db.d(time,s) values(1,true)", 1);
    TSExecuteStatementResp devices = query("show devices", 10);
    assertThat(devices.isIgnoreTimeStamp()).isTrue();
    assertThat(rows(devices, devices.getQueryDataSet()))
        .containsExactly("0 root.db.d false null INF");
    TSExecuteStatementResp none = query("select s from root.db.d where time > 5", 10);
    assertThat(rows(none, none.getQueryDataSet())).isEmpty();
  }

  @Test
  void theOtherCallsOfTheKind() throws Exception {
    query("insert into root.db.d(time,s) values(1,true),(2,false)", 1);
    List<String> paths = List.of("root.db.d.s");
    TSExecuteStatementResp raw =
        client.calls.executeRawDataQuery(new TSRawDataQueryReq(client.sessionId, paths, 0, 9, 1));
    assertThat(rows(raw, raw.getQueryDataSet())).containsExactly("1 true", "2 false");
    TSExecuteStatementResp last =
        client.calls.executeLastDataQuery(new TSLastDataQueryReq(client.sessionId, paths, 0, 1));
    assertThat(rows(last, last.getQueryDataSet())).containsExactly("2 root.db.d.s false BOOLEAN");
    TSExecuteStatementResp count =
        client.calls.executeAggregationQuery(
            new TSAggregationQueryReq(client.sessionId, 1, paths, List.of(TAggregationType.COUNT)));
    assertThat(rows(count, count.getQueryDataSet())).containsExactly("0 2");
    assertThat(count.getQueryResult()).as("which the Java client reads").hasSize(1);
  }

  @Test
  void aggregatesOfWindowsOfTime() throws Exception {
    query("insert into root.db.`true`(time,n) values(1,1),(2,2),(3,3),(12,9)", 1);
    List<String> paths = List.of("root.db.true.n", "root.db.true.n", "root.db.**");
    TSAggregationQueryReq request =
        new TSAggregationQueryReq(
            client.sessionId,
            1,
            paths,
            List.of(TAggregationType.COUNT, TAggregationType.SUM, TAggregationType.MAX_TIME));
    request.setStartTime(2).setEndTime(13);
    TSExecuteStatementResp all = client.calls.executeAggregationQuery(request);
    assertThat(all.getColumns())
        .containsExactly(
            "COUNT(root.db.true.n)", "SUM(root.db.true.n)", "MAX_TIME(root.db.true.n)");
    assertThat(rows(all, all.getQueryDataSet())).containsExactly("0 3 14.0 12");
    request.setInterval(10);
    TSExecuteStatementResp windows = client.calls.executeAggregationQuery(request);
    assertThat(rows(windows, windows.getQueryDataSet()))
        .containsExactly("2 2 5.0 3", "12 1 9.0 12");
    request.setSlidingStep(5);
    TSExecuteStatementResp sliding = client.calls.executeAggregationQuery(request);
    assertThat(rows(sliding, sliding.getQueryDataSet()))
        .containsExactly("2 2 5.0 3", "7 1 9.0 12", "12 1 9.0 12");
    request.setPaths(List.of("root.db.**"));
    assertThat(client.calls.executeAggregationQuery(request).getStatus().getCode()).isEqualTo(303);
  }
}
