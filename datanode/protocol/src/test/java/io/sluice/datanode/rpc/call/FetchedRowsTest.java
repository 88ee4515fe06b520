package io.sluice.datanode.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.rpc.RawClient;
import io.sluice.datanode.session.Session;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.service.rpc.thrift.TSCloseOperationReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Rows of queries on their way to the client, over a socket with the published stubs. */
@Timeout(180)
class FetchedRowsTest extends CalledServer {
  private void thousandRows() throws Exception {
    StringBuilder sql = new StringBuilder("insert into root.db.d(time,s) values(0,0)");
    for (int i = 1; i < 1_000; i++) {
      sql.append(",(").append(i).append(',').append(i).append(')');
    }
    ok(client.execute(sql.toString(), 1));
  }

  @Test
  void aQueryIsFetchedInParts() throws Exception {
    thousandRows();
    TSExecuteStatementResp first = ok(client.execute("select s, s from root.db.d", 150));
    assertThat(first.getColumns()).containsExactly("root.db.d.s", "root.db.d.s");
    assertThat(first.getDataTypeList()).containsExactly("DOUBLE", "DOUBLE");
    assertThat(first.getColumnIndex2TsBlockColumnIndexList()).containsExactly(0, 0);
    assertThat(first.getColumnNameIndexMap()).containsExactly(Map.entry("root.db.d.s", 0));
    assertThat(first.isIgnoreTimeStamp()).isFalse();
    assertThat(first.isMoreData()).isTrue();
    List<Long> times = new ArrayList<>();
    addTimes(first.queryResult, times);
    assertThat(times).hasSize(150);
    assertThat(first.queryResult).as("blocks of 100 rows, cut where the fetch ends").hasSize(2);
    boolean more = true;
    int fetches = 0;
    while (more) {
      TSFetchResultsResp next =
          client.calls.fetchResultsV2(
              new TSFetchResultsReq(client.sessionId, "", 150, first.queryId, true));
      ok(next.getStatus());
      assertThat(next.isHasResultSet()).isTrue();
      addTimes(next.queryResult, times);
      more = next.isMoreData();
      fetches++;
    }
    assertThat(fetches).isEqualTo(6);
    assertThat(times).hasSize(1_000).isSorted().doesNotHaveDuplicates();
    assertThat(cluster.openScans()).isZero();
    TSFetchResultsResp after =
        client.calls.fetchResultsV2(
            new TSFetchResultsReq(client.sessionId, "", 150, first.queryId, true));
    ok(after.getStatus());
    assertThat(after.isHasResultSet()).as("it has ended, which is no error").isFalse();
  }

  private static void addTimes(List<ByteBuffer> blocks, List<Long> times) {
    for (ByteBuffer bytes : blocks) {
      TsBlock block = block(bytes);
      for (int i = 0; i < block.getPositionCount(); i++) {
        assertThat(block.getColumn(0).getDouble(i)).isEqualTo(block.getTimeByIndex(i));
        times.add(block.getTimeByIndex(i));
      }
    }
  }

  @Test
  void queriesAreClosedByIdByStatementAndAreBounded() throws Exception {
    thousandRows();
    long query = client.execute("select s from root.db.d", 10).queryId;
    client.execute("select s from root.db.d", 10);
    TSCloseOperationReq close = new TSCloseOperationReq(client.sessionId);
    close.setQueryId(query);
    close.setStatementId(client.statementId);
    ok(client.calls.closeOperation(close));
    assertThat(cluster.openScans()).isEqualTo(1);
    assertThat(
            client
                .calls
                .fetchResultsV2(new TSFetchResultsReq(client.sessionId, "", 9, query, true))
                .getStatus()
                .getCode())
        .as("closed before its end")
        .isEqualTo(714);
    close.unsetQueryId();
    ok(client.calls.closeOperation(close));
    assertThat(cluster.openScans()).isZero();
    for (int i = 0; i < Session.CURSORS_MAX; i++) {
      ok(client.execute("select s from root.db.d", 10));
    }
    assertThat(client.execute("select s from root.db.d", 10).getStatus().getCode()).isEqualTo(717);
    assertThat(cluster.openScans()).isEqualTo(Session.CURSORS_MAX);
    ok(client.calls.closeSession(new TSCloseSessionReq(client.sessionId)));
    assertThat(cluster.openScans()).isZero();
  }

  @Test
  void oldClientsGetTheTypesTheyKnow() throws Exception {
    for (String type : List.of("DATE", "TIMESTAMP", "STRING", "BLOB")) {
      ok(client.execute("CREATE TIMESERIES root.db.d.s_" + type + " WITH DATATYPE=" + type, 1));
    }
    ok(
        client.execute(
            "insert into root.db.d(time,s_DATE,s_TIMESTAMP,s_STRING,s_BLOB)"
                + " values(1,2024-05-01,2024-05-01T00:00:00.000+00:00,'text',X'6162')",
            1));
    String sql = "select s_DATE,s_TIMESTAMP,s_STRING,s_BLOB from root.db.d";
    assertThat(ok(client.execute(sql, 1)).getDataTypeList())
        .containsExactly("DATE", "TIMESTAMP", "STRING", "BLOB");
    try (RawClient old = new RawClient(server.port())) {
      old.open("root", "root", Map.of("version", "V_1_0"));
      TSExecuteStatementResp answer = ok(old.execute(sql, 1));
      assertThat(answer.getDataTypeList()).containsExactly("INT32", "INT64", "TEXT", "TEXT");
      ByteBuffer bytes = answer.queryResult.get(0);
      byte[] types = new byte[4];
      bytes.get(bytes.position() + Integer.BYTES, types);
      assertThat(types).containsExactly(1, 2, 5, 5);
      TsBlock block = block(bytes);
      assertThat(block.getColumn(0).getInt(0)).isEqualTo(20_240_501);
      assertThat(block.getColumn(1).getLong(0)).isEqualTo(1_714_521_600_000L);
      assertThat(block.getColumn(2).getBinary(0).toString()).isEqualTo("text");
      assertThat(block.getColumn(3).getBinary(0).toString()).isEqualTo("ab");
    }
  }
}
