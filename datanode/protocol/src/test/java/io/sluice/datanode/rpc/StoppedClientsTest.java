package io.sluice.datanode.rpc;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.rights.Account;
import io.sluice.datanode.statement.FakeCluster;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.iotdb.service.rpc.thrift.IClientRPCService;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementReq;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionReq;
import org.apache.iotdb.service.rpc.thrift.TSOpenSessionResp;
import org.apache.iotdb.service.rpc.thrift.TSProtocolVersion;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TIOStreamTransport;
import org.apache.thrift.transport.TTransportException;
import org.apache.thrift.transport.layered.TFramedTransport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a client holds when its call fails badly, or when it stops; the test owns the clock. */
@Timeout(180)
@Tag("input")
@Tag("essential")
class StoppedClientsTest {
  private static final long QUERY_IDLE_MS = 600_000;

  /** More than the sockets' buffers take. */
  private static final int ROWS = 70;

  private static final int TEXT_BYTES = 200_000;

  private final AtomicLong nowMs = new AtomicLong(1_000);
  private final FakeCluster cluster = new FakeCluster();
  private Error credentialsFail;
  private ClientServer server;

  @BeforeEach
  void start() throws Exception {
    Credentials root = Credentials.of("root", "root");
    Credentials credentials =
        new Credentials() {
          @Override
          public Account login(String user, String password, String address)
              throws io.sluice.common.status.StatusException {
            return root.login(user, password, address);
          }

          @Override
          public boolean knows(Account account) {
            if (credentialsFail != null) {
              throw credentialsFail;
            }
            return root.knows(account);
          }
        };
    ClientServerOptions options =
        new ClientServerOptions(
            "127.0.0.1", 0, 10, 10, 2, 4_096, 32 << 20, 64 << 20, 30_000, 20_000, QUERY_IDLE_MS, 0);
    server =
        new ClientServer(
            options,
            cluster.sessions(credentials, options.sessions(), nowMs::get),
            new ProtocolSwitch.None(),
            nowMs::get);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private void insertRows() throws Exception {
    try (RawClient client = new RawClient(server.port()).loggedIn()) {
      String text = "x".repeat(TEXT_BYTES);
      StringBuilder sql = new StringBuilder("insert into root.db.d(time,s) values(0,'a')");
      for (int i = 1; i < ROWS; i++) {
        sql.append(",(").append(i).append(",'").append(text).append("')");
      }
      assertThat(client.execute(sql.toString(), 1).getStatus().getCode()).isEqualTo(200);
    }
  }

  @Test
  void anErrorInACallIsAnswered() throws Exception {
    insertRows();
    cluster.databases.get("root.db").forEach(region -> region.scanFails = new OutOfMemoryError());
    try (RawClient client = new RawClient(server.port()).loggedIn()) {
      TSExecuteStatementResp answer = client.execute("select s from root.db.d", 1);
      assertThat(answer.getStatus().getCode()).isEqualTo(StatusCode.INTERNAL_ERROR);
      assertThat(answer.getStatus().getMessage()).contains("OutOfMemoryError");
      assertThat(client.execute("show version", 1).getStatus().getCode()).isEqualTo(200);
    }
    await().until(() -> server.inFlightBytes() == 0);
  }

  @Test
  void anErrorOutsideAnyHandlerClosesTheConnection() throws Exception {
    try (RawClient client = new RawClient(server.port()).loggedIn()) {
      credentialsFail = new StackOverflowError();
      assertThatThrownBy(() -> client.execute("show version", 1))
          .isInstanceOf(TTransportException.class)
          .hasMessageNotContaining("timed out");
    }
    await().until(() -> server.inFlightBytes() == 0 && server.connections() == 0);
  }

  @Test
  void aClientThatStopsInTheMiddleOfAReplyHoldsNothingForEver() throws Exception {
    insertRows();
    try (Socket socket = new Socket()) {
      socket.setReceiveBufferSize(8_192);
      socket.connect(new InetSocketAddress("127.0.0.1", server.port()));
      askWithoutReading(socket);
      await().until(() -> cluster.openScans() == 1 && server.unreadBytes() > 0);
      nowMs.addAndGet(QUERY_IDLE_MS - 1);
      assertThat(server.connections()).as("it may go on for ten minutes").isEqualTo(1);
      await()
          .until(
              () -> {
                // What the sockets' buffers take late counts as progress.
                nowMs.addAndGet(QUERY_IDLE_MS / 4);
                return server.connections() == 0;
              });
      await().until(() -> cluster.openScans() == 0 && server.unreadBytes() == 0);
      assertThat(server.inFlightBytes()).isZero();
    }
  }

  private static void askWithoutReading(Socket socket) throws Exception {
    OutputStream out = socket.getOutputStream();
    TFramedTransport transport =
        new TFramedTransport(new TIOStreamTransport(socket.getInputStream(), out), 64 << 20);
    IClientRPCService.Client calls = new IClientRPCService.Client(new TBinaryProtocol(transport));
    TSOpenSessionReq login =
        new TSOpenSessionReq(TSProtocolVersion.IOTDB_SERVICE_PROTOCOL_V3, "UTC", "root");
    TSOpenSessionResp opened = calls.openSession(login.setPassword("root"));
    TSExecuteStatementReq query =
        new TSExecuteStatementReq(opened.getSessionId(), "select s from root.db.d", 1);
    calls.send_executeStatementV2(query.setFetchSize(ROWS - 1));
  }

  @Test
  void aQueryThatIsNeverClosedGoesThoughItsClientIsBusy() throws Exception {
    insertRows();
    try (RawClient client = new RawClient(server.port()).loggedIn()) {
      assertThat(client.execute("select s from root.db.d", 1).isMoreData()).isTrue();
      client.execute("show version", 1);
      assertThat(cluster.openScans()).isEqualTo(1);
      nowMs.addAndGet(QUERY_IDLE_MS + 1);
      client.execute("show version", 1);
      await().until(() -> cluster.openScans() == 0);
    }
  }
}
