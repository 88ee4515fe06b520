package io.sluice.datanode.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import java.time.ZoneOffset;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSFetchResultsReq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What one client has open, another sees and ends. */
@Timeout(180)
@Tag("input")
@Tag("essential")
class KilledQueryTest {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();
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
    client = new RawClient(server.port()).loggedIn();
    client.execute("insert into root.db.d(time,s) values(1,1),(2,2),(3,3)", 1);
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private String shown() throws Exception {
    StatementContext context = new StatementContext("root", ZoneOffset.UTC);
    return PrintedTable.of((StatementResult.Rows) executor.execute("show queries", context));
  }

  private TSExecuteStatementResp opened() throws Exception {
    TSExecuteStatementReq request =
        new TSExecuteStatementReq(client.sessionId, "select s from root.db.d", 1);
    request.setFetchSize(1);
    return client.calls.executeQueryStatementV2(request);
  }

  private TSStatus fetched(TSExecuteStatementResp query) throws Exception {
    return client
        .calls
        .fetchResultsV2(new TSFetchResultsReq(client.sessionId, "", 1, query.getQueryId(), true))
        .getStatus();
  }

  private TSStatus run(String sql) throws Exception {
    return client
        .calls
        .executeStatementV2(new TSExecuteStatementReq(client.sessionId, sql, 1))
        .getStatus();
  }

  @Test
  void aQueryIsShownUntilItsLastRow() throws Exception {
    String none = shown();
    assertThat(none.replace(" ", ""))
        .isEqualTo("|Time|QueryId|DataNodeId|ElapsedTime|Statement|\n");
    TSExecuteStatementResp query = opened();
    assertThat(shown()).contains("_00000_1|").contains("|select s from root.db.d|");
    fetched(query);
    fetched(query);
    assertThat(shown()).isEqualTo(none);
    assertThat(run("select nothing( from").getCode()).isEqualTo(700);
    assertThat(run("select sin(t) + 'a' from root.db.d").getCode()).isNotEqualTo(0);
    assertThat(shown()).isEqualTo(none);
  }

  @Test
  void aKilledQueryTellsItsClientAndOthersGoOn() throws Exception {
    TSExecuteStatementResp killed = opened();
    String id = shown().lines().skip(1).findFirst().orElseThrow().split("[|]")[2].trim();
    TSExecuteStatementResp other = opened();
    assertThat(run("kill query '" + id + "'").getCode()).isEqualTo(200);
    assertThat(fetched(killed).getCode()).isEqualTo(715);
    assertThat(fetched(other).getCode()).isEqualTo(200);
    TSStatus again = run("kill query " + id);
    assertThat(again.getCode() + ": " + again.getMessage()).isEqualTo("714: No such query");
    assertThat(run("kill query 20221205_114444_00003_5").getMessage()).contains("DataNode 5");
    assertThat(run("kill all queries").getCode()).isEqualTo(200);
    assertThat(fetched(other).getCode()).isEqualTo(715);
    assertThat(cluster.openScans()).isZero();
  }
}
