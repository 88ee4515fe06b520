package io.sluice.datanode.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.rpc.RawClient;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.iotdb.common.rpc.thrift.TAggregationType;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSAggregationQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSCloseSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSCreateMultiTimeseriesReq;
import org.apache.iotdb.service.rpc.thrift.TSDeleteDataReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteBatchStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordsReq;
import org.apache.iotdb.service.rpc.thrift.TSInsertStringRecordReq;
import org.apache.iotdb.service.rpc.thrift.TSLastDataQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionResp;
import org.apache.iotdb.service.rpc.thrift.TSRawDataQueryReq;
import org.apache.iotdb.service.rpc.thrift.TSSetTimeZoneReq;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What single calls answer, over a socket with the published stubs. */
@Timeout(180)
class ClientCallsTest extends CalledServer {
  @Test
  void logins() throws Exception {
    try (RawClient other = new RawClient(server.port())) {
      for (String password : new String[] {"", "Root", "root\nroot"}) {
        assertThat(other.open("root", password, Map.of()).getStatus().getCode()).isEqualTo(801);
      }
      TSOpenSessionResp refused = other.open("nobody", "root", Map.of());
      assertThat(refused.getStatus().getCode()).isEqualTo(801);
      assertThat(refused.isSetSessionId()).as("clients that go on send it").isTrue();
      assertThat(other.execute("show version", 1).getStatus().getCode()).isEqualTo(802);
      assertThat(
              other.open("root", "root", Map.of("sql_dialect", "table")).getStatus().getMessage())
          .contains("sql_dialect=table");
      ok(other.open("root", "root", Map.of()).getStatus());
      ok(other.execute("show version", 1));
      other.sessionId = client.sessionId;
      assertThat(other.execute("show version", 1).getStatus().getCode())
          .as("another connection's session is not this one's")
          .isEqualTo(802);
    }
    ok(client.calls.closeSession(new TSCloseSessionReq(client.sessionId)));
    assertThat(client.execute("show version", 1).getStatus().getCode()).isEqualTo(802);
  }

  @Test
  void theZoneIsTheSessions() throws Exception {
    ok(client.calls.setTimeZone(new TSSetTimeZoneReq(client.sessionId, "+08:00")));
    assertThat(client.calls.getTimeZone(client.sessionId).getTimeZone()).isEqualTo("+08:00");
    assertThat(
            client.calls.setTimeZone(new TSSetTimeZoneReq(client.sessionId, "Nowhere")).getCode())
        .isEqualTo(703);
    ok(client.execute("insert into root.db.d(time,s) values(1970-01-01T08:00:00,1)", 1));
    assertThat(block(ok(client.execute("select s from root.db.d", 1)).queryResult.get(0)))
        .extracting(block -> block.getTimeByIndex(0))
        .isEqualTo(0L);
    ok(client.execute("SET TIME_ZONE=Asia/Tokyo", 1));
    assertThat(client.calls.getTimeZone(client.sessionId).getTimeZone()).isEqualTo("Asia/Tokyo");
  }

  @Test
  void recordsOfAllShapes() throws Exception {
    TSStatus status =
        client.calls.insertRecords(
            new TSInsertRecordsReq(
                client.sessionId,
                List.of("root.db.d1", "root.db.d2", "root.db.d1", "nonsense"),
                List.of(List.of("a", "b"), List.of("a"), List.of("a"), List.of("a")),
                List.of(values(1, null), values(2.5), values(7.5), values(1)),
                List.of(1L, 1L, 2L, 1L)));
    assertThat(status.getCode()).isEqualTo(302);
    assertThat(status.getSubStatus().stream().map(TSStatus::getCode))
        .containsExactly(200, 200, 507, 509);
    assertThat(ok(client.execute("select * from root.db.d1, root.db.d2", 9)).getColumns())
        .containsExactly("root.db.d1.a", "root.db.d2.a");
    ok(
        client.calls.insertStringRecord(
            new TSInsertStringRecordReq(
                client.sessionId,
                "root.db.d3",
                List.of("a", "b", "c"),
                List.of("1", "true", "text"),
                1)));
    assertThat(ok(client.execute("select * from root.db.d3", 9)).getDataTypeList())
        .containsExactly("DOUBLE", "BOOLEAN", "TEXT");
    for (ByteBuffer bad :
        List.of(
            ByteBuffer.wrap(new byte[] {1, 0}),
            ByteBuffer.wrap(new byte[] {1, 0, 0, 0, 0, 9}),
            ByteBuffer.wrap(new byte[] {5, 127, -1, -1, -1}),
            ByteBuffer.wrap(new byte[] {77, 0, 0, 0, 0}))) {
      assertThat(
              client
                  .calls
                  .insertRecord(
                      new TSInsertRecordReq(client.sessionId, "root.db.d", List.of("x"), bad, 1))
                  .getCode())
          .isIn(303, 701);
    }
  }

  @Test
  void namesThatNeedBackQuotesAreNotTakenForOthers() throws Exception {
    ok(client.execute("insert into root.db.`1`(time,`a b`,s) values(1,2,3)", 1));
    for (String path : List.of("root.db.`1`.`a b`", "root.db.*.`a b`", "root.d*.**")) {
      TSRawDataQueryReq request =
          new TSRawDataQueryReq(client.sessionId, List.of(path), 0, 9, client.statementId);
      assertThat(ok(client.calls.executeRawDataQueryV2(request)).getQueryResult())
          .as(path)
          .hasSize(1);
    }
    for (String path : List.of("root.db.1.s", "root.db.`1`.a b")) {
      TSRawDataQueryReq request =
          new TSRawDataQueryReq(client.sessionId, List.of(path), 0, 9, client.statementId);
      assertThat(client.calls.executeRawDataQueryV2(request).getStatus().getCode())
          .as("%s would match nothing", path)
          .isEqualTo(509);
      TSDeleteDataReq delete = new TSDeleteDataReq(client.sessionId, List.of(path), 0, 9);
      assertThat(client.calls.deleteData(delete).getCode()).isEqualTo(509);
    }
    assertThat(
            client
                .calls
                .insertRecord(
                    new TSInsertRecordReq(
                        client.sessionId, "root.db.d", List.of("s", "`s`"), values(1, 2), 1))
                .getCode())
        .as("one measurement twice")
        .isEqualTo(701);
  }

  @Test
  void aBatchAnswersOneStatusEach() throws Exception {
    TSStatus status =
        client.calls.executeBatchStatement(
            new TSExecuteBatchStatementReq(
                client.sessionId,
                List.of(
                    "insert into root.db.d(time,s) values(1,1)",
                    "insert into root.db.d(time,s) values(2,'x')",
                    "insert into root.db.d(time,s) values(3,3)")));
    assertThat(status.getCode()).isEqualTo(302);
    assertThat(status.getSubStatus().stream().map(TSStatus::getCode))
        .containsExactly(200, 507, 200);
  }

  @Test
  void schemaCallsAndQueriesWithoutSql() throws Exception {
    long session = client.sessionId;
    ok(client.calls.setStorageGroup(session, "root.db"));
    assertThat(client.calls.setStorageGroup(session, "root.db").getCode()).isEqualTo(501);
    TSStatus created =
        client.calls.createMultiTimeseries(
            new TSCreateMultiTimeseriesReq(
                session,
                List.of("root.db.d.a", "root.db.d.a", "root.db.d.t", "root.db"),
                List.of(1, 1, 5, 1),
                List.of(2, 2, 8, 2),
                List.of(1, 1, 1, 1)));
    assertThat(created.getSubStatus().stream().map(TSStatus::getCode))
        .containsExactly(200, 503, 507, 509);
    ok(client.execute("insert into root.db.d(time,a) values(1,1),(2,2),(3,3)", 1));
    TSExecuteStatementResp raw =
        ok(
            client.calls.executeRawDataQueryV2(
                new TSRawDataQueryReq(session, List.of("root.db.d.a"), 2, 3, 0)));
    assertThat(block(raw.queryResult.get(0)).getPositionCount()).isEqualTo(1);
    TSExecuteStatementResp last =
        ok(
            client.calls.executeLastDataQueryV2(
                new TSLastDataQueryReq(session, List.of("root.db.**"), 0, 0)));
    assertThat(last.getColumns()).containsExactly("Timeseries", "Value", "DataType");
    assertThat(block(last.queryResult.get(0)).getTimeByIndex(0)).isEqualTo(3);
    TSAggregationQueryReq count =
        new TSAggregationQueryReq(
            session, 0, List.of("root.db.d.a"), List.of(TAggregationType.COUNT));
    assertThat(
            block(ok(client.calls.executeAggregationQueryV2(count)).queryResult.get(0))
                .getColumn(0)
                .getLong(0))
        .isEqualTo(3);
    ok(client.calls.deleteData(new TSDeleteDataReq(session, List.of("root.db.d.a"), 1, 2)));
    TSStatus partly =
        client.calls.deleteTimeseries(session, List.of("root.db.d.none", "root.db.d.a"));
    assertThat(partly.getCode()).isEqualTo(302);
    assertThat(partly.getSubStatus().get(0).getMessage())
        .isEqualTo("Path [root.db.d.none] does not exist");
    assertThat(partly.getSubStatus().get(1).getCode()).isEqualTo(200);
    assertThat(client.calls.deleteTimeseries(session, List.of("root.db.d.a")).getCode())
        .isEqualTo(508);
    ok(client.calls.deleteStorageGroups(session, List.of("root.db")));
  }
}
