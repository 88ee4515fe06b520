package io.sluice.datanode.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.FakeCluster;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsResp;
import org.apache.iotdb.service.rpc.thrift.TSRawDataQueryReq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Queries end when the time is over that their client gives them; a look at the clock takes 1 ms.
 */
@Timeout(180)
class QueryTimeoutTest {
  private final FakeCluster cluster = new FakeCluster();
  private final AtomicLong nowMs = new AtomicLong();
  private ClientServer server;
  private RawClient client;

  @BeforeEach
  void start() throws Exception {
    server =
        new ClientServer(
            ClientServerOptions.defaults("127.0.0.1", 0),
            cluster.sessions(
                Credentials.of("root", "root"),
                new Sessions.Options(10, 600_000),
                nowMs::incrementAndGet),
            new ProtocolSwitch.None(),
            nowMs::incrementAndGet);
    client = new RawClient(server.port()).loggedIn();
    StringBuilder sql = new StringBuilder("insert into root.db.d(time,s) values(0,0)");
    for (int i = 1; i < 1_000; i++) {
      sql.append(",(").append(i).append(',').append(i).append(')');
    }
    client.execute(sql.toString(), 1);
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private TSExecuteStatementResp query(String sql, int fetchRows, long timeoutMs) throws Exception {
    TSExecuteStatementReq request = new TSExecuteStatementReq(client.sessionId, sql, 1);
    request.setFetchSize(fetchRows);
    request.setTimeout(timeoutMs);
    return client.calls.executeQueryStatementV2(request);
  }

  @Test
  void aQueryEndsInTheMiddleOfItsWork() throws Exception {
    for (String sql : List.of("select s from root.db.d", "select avg(s) from root.db.d")) {
      TSExecuteStatementResp late = query(sql, 1_000, 5);
      assertThat(late.getStatus().getCode()).as(sql).isEqualTo(720);
      assertThat(late.getStatus().getMessage()).isEqualTo("Query execution is time out");
      for (long enoughMs : new long[] {100_000, 0, -1, Long.MAX_VALUE}) {
        assertThat(query(sql, 1_000, enoughMs).getStatus().getCode()).isEqualTo(200);
      }
    }
    TSRawDataQueryReq raw =
        new TSRawDataQueryReq(client.sessionId, List.of("root.db.d.s"), 0, 1_000, 1);
    raw.setTimeout(5);
    assertThat(client.calls.executeRawDataQueryV2(raw).getStatus().getCode()).isEqualTo(720);
    assertThat(cluster.openScans()).isZero();
  }

  @Test
  void fetchesCountWhatAClientDoesBetweenThemDoesNot() throws Exception {
    TSExecuteStatementResp first = query("select s from root.db.d", 100, 40);
    assertThat(first.getStatus().getCode()).isEqualTo(200);
    nowMs.addAndGet(1_000);
    TSFetchResultsResp next = fetch(first.getQueryId());
    assertThat(next.getStatus().getCode()).isEqualTo(200);
    while (next.isHasResultSet()) {
      next = fetch(first.getQueryId());
    }
    assertThat(next.getStatus().getCode()).isEqualTo(720);
    assertThat(cluster.openScans()).isZero();
  }

  private TSFetchResultsResp fetch(long queryId) throws Exception {
    return client.calls.fetchResultsV2(
        new TSFetchResultsReq(client.sessionId, "", 100, queryId, true));
  }
}
