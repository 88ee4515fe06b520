package io.sluice.datanode.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.rpc.ClientServer;
import io.sluice.datanode.rpc.ClientServerOptions;
import io.sluice.datanode.rpc.ProtocolSwitch;
import io.sluice.datanode.rpc.RawClient;
import io.sluice.datanode.statement.FakeCluster;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TSExecuteStatementResp;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.TsBlockSerde;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A server of fakes and one client that is logged in. */
abstract class CalledServer {
  final FakeCluster cluster = new FakeCluster();
  ClientServer server;
  RawClient client;

  @BeforeEach
  void start() throws Exception {
    server =
        new ClientServer(
            ClientServerOptions.defaults("127.0.0.1", 0),
            cluster.sessions(Credentials.of("root", "root")),
            new ProtocolSwitch.None(),
            MonotonicClock.SYSTEM);
    client = new RawClient(server.port()).loggedIn();
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  void ok(TSStatus status) {
    assertThat(status.getCode()).as(status.getMessage()).isEqualTo(200);
    assertThat(status.getMessage()).isNotNull();
  }

  TSExecuteStatementResp ok(TSExecuteStatementResp answer) {
    ok(answer.getStatus());
    return answer;
  }

  static TsBlock block(ByteBuffer bytes) {
    return new TsBlockSerde().deserialize(bytes);
  }

  static ByteBuffer values(Object... values) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Object value : values) {
      if (value == null) {
        out.writeByte(-2);
      } else if (value instanceof Integer number) {
        out.writeByte(TSDataType.INT32.getType());
        out.writeInt(number);
      } else if (value instanceof Double number) {
        out.writeByte(TSDataType.DOUBLE.getType());
        out.writeDouble(number);
      } else {
        byte[] text = value.toString().getBytes(StandardCharsets.UTF_8);
        out.writeByte(TSDataType.STRING.getType());
        out.writeInt(text.length);
        out.write(text);
      }
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }
}
