package io.sluice.datanode.rpc;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.statement.FakeCluster;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.iotdb.service.rpc.thrift.TSInsertRecordReq;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Single rows that are not on disk yet. */
@Timeout(60)
@Tag("input")
@Tag("essential")
class RowsUnderWayTest {
  private static final int WORKERS = 2;
  private static final int CLIENTS = 3 * WORKERS;

  private final FakeCluster cluster = new FakeCluster();
  private final List<RawClient> clients = new ArrayList<>();
  private ClientServer server;
  private FakeRegionAccess region;

  @BeforeEach
  void start() throws Exception {
    server =
        new ClientServer(
            new ClientServerOptions(
                "127.0.0.1",
                0,
                100,
                10,
                WORKERS,
                4096,
                1 << 20,
                8 << 20,
                20_000,
                20_000,
                60_000,
                0),
            cluster.sessions(Credentials.of("root", "root")),
            new ProtocolSwitch.None(),
            MonotonicClock.SYSTEM);
    region = (FakeRegionAccess) cluster.regionForWriting("root.db.d");
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new RawClient(server.port(), i % 2 == 0).loggedIn());
    }
  }

  @AfterEach
  void stop() {
    clients.forEach(RawClient::close);
    server.close();
  }

  private static TSInsertRecordReq row(RawClient client, long time, TSDataType type, long value) {
    ByteBuffer values = ByteBuffer.allocate(1 + Long.BYTES).put(type.serialize());
    if (type == TSDataType.INT32) {
      values.putInt((int) value);
    } else {
      values.putLong(value);
    }
    return new TSInsertRecordReq(client.sessionId, "root.db.d", List.of("s"), values.flip(), time);
  }

  @Test
  void keepNoThreadFromOtherCallsAndAreAnsweredOnceTheyAre() throws Exception {
    CompletableFuture<Void> onDisk = new CompletableFuture<>();
    region.onDisk = onDisk;
    for (int i = 0; i < CLIENTS; i++) {
      clients.get(i).calls.send_insertRecord(row(clients.get(i), i, TSDataType.INT64, i));
    }
    await().until(() -> region.pointsOf("root.db.d", "s") == CLIENTS);
    try (RawClient other = new RawClient(server.port()).loggedIn()) {
      assertThat(other.execute("show version", 10).getStatus().getCode()).isEqualTo(200);
    }
    assertThat(server.inFlightBytes()).as("frames that have no answer yet").isPositive();
    onDisk.complete(null);
    for (RawClient client : clients) {
      assertThat(client.calls.recv_insertRecord().getCode()).isEqualTo(200);
    }
    await().until(() -> server.inFlightBytes() == 0);
  }

  @Test
  void mayBeLeftByTheirClients() throws Exception {
    CompletableFuture<Void> onDisk = new CompletableFuture<>();
    region.onDisk = onDisk;
    RawClient gone = clients.get(0);
    gone.calls.send_insertRecord(row(gone, 1, TSDataType.INT64, 1));
    await().until(() -> region.pointsOf("root.db.d", "s") == 1);
    gone.close();
    await().until(() -> server.connections() == CLIENTS - 1);
    onDisk.complete(null);
    await().until(() -> server.inFlightBytes() == 0);
  }

  @Test
  void areBroughtToTheSchemaWhenTheRegionRefusesThem() throws Exception {
    RawClient client = clients.get(0);
    assertThat(client.calls.insertRecord(row(client, 1, TSDataType.INT64, 1)).getCode())
        .isEqualTo(200);
    assertThat(client.calls.insertRecord(row(client, 2, TSDataType.INT32, 2)).getCode())
        .as("a narrower type")
        .isEqualTo(200);
    assertThat(client.calls.insertRecord(row(client, 3, TSDataType.DOUBLE, 3)).getCode())
        .as("another type")
        .isEqualTo(507);
    assertThat(region.pointsOf("root.db.d", "s")).isEqualTo(2);
  }
}
