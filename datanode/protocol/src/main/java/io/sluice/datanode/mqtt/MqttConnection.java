package io.sluice.datanode.mqtt;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.sluice.common.status.StatusCode;
import io.sluice.common.tls.TlsFailure;
import io.sluice.datanode.mqtt.outage.Listening;
import io.sluice.datanode.session.Session;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.write.WriteOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/**
 * The receiving end of an MQTT connection, with a client or with a broker. It queues messages,
 * acknowledges them after they are written, and stops reading while its queue is full. Event loop
 * only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
abstract class MqttConnection extends SimpleChannelInboundHandler<MqttMessage>
    implements MessageQueue.Owner {
  static final byte SUCCESS = 0;

  private static final ChannelOption<Boolean> QUICK_ACK =
      NioChannelOption.of(ExtendedSocketOptions.TCP_QUICKACK);

  final MqttContext context;
  final PacketFramer framer;

  /** Completes when the connection is closed and its last message has been written. */
  final CompletableFuture<Void> finished = new CompletableFuture<>();

  ChannelHandlerContext ctx;

  /** Null before {@link #receive}, like the three fields below. */
  private MessageQueue queue;

  private Session session;
  private Redeliveries.Scope redeliveries;
  private Listening listening;

  /** The time of day of the latest packet. */
  private long heardAtMs;

  /** Why this node has closed the connection; null if it has not. */
  private Fault fault;

  private boolean closed;
  private boolean inactive;

  MqttConnection(MqttContext context) {
    this.context = context;
    this.framer = new PacketFramer(context.budget(), context.options().timeoutMs(), this::fail);
  }

  /** Handles a packet other than PUBLISH and PUBREL. */
  abstract void onControlPacket(MqttMessage packet);

  /** Reports why this node closes the connection. Called at most once. */
  abstract void onFault(Fault fault, String cause);

  /**
   * Reports the end of the connection to {@code listening}, after its last message was written.
   *
   * @param fault null if the peer has closed it
   * @param workedUntilMs the last time of day at which no message can have been missed
   */
  abstract void onFinished(Listening listening, Fault fault, long workedUntilMs);

  /** Handles a packet that Netty could not decode. */
  void onMalformed(Throwable cause) {
    fail(Fault.PROTOCOL, "it sent a malformed packet: " + cause.getMessage());
  }

  final void install(ChannelPipeline pipeline) {
    // The framer enforces the limits.
    pipeline.addLast(
        MqttEncoder.INSTANCE, framer, new MqttDecoder(Integer.MAX_VALUE, Integer.MAX_VALUE), this);
  }

  /** Begins to accept messages. The connection closes {@code writing} when it has finished. */
  final void receive(
      Session writing, Redeliveries.Scope scope, Listening heard, MqttMetrics.Messages counters) {
    session = writing;
    redeliveries = scope;
    listening = heard;
    queue = new MessageQueue(context, writer(writing.writer(), heard), counters, this);
    if (inactive) {
      finish();
    } else {
      framer.open(context.options().messageBytesMax());
      progressed();
    }
  }

  final boolean isReceiving() {
    return queue != null;
  }

  /** Closes the connection if the peer sends nothing for the given time. Zero waits forever. */
  final void expectTrafficWithin(long timeoutMs) {
    ctx.pipeline().addFirst(new IdleStateHandler(timeoutMs, 0, 0, TimeUnit.MILLISECONDS));
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    ctx = added;
  }

  @Override
  protected final void channelRead0(ChannelHandlerContext unused, MqttMessage packet) {
    heardAtMs = context.wallClock().nowMs();
    PacketFramer.Frame frame = framer.claim();
    if (frame == null) {
      return; // The decoder's remainder of a malformed packet, which was reported.
    }
    if (packet instanceof MqttPublishMessage publish && isReceiving()) {
      enqueue(publish, frame);
      return;
    }
    frame.release().run();
    if (packet.decoderResult().isFailure()) {
      framer.stop();
      onMalformed(packet.decoderResult().cause());
    } else if (packet.fixedHeader().messageType() == MqttMessageType.PUBREL && isReceiving()) {
      int packetId = ((MqttMessageIdVariableHeader) packet.variableHeader()).messageId();
      redeliveries.forget(packetId);
      reply(MqttMessageType.PUBCOMP, packetId, SUCCESS, MqttProperties.NO_PROPERTIES);
      ctx.flush();
    } else {
      onControlPacket(packet);
    }
  }

  private void enqueue(MqttPublishMessage packet, PacketFramer.Frame frame) {
    ArrivalClock.Arrival arrival = context.arrivals().arrive();
    MqttFixedHeader header = packet.fixedHeader();
    if (header.qosLevel() != MqttQoS.AT_MOST_ONCE) {
      arrival = redeliveries.arrival(packet, arrival);
    }
    queue.add(new Message(packet, arrival, frame));
    framer.restAfterRead(queue.readPauseMs());
    applyBackPressure();
  }

  /**
   * Queues the mark of a silence, unless the awaited message may be among those that are not yet
   * read.
   */
  final void enqueueSilence(String topic) {
    if (!isHeldBack()) {
      queue.add(Message.silence(topic, context.arrivals().arrive()));
    }
  }

  /** Returns the writer of this connection's messages. */
  MessageWriter writer(SessionWriter target, Listening heard) {
    return new MessageWriter(target, context, WriteScope.ofUser(context.parser()), heard, null);
  }

  /** Sends PUBACK or PUBREC. MQTT 3.1.1 omits the reason code and the properties. */
  final void acknowledge(Message message, byte reasonCode, MqttProperties properties) {
    if (message.qos == MqttQoS.AT_MOST_ONCE || !isOpen()) {
      return;
    }
    boolean once = message.qos == MqttQoS.EXACTLY_ONCE;
    reply(
        once ? MqttMessageType.PUBREC : MqttMessageType.PUBACK,
        message.packetId,
        reasonCode,
        properties);
    if (!once || reasonCode != SUCCESS) {
      redeliveries.forget(message.packetId);
    }
  }

  private void reply(MqttMessageType type, int packetId, byte reason, MqttProperties properties) {
    ctx.write(
        new MqttMessage(
            new MqttFixedHeader(type, false, MqttQoS.AT_MOST_ONCE, false, 0),
            new MqttPubReplyMessageVariableHeader(packetId, reason, properties)));
  }

  @Override
  public final void progressed() {
    ctx.flush();
    if (isOpen()) {
      // A publisher with Nagle's algorithm would otherwise send its next messages 40 ms late.
      ctx.channel().config().setOption(QUICK_ACK, true);
    }
    applyBackPressure();
  }

  private void applyBackPressure() {
    if (isReceiving()) {
      framer.pause(queue.isFull() || !ctx.channel().isWritable());
    }
  }

  @Override
  public final void abandoned(WriteOutcome cause) {
    // The discarded messages have waited for this long.
    heardAtMs -= context.options().timeoutMs();
    fail(
        cause.code() == StatusCode.NOT_LOGGED_IN ? Fault.LOGIN : Fault.UNAVAILABLE,
        "its messages cannot be written (status %d): %s".formatted(cause.code(), cause.text()));
  }

  @Override
  public final void channelWritabilityChanged(ChannelHandlerContext unused) {
    // Not at once, because this event also occurs in the middle of a write.
    ctx.executor().execute(this::applyBackPressure);
  }

  @Override
  public final void userEventTriggered(ChannelHandlerContext unused, Object event) {
    if (event instanceof IdleStateEvent && !isHeldBack()) {
      fail(Fault.TIMEOUT, "it was silent for longer than the keep-alive interval allows");
    } else if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
      fail(Fault.PROTOCOL, "the TLS handshake failed: " + TlsFailure.reason(handshake.cause()));
    }
  }

  private boolean isHeldBack() {
    return framer.awaitsMemory() || (isReceiving() && queue.isFull());
  }

  final boolean isOpen() {
    return !closed && ctx.channel().isActive();
  }

  /** Closes the connection because of a fault. Queued messages are still written. */
  final void fail(Fault kind, String cause) {
    if (!closed) {
      closed = true;
      fault = kind;
      onFault(kind, cause);
      close();
    }
  }

  final void close() {
    closed = true;
    ctx.flush();
    ctx.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext unused) {
    closed = true;
    inactive = true;
    if (isReceiving()) {
      finish();
    }
  }

  private void finish() {
    long workedUntilMs = fault == null ? context.wallClock().nowMs() : heardAtMs;
    queue.close(
        () -> {
          onFinished(listening, fault, workedUntilMs);
          session.close();
          finished.complete(null);
        });
  }
}
