package io.sluice.datanode.iotdb.pipe;

import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.net.MalformedWhiteListException;
import io.sluice.common.net.WhiteList;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.iotdb.IotdbSender;
import io.sluice.datanode.iotdb.RequestMemory;
import io.sluice.datanode.session.Sessions;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.sync.receiver.SenderRules;
import io.sluice.sync.receiver.SyncReceiver;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.port.SenderUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.iotdb.common.rpc.thrift.TSStatus;
import org.apache.iotdb.service.rpc.thrift.TPipeTransferReq;

/** A real receiver and a real engine on a cluster in maps, called without a network. */
final class FakeCloud implements AutoCloseable {
  static final int CONNECTIONS_MAX = 40;
  static final int STAGING_BYTES_MAX = 1 << 20;
  static final int MEMORY_BYTES_MAX = 2 << 20;

  final FakeCluster cluster = new FakeCluster();
  final SyncReceiver receiver;
  private final Sessions sessions = cluster.sessions(Credentials.of("root", "changed"));
  private final RequestMemory memory = new RequestMemory(MEMORY_BYTES_MAX);

  FakeCloud(Path staging) throws IOException, MalformedWhiteListException {
    receiver =
        new SyncReceiver(
            new SyncReceiverOptions(CONNECTIONS_MAX, STAGING_BYTES_MAX, 1, 30_000, 1_000, 60_000),
            SenderRules.of(WhiteList.parse("127.0.0.0/8, ::1/128")),
            staging,
            null,
            null,
            SenderUsers.NONE,
            MonotonicClock.SYSTEM);
  }

  /** One connection of a sender. */
  final class Connection implements AutoCloseable {
    private final IotdbSender sender =
        new IotdbSender(receiver.foreign(new LoopbackChannel()), sessions, memory, Optional::empty);
    private final PipeTransfers transfers =
        new PipeTransfers(sender, sessions.definitions(), reason -> dropped = true);
    boolean dropped;

    TSStatus send(TPipeTransferReq request) {
      return transfers.answer(request).getStatus();
    }

    @Override
    public void close() {
      sender.close();
    }
  }

  private static final class LoopbackChannel extends EmbeddedChannel {
    @Override
    protected SocketAddress remoteAddress0() {
      return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    }
  }

  Connection connect() {
    return new Connection();
  }

  /** Connects and shakes hands with IoTDB's default credentials. */
  Connection admitted() throws IOException {
    Connection connection = connect();
    TSStatus status = connection.send(Requests.handshake("edge", "root", "root"));
    if (status.getCode() != 200) {
      throw new AssertionError(status);
    }
    return connection;
  }

  @Override
  public void close() {
    receiver.close();
  }
}
