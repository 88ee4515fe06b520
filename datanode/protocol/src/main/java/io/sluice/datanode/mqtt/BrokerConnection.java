package io.sluice.datanode.mqtt;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.sluice.common.tls.TlsFailure;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.SessionWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One connection to the broker, in MQTT 3.1.1 with a persistent session. Event loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class BrokerConnection extends MqttConnection {
  private static final int KEEP_ALIVE_SECONDS = 60;
  private static final int PING_SECONDS = 20;
  private static final long BIRTH_CHECK_MS = 1_000;

  private final BrokerSubscription subscription;
  private final BrokerOptions options;
  private final Session session;
  private Future<?> pings;
  private boolean reported;
  private boolean birthCheckScheduled;

  /** The connection closes {@code session} if it has become active. */
  BrokerConnection(
      MqttContext context,
      BrokerSubscription subscription,
      BrokerOptions options,
      Session session) {
    super(context);
    this.subscription = subscription;
    this.options = options;
    this.session = session;
  }

  @Override
  public void channelActive(ChannelHandlerContext active) {
    MqttMessageBuilders.ConnectBuilder connect =
        MqttMessageBuilders.connect()
            .protocolVersion(MqttVersion.MQTT_3_1_1)
            .clientId(options.clientId())
            .cleanSession(false)
            .keepAlive(KEEP_ALIVE_SECONDS);
    if (!options.atBroker().user().isEmpty()) {
      connect
          .username(options.atBroker().user())
          .password(options.atBroker().password().getBytes(StandardCharsets.UTF_8));
    }
    ctx.writeAndFlush(connect.build());
    expectTrafficWithin(TimeUnit.SECONDS.toMillis(KEEP_ALIVE_SECONDS));
    pings =
        ctx.executor()
            .scheduleWithFixedDelay(
                () -> ctx.writeAndFlush(MqttMessage.PINGREQ),
                PING_SECONDS,
                PING_SECONDS,
                TimeUnit.SECONDS);
  }

  @Override
  void onControlPacket(MqttMessage packet) {
    if (packet instanceof MqttConnAckMessage connAck && !isReceiving()) {
      connected(connAck);
    } else if (packet instanceof MqttSubAckMessage subAck) {
      subscribed(subAck.payload().reasonCodes());
    } else if (packet.fixedHeader().messageType() != MqttMessageType.PINGRESP) {
      framer.stop();
      fail(
          Fault.PROTOCOL,
          "it sent an unexpected " + packet.fixedHeader().messageType() + " packet");
    }
  }

  private void connected(MqttConnAckMessage connAck) {
    MqttConnectReturnCode code = connAck.variableHeader().connectReturnCode();
    if (code != MqttConnectReturnCode.CONNECTION_ACCEPTED) {
      framer.stop();
      fail(
          Fault.LOGIN,
          "it answered %s. Check mqtt_broker_user, mqtt_broker_password and mqtt_broker_client_id"
              .formatted(code));
      return;
    }
    boolean sessionPresent = connAck.variableHeader().isSessionPresent();
    framer.pause(true);
    context
        .threads()
        .call(
            context.threads().writes(),
            () -> {
              subscription.sparkplug().connected(sessionPresent);
              return sessionPresent;
            },
            this::subscribe);
  }

  private void subscribe(boolean sessionPresent) {
    Redeliveries.Scope scope = subscription.connected(sessionPresent);
    if (!isOpen()) {
      return;
    }
    MqttMessageBuilders.SubscribeBuilder subscribe = MqttMessageBuilders.subscribe().messageId(1);
    options.topics().forEach(topic -> subscribe.addSubscription(MqttQoS.AT_LEAST_ONCE, topic));
    ctx.write(subscribe.build());
    receive(session, scope, subscription.messages());
  }

  private void subscribed(List<Integer> granted) {
    if (granted.size() == options.topics().size()) {
      subscription.subscribed(granted);
      checkEdgeNodes();
    } else {
      fail(Fault.PROTOCOL, "its SUBACK packet does not match the subscription");
    }
  }

  @Override
  MessageWriter writer(SessionWriter target) {
    return new MessageWriter(target, context, subscription.sparkplug());
  }

  /** Also acknowledges a rejected message, which would otherwise block all later ones. */
  @Override
  public void completed(Message message, MessageOutcome outcome, boolean last) {
    acknowledge(message, SUCCESS, MqttProperties.NO_PROPERTIES);
    checkEdgeNodes();
  }

  /**
   * Publishes the due rebirth requests and ends overdue waits, for as long as a message is missing.
   */
  private void checkEdgeNodes() {
    if (birthCheckScheduled || !isOpen() || !subscription.sparkplug().isWaiting()) {
      return;
    }
    subscription.takeRebirthRequests().forEach(ctx::write);
    ctx.flush();
    birthCheckScheduled = true;
    subscription.sparkplug().overdue().forEach(this::enqueueSilence);
    ctx.executor()
        .schedule(
            () -> {
              birthCheckScheduled = false;
              checkEdgeNodes();
            },
            BIRTH_CHECK_MS,
            TimeUnit.MILLISECONDS);
  }

  @Override
  public boolean retries(long failingMs) {
    return isOpen();
  }

  @Override
  void onFault(Fault fault, String cause) {
    reported = true;
    subscription.failed(cause);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext unused, Throwable cause) {
    fail(Fault.PROTOCOL, TlsFailure.reason(cause));
  }

  @Override
  public void channelInactive(ChannelHandlerContext inactive) {
    pings.cancel(false);
    if (!reported) {
      subscription.failed(
          "it closed the connection. If it is running, check that no other client uses the ID "
              + options.clientId());
    }
    super.channelInactive(inactive);
    if (!isReceiving()) {
      session.close();
      finished.complete(null);
    }
  }
}
