package io.sluice.datanode.mqtt;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.sluice.common.tls.TlsFailure;
import io.sluice.datanode.mqtt.outage.Listening;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.SessionWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One connection to the broker, in a persistent session. Event loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class BrokerConnection extends MqttConnection {
  private static final int KEEP_ALIVE_SECONDS = 60;
  private static final int PINGS_PER_KEEP_ALIVE = 3;
  private static final int SESSION_NEVER_EXPIRES = 0xFFFF_FFFF;

  /** Fills a sync window. Mosquitto discards packets if more than this wait for one socket. */
  private static final int MESSAGES_IN_FLIGHT = 1_000;

  private static final long BIRTH_CHECK_MS = 1_000;

  private final BrokerSubscription subscription;
  private final BrokerOptions options;
  private final Session session;
  private final MqttVersion version;
  private boolean accepted;
  private boolean reported;
  private boolean birthCheckScheduled;

  /** The connection closes {@code session} if it has become active. */
  BrokerConnection(
      MqttContext context,
      BrokerSubscription subscription,
      BrokerOptions options,
      MqttVersion version,
      Session session) {
    super(context);
    this.version = version;
    this.subscription = subscription;
    this.options = options;
    this.session = session;
  }

  @Override
  public void channelActive(ChannelHandlerContext active) {
    MqttProperties properties = new MqttProperties();
    properties.add(
        new IntegerProperty(MqttProperties.SESSION_EXPIRY_INTERVAL, SESSION_NEVER_EXPIRES));
    properties.add(new IntegerProperty(MqttProperties.RECEIVE_MAXIMUM, MESSAGES_IN_FLIGHT));
    MqttMessageBuilders.ConnectBuilder connect =
        MqttMessageBuilders.connect()
            .protocolVersion(version)
            .properties(properties)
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
  }

  private void startPings(MqttProperties granted) {
    int seconds =
        granted.getProperty(MqttProperties.SERVER_KEEP_ALIVE) instanceof IntegerProperty limit
                && limit.value() > 0
            ? Math.min(limit.value(), KEEP_ALIVE_SECONDS)
            : KEEP_ALIVE_SECONDS;
    long intervalMs = 1_000L * seconds / PINGS_PER_KEEP_ALIVE;
    Future<?> pings =
        ctx.executor()
            .scheduleWithFixedDelay(
                () -> ctx.writeAndFlush(MqttMessage.PINGREQ),
                intervalMs,
                intervalMs,
                TimeUnit.MILLISECONDS);
    ctx.channel().closeFuture().addListener(closed -> pings.cancel(false));
  }

  @Override
  void onControlPacket(MqttMessage packet) {
    if (packet instanceof MqttConnAckMessage connAck && !isReceiving()) {
      connected(connAck);
    } else if (packet instanceof MqttSubAckMessage subAck) {
      subscribed(subAck.payload().reasonCodes());
    } else if (packet.variableHeader()
        instanceof MqttReasonCodeAndPropertiesVariableHeader reason) {
      framer.stop();
      fail(
          Fault.UNAVAILABLE,
          "it closed the connection with reason code 0x%02X. %s"
              .formatted(reason.reasonCode(), closeAdvice()));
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
    accepted = true;
    startPings(connAck.variableHeader().properties());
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
    receive(session, scope, subscription.listen(sessionPresent), subscription.messages());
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
  MessageWriter writer(SessionWriter target, Listening heard) {
    return new MessageWriter(
        target, context, subscription.writeScope(), heard, subscription.sparkplug());
  }

  @Override
  void onFinished(Listening listening, Fault fault, long workedUntilMs) {
    listening.lost(workedUntilMs, /* mayQueue= */ true, /* brief= */ false);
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
    if (accepted) {
      subscription.failed(cause);
    } else {
      subscription.notAccepted(cause);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext unused, Throwable cause) {
    fail(Fault.PROTOCOL, TlsFailure.reason(cause));
  }

  @Override
  public void channelInactive(ChannelHandlerContext inactive) {
    if (!reported) {
      onFault(Fault.UNAVAILABLE, "it closed the connection. " + closeAdvice());
    }
    super.channelInactive(inactive);
    if (!isReceiving()) {
      session.close();
      finished.complete(null);
    }
  }

  private String closeAdvice() {
    return "If it is running, check that no other client uses the ID " + options.clientId();
  }

  @Override
  public WearWatch.Publisher publisher() {
    return new WearWatch.Publisher(
        options.url().toString(),
        "the MQTT broker " + options.url(),
        "Raise its limit of messages in flight (max_inflight_messages in Mosquitto) to "
            + MESSAGES_IN_FLIGHT
            + ".");
  }
}
