package io.sluice.datanode.mqtt;

import static io.netty.handler.codec.mqtt.MqttMessageType.CONNECT;
import static io.netty.handler.codec.mqtt.MqttMessageType.PUBACK;
import static io.netty.handler.codec.mqtt.MqttMessageType.SUBSCRIBE;
import static io.sluice.datanode.mqtt.MqttPeer.duplicate;
import static io.sluice.datanode.mqtt.MqttPeer.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.sluice.common.config.BrokerUrl;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.mqtt.sparkplug.TahuPayloads;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.storage.region.ApplyResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.tahu.message.model.Metric;
import org.eclipse.tahu.message.model.MetricDataType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The subscription against a broker that the test plays. */
@Tag("input")
@Tag("essential")
@Timeout(120)
class BrokerSubscriptionTest extends MqttFixture {

  private ServerSocket listener;
  private boolean started;
  private volatile Optional<String> isolation = Optional.empty();

  @BeforeEach
  void listen() throws Exception {
    listener = opened(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
    listener.setSoTimeout(60_000);
  }

  private void subscribe(String topic, String writeUser) throws Exception {
    started = true;
    service(LONG_TIMEOUT_MS)
        .subscribe(
            new BrokerOptions(
                new BrokerUrl(false, "127.0.0.1", listener.getLocalPort()),
                List.of(MqttVersion.MQTT_5, MqttVersion.MQTT_3_1_1),
                List.of(topic),
                "edge",
                new BrokerOptions.Account("reader", "secret"),
                writeUser),
            () -> null,
            () -> isolation,
            directory);
  }

  /** Accepts the next connection, by default of a subscription to {@code plant/#} as root. */
  private MqttPeer connection() throws Exception {
    if (!started) {
      subscribe("plant/#", "root");
    }
    return opened(new MqttPeer(listener.accept()));
  }

  private MqttPeer answer(MqttConnectReturnCode code) throws Exception {
    MqttPeer broker = connection();
    MqttConnectMessage connect = (MqttConnectMessage) broker.expect(CONNECT);
    assertThat(connect.variableHeader().isCleanSession()).isFalse();
    assertThat(connect.payload().userName()).isEqualTo("reader");
    broker.send(MqttMessageBuilders.connAck().returnCode(code).sessionPresent(true).build());
    return broker;
  }

  private MqttPeer accept(MqttQoS granted) throws Exception {
    MqttPeer broker = answer(MqttConnectReturnCode.CONNECTION_ACCEPTED);
    broker.expect(SUBSCRIBE);
    broker.send(MqttMessageBuilders.subAck().packetId(1).addGrantedQos(granted).build());
    return broker;
  }

  private boolean subscribed() {
    return cluster.meters.get("sluice.mqtt.broker.subscribed").gauge().value() == 1;
  }

  @Test
  void aMessageThatWasNotAcknowledgedIsStoredOnceAfterReconnecting() throws Exception {
    FakeRegionAccess region = region("root.plant");
    CompletableFuture<Void> disk = new CompletableFuture<>();
    region.onDisk = disk;
    MqttPeer first = accept(MqttQoS.AT_LEAST_ONCE);
    first.send(message(1, 1, "plant/t", "1"));
    eventually(() -> subscribed() && region.pointsOf("root.plant", "t") == 1);
    first.close();
    eventually(() -> !subscribed() && problems.has(ProblemCode.MQTT_BROKER));
    disk.complete(null);
    MqttPeer second = accept(MqttQoS.AT_LEAST_ONCE);
    eventually(() -> problems.messages().isEmpty());
    second.send(duplicate(1, 1, "plant/t", "1"));

    second.expect(PUBACK, 1);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0");
  }

  @Test
  void aWaitingCopyLeavesTheSessionToTheOriginalUntilItIsConfirmed() throws Exception {
    isolation = Optional.of("this copy waits");
    subscribe("plant/#", "root");
    eventually(() -> problems.messages().toString().contains("this copy waits"));
    listener.setSoTimeout(1);
    assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class);

    isolation = Optional.empty();
    listener.setSoTimeout(60_000);
    accept(MqttQoS.AT_LEAST_ONCE);
    eventually(() -> subscribed() && problems.messages().isEmpty());
  }

  private static MqttMessage birth(String topic, long seq, Metric... metrics) throws IOException {
    byte[] payload =
        TahuPayloads.encode("NBIRTH", TahuPayloads.payload(seq, NOW_MS + seq, metrics));
    return MqttMessageBuilders.publish()
        .topicName("spBv1.0/g/" + topic)
        .qos(MqttQoS.AT_MOST_ONCE)
        .payload(Unpooled.wrappedBuffer(payload))
        .build();
  }

  @Test
  void aRejectedValueHasABadQualityAndAMissingDeviceGoesOfflineWithoutAMessage() throws Exception {
    subscribe("spBv1.0/g/#", "root");
    accept(MqttQoS.AT_LEAST_ONCE)
        .send(
            birth("NBIRTH/n", 0),
            birth("DBIRTH/n/d", 1, TahuPayloads.metric("v", null, MetricDataType.Int32, 1)),
            birth(
                "DBIRTH/n/d",
                2,
                TahuPayloads.metric("v", null, MetricDataType.Double, 1.5),
                TahuPayloads.metric("w", null, MetricDataType.Int32, 1)),
            birth("NBIRTH/n", 0));
    eventually(() -> messages("stored") == 3);
    assertThat(points("root.g.n.d", "v@quality")).containsExactly("1=192", "2=0");
    assertThat(points("root.g.n.d", "w@quality")).containsExactly("2=192");
    assertThat(rows("SHOW SAMPLING root.g.n.d.w"))
        .containsExactly("root.g.n.d.w on change - sparkplug true");

    elapsedMs.addAndGet(LONG_TIMEOUT_MS);
    eventually(() -> points("root.g.n.d", "@online").toString().endsWith("=false]"));
    assertThat(messages("stored")).isEqualTo(3);
  }

  private static Metric reading(int value, long timeMs) throws Exception {
    Metric metric =
        TahuPayloads.historical(
            timeMs, TahuPayloads.metric("v", null, MetricDataType.Int32, value));
    metric.setHistorical(false);
    return metric;
  }

  private void insert(long timeMs, int value) throws Exception {
    cluster
        .executor()
        .execute(
            "INSERT INTO root.g.n(time, v) VALUES (%d, %d)".formatted(timeMs, value),
            new StatementContext("root", ZoneOffset.UTC));
  }

  @Test
  void aTimestampThatMayHaveStoodStillOrIsSubstitutedReplacesNoValue() throws Exception {
    insert(NOW_MS - 5, 1);
    insert(NOW_MS + 2, 2);
    subscribe("spBv1.0/g/#", "root");
    accept(MqttQoS.AT_LEAST_ONCE)
        .send(
            birth("NBIRTH/n", 0, reading(30, NOW_MS - 5)),
            birth("NDATA/n", 1, reading(30, NOW_MS - 5)),
            birth("NDATA/n", 2, reading(40, NOW_MS - 5)),
            birth("NDATA/n", 3, TahuPayloads.withQuality(0, reading(30, NOW_MS - 5))));

    eventually(() -> messages("stored") + messages("rejected") == 4);
    assertThat(points("root.g.n", "v")).containsExactly("-5=1.0", "2=2.0", "3=30.0");
  }

  @Test
  void aMetricWithoutAnyTimestampSkipsAStoredPoint() throws Exception {
    insert(NOW_MS, 1);
    var untimed =
        TahuPayloads.payload(0L, 0, TahuPayloads.metric("v", null, MetricDataType.Int32, 2));
    untimed.setTimestamp(null);
    subscribe("spBv1.0/g/#", "root");
    accept(MqttQoS.AT_LEAST_ONCE)
        .send(
            MqttMessageBuilders.publish()
                .topicName("spBv1.0/g/NBIRTH/n")
                .qos(MqttQoS.AT_MOST_ONCE)
                .payload(Unpooled.wrappedBuffer(TahuPayloads.encode("NBIRTH", untimed)))
                .build());

    eventually(() -> messages("stored") == 1);
    assertThat(points("root.g.n", "v")).containsExactly("0=1.0", "1=2.0");
  }

  private static String naming(String device) {
    return "{'device':'%s','measurements':['v'],'values':[1]}".formatted(device).replace('\'', '"');
  }

  @Test
  void asRootAMessageWritesOnlyBelowItsTopic() throws Exception {
    subscribe("$share/sluice/plant/#", "root");
    MqttPeer broker = accept(MqttQoS.AT_LEAST_ONCE);

    broker.send(
        message(1, 1, "plant/a", naming("root.billing.d")),
        message(1, 2, "plant/a", naming("root.plant.b")),
        message(1, 3, "plant/a", naming("root.plant.a")),
        message(1, 4, "plant/a", "b w=1"));

    eventually(() -> messages("rejected") == 2 && messages("stored") == 2);
    assertThat(points("root.billing.d", "v")).isEmpty();
    assertThat(points("root.plant.b", "*")).isEmpty();
    assertThat(points("root.plant.a", "v")).hasSize(1);
    assertThat(points("root.plant.a.b", "w")).hasSize(1);
  }

  @Test
  void asRootTheOlderTopicsOfASessionAreRejected() throws Exception {
    MqttPeer broker = accept(MqttQoS.AT_LEAST_ONCE);

    broker.send(
        birth("NBIRTH/n", 0, TahuPayloads.metric("v", null, MetricDataType.Int32, 1)),
        message(1, 1, "billing/v", "1"),
        message(1, 2, "root.billing.v", "1"));

    broker.expect(PUBACK, 1);
    broker.expect(PUBACK, 2);
    eventually(() -> messages("rejected") == 3);
    assertThat(points("root", "**")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"#", "+/t", "/#", "//+/t", "root/#", "spBv1.0/#", "$share/g/#", "$queue/+/t"})
  void asRootNoWildcardMaySelectTheDatabase(String filter) throws Exception {
    subscribe(filter, "root");

    assertThat(problems.messages().toString()).contains("any database", "mqtt_path_prefix");
    assertThat(subscribed()).isFalse();
    listener.setSoTimeout(200);
    assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class);
  }

  @Test
  void onlyItsPrivilegesLimitAnotherUser() throws Exception {
    cluster.grant("sensors", "root.plant.**", Privilege.INSERT_TIMESERIES);
    subscribe("#", "sensors");
    MqttPeer broker = accept(MqttQoS.AT_LEAST_ONCE);

    broker.send(message(1, 1, "anything", naming("root.plant.b")));
    broker.expect(PUBACK, 1);
    broker.send(message(1, 2, "anything", naming("root.billing.d")));
    broker.expect(PUBACK, 2);

    assertThat(points("root.billing.d", "v")).isEmpty();
    assertThat(points("root.plant.b", "v")).hasSize(1);
  }

  @Test
  void retriesForAsLongAsAFailureLasts() throws Exception {
    FakeRegionAccess region = region("root.plant");
    region.beforeEach =
        () -> {
          if (count("sluice.mqtt.retries") < 2) {
            elapsedMs.addAndGet(LONG_TIMEOUT_MS);
            region.answerNext(new ApplyResult.Refused(StatusCode.READ_ONLY, "the disk is full"));
          }
        };
    MqttPeer broker = accept(MqttQoS.AT_LEAST_ONCE);

    broker.send(message(1, 1, "plant/t", "1"));

    broker.expect(PUBACK, 1);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0");
  }

  @Test
  void skipsMalformedOversizedAndRetainedMessages() throws Exception {
    MqttPeer broker = accept(MqttQoS.AT_LEAST_ONCE);

    broker.send(
        message(1, 1, "plant/t", "warm"),
        message(1, 2, "plant/t", "2" + " ".repeat(3 * MESSAGE_BYTES_MAX)),
        message(1, 3, "plant/t", "3", false, true),
        message(1, 4, "plant/t", "4"));

    for (int id = 1; id <= 4; id++) {
      broker.expect(PUBACK, id);
    }
    assertThat(points("root.plant", "t")).containsExactly("0=4.0");
    assertThat(messages("rejected")).isEqualTo(2);
    assertThat(messages("stored")).isEqualTo(1);
  }

  @Test
  void aRefusedLoginOrTopicIsNotASubscription() throws Exception {
    answer(MqttConnectReturnCode.CONNECTION_REFUSED_NOT_AUTHORIZED).expectClosed();
    MqttPeer broker = accept(MqttQoS.FAILURE);
    broker.send(message(1, 1, "plant/t", "1"));
    broker.expect(PUBACK, 1);

    assertThat(subscribed()).isFalse();
  }

  @Test
  void rulesDecideWhichRetainedMessagesCount() throws Exception {
    rules =
        Rules.parse(
            "[plant/all]\nretained = store\n[plant/new]\nretained = changed\n[#]\nignore = true");
    MqttPeer broker = accept(MqttQoS.AT_LEAST_ONCE);
    int id = 0;

    for (String topic : List.of("plant/all", "plant/new", "plant/none")) {
      for (String value : List.of("1", "1", "2", "1")) {
        broker.send(message(1, ++id, topic, value, false, true));
        broker.expect(PUBACK, id);
      }
    }
    broker.send(message(1, ++id, "plant/new", "1"));
    broker.expect(PUBACK, id);

    assertThat(points("root.plant", "`all`")).hasSize(4);
    assertThat(points("root.plant", "new")).containsExactly("0=1.0", "1=2.0", "2=1.0", "3=1.0");
    assertThat(messages("ignored")).isEqualTo(5);
  }

  @Test
  void aChangedRetainedMessageIsStoredAfterAFailure() throws Exception {
    rules = Rules.parse("[#]\nretained = changed");
    FakeRegionAccess region = region("root.plant");
    region.beforeEach =
        () -> {
          if (count("sluice.mqtt.retries") == 0) {
            region.answerNext(new ApplyResult.Refused(StatusCode.READ_ONLY, "the disk is full"));
          }
        };
    MqttPeer broker = accept(MqttQoS.AT_LEAST_ONCE);

    broker.send(message(1, 1, "plant/t", "1", false, true));

    broker.expect(PUBACK, 1);
    assertThat(count("sluice.mqtt.retries")).isPositive();
    assertThat(points("root.plant", "t")).containsExactly("0=1.0");
  }

  @Test
  void asksForALargeWindowAndFallsBackForAnOlderBroker() throws Exception {
    MqttPeer first = connection();
    MqttProperties asked =
        ((MqttConnectMessage) first.expect(CONNECT)).variableHeader().properties();
    assertThat(asked.getProperty(MqttProperties.RECEIVE_MAXIMUM).value()).isEqualTo(1_000);
    assertThat(asked.getProperty(MqttProperties.SESSION_EXPIRY_INTERVAL).value()).isEqualTo(-1);
    first.sendBytes(new byte[] {0x20, 2, 0, 1});

    MqttPeer second = connection();
    assertThat(((MqttConnectMessage) second.expect(CONNECT)).variableHeader().version())
        .isEqualTo(4);
    assertThat(problems.messages()).isEmpty();
    second.close();
    eventually(() -> problems.has(ProblemCode.MQTT_BROKER));
  }
}
