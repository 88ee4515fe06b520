package io.sluice.datanode.mqtt;

import static io.netty.handler.codec.mqtt.MqttConnectReturnCode.CONNECTION_REFUSED_UNACCEPTABLE_PROTOCOL_VERSION;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttUnacceptableProtocolVersionException;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import io.netty.handler.ssl.SslHandler;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.mqtt.ClientReplies.Refusal;
import io.sluice.datanode.mqtt.outage.Listening;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.write.WriteOutcome;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The connection of a client that publishes to this node. Event loop only. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class ClientConnection extends MqttConnection {
  private static final int CLIENT_ID_CHARS_MAX = 256;

  /** A client that closes its socket this soon after its first message only came to publish. */
  private static final long VISIT_MS_MAX = 3_000;

  /** The same for a client that sends DISCONNECT. */
  private static final long ORDERLY_VISIT_MS_MAX = 60_000;

  private final MqttListener listener;
  private final String address;
  private final InetAddress peer;
  private final PortSecurity security;
  private Future<?> connectTimeout;

  /** Null until the CONNECT packet has arrived, like {@link #id}. */
  private ClientReplies replies;

  private ClientSessions.Id id;

  /** Whether the end of the connection is a failure unless DISCONNECT precedes it. */
  private boolean failsOnClose;

  private boolean disconnected;

  /** The time of day at which its first message was written, or else at which it was accepted. */
  private long staysSinceMs;

  private boolean published;

  ClientConnection(
      MqttContext context, MqttListener listener, InetAddress peer, PortSecurity security) {
    super(context);
    this.listener = listener;
    this.address = peer.getHostAddress();
    this.peer = peer;
    this.security = security;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    super.handlerAdded(added);
    long timeoutMs = context.options().timeoutMs();
    connectTimeout =
        added
            .executor()
            .schedule(
                () -> fail(Fault.TIMEOUT, "it sent no CONNECT packet within " + timeoutMs + " ms"),
                timeoutMs,
                TimeUnit.MILLISECONDS);
  }

  @Override
  void onControlPacket(MqttMessage packet) {
    if (replies == null && packet instanceof MqttConnectMessage connect) {
      connect(connect);
      return;
    }
    switch (packet.fixedHeader().messageType()) {
      case PINGREQ -> ctx.writeAndFlush(MqttMessage.PINGRESP);
      case SUBSCRIBE -> {
        listener.warn(
            address,
            "subscribe",
            "Refused a subscription of "
                + describe()
                + ": Sluice stores messages and does not forward them. Subscribe at a broker.");
        ctx.writeAndFlush(replies.refuse((MqttSubscribeMessage) packet));
      }
      case UNSUBSCRIBE -> ctx.writeAndFlush(ClientReplies.confirm((MqttUnsubscribeMessage) packet));
      case DISCONNECT -> {
        disconnected =
            !(packet.variableHeader() instanceof MqttReasonCodeAndPropertiesVariableHeader reason)
                || reason.reasonCode() == SUCCESS;
        failsOnClose |= !disconnected;
        framer.stop();
        close();
      }
      default -> {
        framer.stop();
        fail(
            Fault.PROTOCOL,
            "it sent an unexpected " + packet.fixedHeader().messageType() + " packet");
      }
    }
  }

  private void connect(MqttConnectMessage connect) {
    connectTimeout.cancel(false);
    framer.pause(true);
    replies = new ClientReplies(connect.variableHeader());
    failsOnClose = connect.variableHeader().isWillFlag();
    String clientId = connect.payload().clientIdentifier();
    String user = connect.payload().userName();
    byte[] password = connect.payload().passwordInBytes();
    id = new ClientSessions.Id(user, clientId.isEmpty() ? UUID.randomUUID().toString() : clientId);
    boolean encrypted = ctx.pipeline().get(SslHandler.class) != null;
    Optional<String> needsTls = security.passwordRefusal(peer, encrypted);
    if (!encrypted && !security.plainClients()) {
      refuse(Refusal.NOT_AUTHORIZED, "this node accepts only TLS clients (enable_thrift_ssl=true)");
    } else if (clientId.length() > CLIENT_ID_CHARS_MAX) {
      refuse(Refusal.BAD_ID, "the client ID has more than " + CLIENT_ID_CHARS_MAX + " characters");
    } else if (replies.asksForExtendedAuthentication()) {
      refuse(Refusal.BAD_METHOD, "only a user name and password are supported for authentication");
    } else if (user == null || password == null) {
      refuse(Refusal.NOT_AUTHORIZED, "the name and password of a Sluice user are required");
    } else if (needsTls.isPresent() && !context.sessions().canOnlyWrite(user)) {
      context.sessions().writeProblems().refusedPublisher(address, StatusCode.EXECUTE_ERROR);
      refuse(Refusal.NOT_AUTHORIZED, needsTls.get() + " A user who can only write needs no TLS.");
    } else {
      String secret = new String(password, StandardCharsets.UTF_8);
      context
          .threads()
          .call(
              context.threads().logins(),
              () -> Login.attempt(context, user, secret, address),
              login -> loggedIn(connect, login));
    }
  }

  private void loggedIn(MqttConnectMessage connect, Login login) {
    if (login.session() == null) {
      boolean wrong = login.failure().code() == StatusCode.WRONG_PASSWORD;
      refuse(wrong ? Refusal.BAD_PASSWORD : Refusal.UNAVAILABLE, login.failure().getMessage());
      return;
    }
    listener
        .sessions()
        .attach(
            id,
            !connect.variableHeader().isCleanSession(),
            replies.keepsSession(),
            this,
            (scope, resumed) -> accept(connect, login.session(), scope, resumed));
  }

  private void accept(
      MqttConnectMessage connect, Session session, Redeliveries.Scope scope, boolean resumed) {
    if (isOpen()) {
      boolean assigned = connect.payload().clientIdentifier().isEmpty();
      ctx.write(
          replies.accept(
              resumed, assigned ? id.clientId() : null, context.options().messageBytesMax()));
      expectTrafficWithin(connect.variableHeader().keepAliveTimeSeconds() * 1_500L);
    }
    staysSinceMs = context.wallClock().nowMs();
    boolean resume = !connect.variableHeader().isCleanSession();
    Listening heard =
        context.outages().client(id.user(), id.clientId(), resume, replies.keepsSession());
    receive(session, scope, heard, listener.messages());
  }

  @Override
  void onFinished(Listening listening, Fault fault, long workedUntilMs) {
    long stayedMs = context.wallClock().nowMs() - staysSinceMs;
    boolean failed = failsOnClose || fault == Fault.TIMEOUT || fault == Fault.UNAVAILABLE;
    if (disconnected ? stayedMs > ORDERLY_VISIT_MS_MAX : failed || stayedMs > VISIT_MS_MAX) {
      listening.lost(workedUntilMs, !disconnected, workedUntilMs - staysSinceMs <= VISIT_MS_MAX);
    } else {
      listening.left();
    }
  }

  private void refuse(Refusal refusal, String cause) {
    ctx.write(replies.refuse(refusal, cause));
    fail(refusal == Refusal.UNAVAILABLE ? Fault.UNAVAILABLE : Fault.LOGIN, cause);
  }

  /**
   * MQTT 3.1.1 can report an error only by closing the connection, after which the client sends its
   * unacknowledged messages again. The node does that only if no point is then stored twice, and
   * only once a minute, so that the client's good messages arrive. Otherwise it acknowledges.
   */
  @Override
  public void completed(Message message, MessageOutcome outcome, boolean last) {
    if (!published) {
      published = true;
      staysSinceMs = context.wallClock().nowMs();
    }
    WriteOutcome write = outcome.write();
    if (replies.hasReasons() && !write.done()) {
      acknowledge(message, ClientReplies.reasonCode(write), replies.reason(write.text()));
    } else if (!write.done()
        && last
        && outcome.repeatable()
        && message.qos != MqttQoS.AT_MOST_ONCE
        && !message.duplicate
        && listener.mayDisconnect(id)) {
      framer.stop();
      fail(
          message.frame.oversizedBytes() > 0 ? Fault.TOO_LARGE : Fault.REJECTED_MESSAGE,
          "its message was rejected: " + write.text());
    } else {
      acknowledge(message, SUCCESS, MqttProperties.NO_PROPERTIES);
    }
  }

  @Override
  public boolean retries(long failingMs) {
    return failingMs < context.options().timeoutMs();
  }

  @Override
  void onMalformed(Throwable cause) {
    if (replies == null && cause instanceof MqttUnacceptableProtocolVersionException) {
      ctx.write(
          MqttMessageBuilders.connAck()
              .returnCode(CONNECTION_REFUSED_UNACCEPTABLE_PROTOCOL_VERSION)
              .build());
    }
    super.onMalformed(cause);
  }

  @Override
  void onFault(Fault fault, String cause) {
    listener.disconnected(address, describe(), fault, cause);
    if (isReceiving() && replies.hasReasons()) {
      ctx.write(replies.disconnect(fault, cause));
    }
  }

  @Override
  public WearWatch.Publisher publisher() {
    return new WearWatch.Publisher(
        address,
        describe(),
        "Let it stay connected and have more messages in flight, or put more values into each message.");
  }

  private String describe() {
    return id == null
        ? "an MQTT client at " + address
        : "the MQTT client '%.64s' at %s".formatted(id.clientId(), address);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext unused, Throwable cause) {
    if (cause instanceof IOException) {
      failsOnClose = true;
      close();
    } else {
      framer.stop();
      fail(Fault.PROTOCOL, String.valueOf(cause));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext inactive) {
    connectTimeout.cancel(false);
    super.channelInactive(inactive);
  }
}
