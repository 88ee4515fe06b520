package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.Counter;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.OptionalSslHandler;
import io.sluice.common.net.LogText;
import io.sluice.common.net.RefusalLog;
import io.sluice.datanode.rpc.PortSecurity;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits MQTT clients, and logs and counts their faults. Event loop only, once it is created. */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a connection to close.
final class MqttListener {
  private static final Logger LOG = LoggerFactory.getLogger(MqttListener.class);
  private static final int LOGGED_CHARS_MAX = 600;

  private final MqttContext context;
  private final int connectionsMax;
  private final Supplier<PortSecurity> security;
  private final ClientSessions sessions;
  private final MqttMetrics.Messages messages;
  private final Map<Fault, Counter> disconnects = new EnumMap<>(Fault.class);
  private final RefusalLog logged;
  private final RefusalLog disconnectedForRejection;
  private final AtomicInteger connections = new AtomicInteger();

  MqttListener(MqttContext context, int connectionsMax, Supplier<PortSecurity> security) {
    this.context = context;
    this.connectionsMax = connectionsMax;
    this.security = security;
    this.sessions = new ClientSessions(context.redeliveries());
    this.messages = context.metrics().messages("listener");
    this.logged = new RefusalLog(context.clock());
    this.disconnectedForRejection = new RefusalLog(context.clock());
    for (Fault fault : Fault.values()) {
      disconnects.put(fault, context.metrics().disconnects(fault));
    }
    context.metrics().connections(connections::get);
  }

  void admit(SocketChannel channel) {
    String address = channel.remoteAddress().getAddress().getHostAddress();
    channel.closeFuture().addListener(closed -> connections.decrementAndGet());
    if (connections.incrementAndGet() > connectionsMax) {
      disconnected(
          address,
          "an MQTT client at " + address,
          Fault.UNAVAILABLE,
          connectionsMax + " connections are open. Raise dn_rpc_max_concurrent_client_num");
      channel.close();
      return;
    }
    // A paused connection keeps its last read.
    channel
        .config()
        .setRecvByteBufAllocator(
            new AdaptiveRecvByteBufAllocator(64, 1_024, PacketFramer.SMALL_PACKET_BYTES));
    PortSecurity port = security.get();
    if (port.identity() != null) {
      channel.pipeline().addLast(new OptionalSslHandler(port.identity().listening()));
    }
    new ClientConnection(context, this, channel.remoteAddress().getAddress(), port)
        .install(channel.pipeline());
  }

  ClientSessions sessions() {
    return sessions;
  }

  MqttMetrics.Messages messages() {
    return messages;
  }

  /** Returns true at most once a minute for each client. */
  boolean mayDisconnect(ClientSessions.Id client) {
    return disconnectedForRejection.isNews(client.toString());
  }

  /** Counts and logs that this node closes a connection. */
  void disconnected(String address, String client, Fault fault, String cause) {
    disconnects.get(fault).increment();
    warn(address, fault.name(), "Closed the connection of " + client + ": " + cause);
  }

  /** Logs each kind of problem once a minute for each address. */
  void warn(String address, String kind, String text) {
    if (logged.isNews(address + " " + kind)) {
      LOG.warn("{}", LogText.sanitize(text, LOGGED_CHARS_MAX));
    }
  }
}
