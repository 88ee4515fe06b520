package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.Counter;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.ssl.SslContext;
import io.sluice.common.net.NetworkBuffers;
import io.sluice.common.net.RefusalLog;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.time.RetryDelay;
import io.sluice.datanode.mqtt.outage.Listening;
import io.sluice.datanode.mqtt.sparkplug.SparkplugCodec;
import io.sluice.datanode.mqtt.sparkplug.SparkplugHost;
import io.sluice.datanode.session.Session;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node subscribed to an external broker, and reconnects after any failure. Event loop
 * only, except for the constructor.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Timers and listeners that are never cancelled.
final class BrokerSubscription {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerSubscription.class);
  private static final RetryDelay RECONNECT = new RetryDelay(500, 10_000);

  private final MqttContext context;
  private final BrokerOptions options;
  private final WriteScope writeScope;
  private final Supplier<SslContext> tls;
  private final Supplier<Optional<String>> isolation;
  private final MqttMetrics.Messages messages;
  private final RefusalLog logged;
  private final NodeProblems problems;
  private final SparkplugHost sparkplug;
  private final Counter rebirthRequests;

  /** Null before the first connection. */
  private Redeliveries.Scope scope;

  private long reconnectMs = RECONNECT.firstMs();
  private volatile boolean subscribed;

  /**
   * Whether an attempt has failed since the last connection, so that the broker may have been down.
   */
  private boolean unreachable;

  /** The index of the protocol version for the next attempt. */
  private int version;

  /**
   * The results of the blocking steps before a connection.
   *
   * @param tls null for a plain connection
   */
  private record Preparation(Login login, InetSocketAddress address, SslContext tls) {}

  BrokerSubscription(
      MqttContext context,
      BrokerOptions options,
      Supplier<SslContext> tls,
      Supplier<Optional<String>> isolation,
      NodeProblems problems,
      SparkplugHost sparkplug) {
    this.sparkplug = sparkplug;
    this.problems = problems;
    this.context = context;
    this.options = options;
    this.writeScope = WriteScope.of(options, context.parser());
    this.tls = tls;
    this.isolation = isolation;
    this.messages = context.metrics().messages("broker");
    this.logged = new RefusalLog(context.clock());
    this.rebirthRequests = context.metrics().rebirthRequests();
    context.metrics().subscribed(() -> subscribed ? 1 : 0);
    context.metrics().heldValues(sparkplug::heldValues);
    context.metrics().unresolvedValues(); // Registers it before its first increment.
  }

  /**
   * Begins to subscribe, unless the settings are unsafe. The node then stays disconnected, so that
   * the broker queues the messages of its session. May be called on any thread.
   */
  void start() {
    Optional<String> obstacle = writeScope.obstacle();
    if (obstacle.isPresent()) {
      LOG.warn("Not subscribed to the MQTT broker {}: {}", options.url(), obstacle.get());
      problems.report(ProblemCode.MQTT_BROKER, "not subscribed: " + obstacle.get());
    } else {
      attempt();
    }
  }

  private void attempt() {
    context.threads().call(context.threads().logins(), this::prepare, this::connect);
  }

  private Preparation prepare() {
    SslContext security = options.url().tls() ? tls.get() : null;
    InetSocketAddress address = new InetSocketAddress(options.url().host(), options.url().port());

    return new Preparation(
        Login.configured(context, options.writeUser(), options.url().toString()),
        address,
        security);
  }

  private void connect(Preparation prepared) {
    Session session = prepared.login().session();
    if (session == null) {
      retry("cannot write as mqtt_broker_write_user: " + prepared.login().failure().getMessage());
      return;
    }
    Optional<String> obstacle =
        prepared.address().isUnresolved()
            ? Optional.of("its host name cannot be resolved")
            : isolation.get();
    if (obstacle.isPresent()) {
      session.close();
      retry(obstacle.get());
      return;
    }
    BrokerConnection connection =
        new BrokerConnection(context, this, options, options.versions().get(version), session);
    connection.finished.thenRun(this::reconnectLater);
    ChannelFuture connecting = bootstrap(connection, prepared.tls()).connect(prepared.address());
    connecting.addListener(
        attempt -> {
          if (!attempt.isSuccess()) {
            session.close();
            retry(attempt.cause().getMessage());
          }
        });
  }

  private Bootstrap bootstrap(BrokerConnection connection, SslContext security) {
    return new Bootstrap()
        .group(context.threads().loop())
        .channel(NioSocketChannel.class)
        .option(ChannelOption.ALLOCATOR, NetworkBuffers.POOL)
        .option(ChannelOption.TCP_NODELAY, true)
        .handler(
            new ChannelInitializer<SocketChannel>() {
              @Override
              protected void initChannel(SocketChannel channel) {
                if (security != null) {
                  channel
                      .pipeline()
                      .addLast(
                          security.newHandler(
                              channel.alloc(), options.url().host(), options.url().port()));
                }
                connection.install(channel.pipeline());
              }
            });
  }

  MqttMetrics.Messages messages() {
    return messages;
  }

  WriteScope writeScope() {
    return writeScope;
  }

  SparkplugHost sparkplug() {
    return sparkplug;
  }

  /** Returns the rebirth requests that must be published now. */
  List<MqttPublishMessage> takeRebirthRequests() {
    List<MqttPublishMessage> requests = new ArrayList<>();
    for (String topic : sparkplug.takeDueRequests()) {
      byte[] payload = SparkplugCodec.rebirthRequest(context.wallClock().nowMs());
      requests.add(
          MqttMessageBuilders.publish()
              .topicName(topic)
              .qos(MqttQoS.AT_MOST_ONCE)
              .payload(Unpooled.wrappedBuffer(payload))
              .build());
    }
    rebirthRequests.increment(requests.size());
    return requests;
  }

  /** Returns the state of the session that the broker has resumed or created. */
  Redeliveries.Scope connected(boolean sessionPresent) {
    if (version > 0) {
      LOG.info(
          "The MQTT broker {} has not accepted MQTT 5, so this connection uses 3.1.1",
          options.url());
    }
    version = 0;
    if (scope != null && !sessionPresent) {
      LOG.warn(
          "The MQTT broker {} has lost the session of client {}. Messages published since the"
              + " disconnection are missing. Enable persistence at the broker.",
          options.url(),
          options.clientId());
    }
    if (scope == null || !sessionPresent) {
      scope = context.redeliveries().newScope();
    }
    return scope;
  }

  /** Begins to follow the series of a new connection. */
  Listening listen(boolean sessionPresent) {
    boolean keptQueue = sessionPresent && !unreachable;
    unreachable = false;
    return context.outages().broker(keptQueue);
  }

  /** Records the QoS that the broker granted for each topic filter. */
  void subscribed(List<Integer> granted) {
    for (int i = 0; i < granted.size(); i++) {
      String topic = options.topics().get(i);
      if (granted.get(i) >= MqttQoS.FAILURE.value()) {
        LOG.warn(
            "The MQTT broker {} refused the subscription to {}. Check its access rules.",
            options.url(),
            topic);
      } else {
        LOG.info(
            "Subscribed to {} at the MQTT broker {} as client {} with QoS {}",
            topic,
            options.url(),
            options.clientId(),
            granted.get(i));
      }
    }
    subscribed = granted.stream().allMatch(code -> code < MqttQoS.FAILURE.value());
    if (subscribed) {
      problems.clear(ProblemCode.MQTT_BROKER);
    } else {
      problems.report(
          ProblemCode.MQTT_BROKER,
          options.url() + " has refused a subscription. Check its access rules.");
    }
    reconnectMs = RECONNECT.firstMs();
    logged.forgetAll();
  }

  /**
   * Records that the broker has not accepted a CONNECT packet. An older broker may answer an
   * unknown version in any way, so the failure counts only when every version has been tried.
   */
  void notAccepted(String cause) {
    version = (version + 1) % options.versions().size();
    if (version == 0) {
      unreachable = true;
      failed(cause);
    }
  }

  /** Records that the connection has ended or could not be made. */
  void failed(String cause) {
    subscribed = false;
    problems.report(ProblemCode.MQTT_BROKER, "not connected to " + options.url() + ": " + cause);
    if (!context.threads().loop().isShuttingDown() && logged.isNews(cause)) {
      LOG.warn("Not connected to the MQTT broker {}, retrying: {}", options.url(), cause);
    }
  }

  private void retry(String cause) {
    version = 0;
    unreachable = true;
    failed(cause);
    reconnectLater();
  }

  private void reconnectLater() {
    if (version > 0 && !context.threads().loop().isShuttingDown()) {
      attempt();
    } else if (!context.threads().loop().isShuttingDown()) {
      context.threads().loop().schedule(this::attempt, reconnectMs, TimeUnit.MILLISECONDS);
      reconnectMs = RECONNECT.following(reconnectMs);
    }
  }
}
