package io.sluice.datanode.mqtt;

import static io.netty.handler.codec.mqtt.MqttMessageType.CONNACK;
import static io.netty.handler.codec.mqtt.MqttMessageType.DISCONNECT;
import static io.netty.handler.codec.mqtt.MqttMessageType.PUBACK;
import static io.netty.handler.codec.mqtt.MqttMessageType.PUBCOMP;
import static io.netty.handler.codec.mqtt.MqttMessageType.PUBREC;
import static io.netty.handler.codec.mqtt.MqttMessageType.SUBACK;
import static io.netty.handler.codec.mqtt.MqttVersion.MQTT_3_1_1;
import static io.netty.handler.codec.mqtt.MqttVersion.MQTT_5;
import static io.sluice.datanode.mqtt.MqttPeer.duplicate;
import static io.sluice.datanode.mqtt.MqttPeer.message;
import static io.sluice.datanode.mqtt.MqttPeer.release;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttConnAckVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.datanode.session.Sessions;
import io.sluice.storage.region.ApplyResult;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** MQTT clients against a real port. */
@Tag("input")
@Tag("essential")
@Timeout(120)
class MqttListenerTest extends MqttFixture {
  private static final ApplyResult NO_LEADER =
      new ApplyResult.Unavailable(StatusCode.DISPATCH_ERROR, "no leader");

  private int port;

  private void listen(long timeoutMs) throws Exception {
    MqttService service = service(timeoutMs);
    port = service.listen("127.0.0.1", 0, 100, () -> PortSecurity.NONE);
  }

  private MqttPeer open() throws Exception {
    if (port == 0) {
      listen(LONG_TIMEOUT_MS);
    }
    return opened(new MqttPeer(new Socket(InetAddress.getLoopbackAddress(), port)));
  }

  private static MqttMessageBuilders.ConnectBuilder login(MqttVersion version, String user) {
    return MqttMessageBuilders.connect()
        .protocolVersion(version)
        .clientId("")
        .cleanSession(true)
        .username(user)
        .password(user.getBytes(UTF_8));
  }

  private static MqttConnAckVariableHeader connect(
      MqttPeer peer, MqttMessageBuilders.ConnectBuilder login) throws Exception {
    peer.send(login.build());
    return (MqttConnAckVariableHeader) peer.expect(CONNACK).variableHeader();
  }

  private MqttPeer connect(MqttMessageBuilders.ConnectBuilder login) throws Exception {
    MqttPeer peer = open();
    assertThat(connect(peer, login).connectReturnCode().byteValue()).isZero();
    return peer;
  }

  private MqttPeer client(MqttVersion version) throws Exception {
    return connect(login(version, "root"));
  }

  private MqttPeer persistentClient() throws Exception {
    return connect(login(MQTT_3_1_1, "root").clientId("gateway").cleanSession(false));
  }

  private static String reason(MqttProperties properties) {
    return (String) properties.getProperty(MqttProperties.REASON_STRING).value();
  }

  private static void assertDisconnected(MqttPeer peer, int reasonCode, String reason)
      throws Exception {
    var header =
        (MqttReasonCodeAndPropertiesVariableHeader) peer.expect(DISCONNECT).variableHeader();
    assertThat(header.reasonCode()).isEqualTo((byte) reasonCode);
    assertThat(reason(header.properties())).contains(reason);
    peer.expectClosed();
  }

  private double disconnects(String cause) {
    return count("sluice.mqtt.disconnects", "cause", cause);
  }

  @Test
  void acknowledgesInOrderAndOnlyWhenDurable() throws Exception {
    FakeRegionAccess region = region("root.plant");
    CompletableFuture<Void> disk = new CompletableFuture<>();
    region.onDisk = disk;
    MqttPeer client = client(MQTT_3_1_1);

    client.send(message(1, 7, "plant/t", "21"), message(2, 8, "plant/t", "21.5"));
    client.send(message(0, 0, "plant/t", "22"), message(1, 9, "plant/t", "22.5"));
    eventually(() -> region.pointsOf("root.plant", "t") > 0);
    client.ping();
    disk.complete(null);

    client.expect(PUBACK, 7);
    client.expect(PUBREC, 8);
    client.expect(PUBACK, 9);
    client.send(release(8));
    client.expect(PUBCOMP, 8);
    assertThat(points("root.plant", "t")).containsExactly("0=21.0", "1=21.5", "2=22.0", "3=22.5");
    assertThat(messages("stored")).isEqualTo(4);
  }

  @Test
  void stopsReadingOneClientWhileItsWritesWaitAndServesOthers() throws Exception {
    CompletableFuture<Void> disk = new CompletableFuture<>();
    FakeRegionAccess region = region("root.slow");
    region.onDisk = disk;
    MqttPeer client = client(MQTT_3_1_1);
    String payload = "1" + " ".repeat(1_000);
    for (int id = 1; id <= 50; id++) {
      client.send(message(1, id, "slow/t", payload));
    }
    client.send(MqttMessage.PINGREQ);

    MqttPeer other = client(MQTT_3_1_1);
    other.send(message(1, 1, "fast/t", "1"));
    other.expect(PUBACK, 1);
    disk.complete(null);

    client.expect(PUBACK, 1); // Not PINGRESP: the ping had not been read.
    eventually(() -> region.pointsOf("root.slow", "t") == 50);
  }

  @Test
  void aSeriesOfAnotherTypeCostsOneLogEntryPerMessageAfterTheFirst() throws Exception {
    MqttPeer client = client(MQTT_3_1_1);
    String declared =
        "{\"device\":\"root.plant\",\"measurements\":[\"t\",\"day\"],"
            + "\"values\":[20,\"2024-02-29\"],\"datatypes\":[\"FLOAT\",\"DATE\"]}";
    client.send(message(1, 1, "plant/t", declared), message(1, 2, "plant/t", "21"));
    client.expect(PUBACK, 1);
    client.expect(PUBACK, 2);
    int entries = region("root.plant").entries.size();

    client.send(message(1, 3, "plant/t", "21.5"));
    client.expect(PUBACK, 3);
    client.send(message(1, 4, "plant/t", declared));
    client.expect(PUBACK, 4);

    assertThat(region("root.plant").entries).hasSize(entries + 2);
    assertThat(points("root.plant", "t")).containsExactly("0=20.0", "1=21.0", "2=21.5", "3=20.0");
    assertThat(points("root.plant", "`day`")).containsExactly("0=20240229", "3=20240229");
  }

  @Test
  void storesWhatAClientSentJustBeforeItLeft() throws Exception {
    MqttPeer client = client(MQTT_3_1_1);
    for (int i = 0; i < 900; i++) {
      client.send(message(0, 0, "plant/t", Integer.toString(i)));
    }
    client.send(MqttMessage.DISCONNECT);
    client.close();

    eventually(() -> messages("stored") == 900);
    assertThat(points("root.plant", "t")).hasSize(900).endsWith("899=899.0");
  }

  @Test
  void retriesATemporaryFailureWithTheSameTimestamp() throws Exception {
    FakeRegionAccess region = region("root.plant");
    region.answerNext(NO_LEADER);
    MqttPeer client = client(MQTT_3_1_1);

    client.send(message(1, 1, "plant/t", "1"), message(1, 2, "plant/t", "2"));

    client.expect(PUBACK, 1);
    client.expect(PUBACK, 2);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "1=2.0");
    assertThat(count("sluice.mqtt.retries")).isEqualTo(1);
  }

  @Test
  void disconnectsWithoutAcknowledgementIfAFailureLasts() throws Exception {
    FakeRegionAccess region = region("root.plant");
    MqttPeer client = client(MQTT_5);
    region.beforeEach =
        () -> {
          region.answerNext(NO_LEADER);
          elapsedMs.addAndGet(LONG_TIMEOUT_MS);
        };

    client.send(message(1, 1, "plant/t", "1"));

    assertDisconnected(client, 0x89, "no leader");
    eventually(() -> messages("abandoned") == 1);
  }

  @Test
  void mqtt5ReportsARejectionAndContinues() throws Exception {
    cluster.grant("ann", "root.plant.**", Privilege.INSERT_TIMESERIES);
    CompletableFuture<Void> disk = new CompletableFuture<>();
    region("root.plant").onDisk = disk;
    MqttPeer client = connect(login(MQTT_5, "ann"));

    client.send(message(1, 1, "plant/t", "1"), message(1, 2, "plant/t", "{\"a\":"));
    client.send(message(2, 3, "office/t", "3"), message(1, 4, "plant/t", "true"));
    client.send(message(1, 5, "plant/t", "5"));
    client.ping(); // The last four messages now share a batch.
    disk.complete(null);

    assertThat(client.expect(PUBACK, 1).reasonCode()).isZero();
    var malformed = client.expect(PUBACK, 2);
    assertThat(malformed.reasonCode()).isEqualTo((byte) 0x99);
    assertThat(reason(malformed.properties())).contains("plant/t", "line 1");
    assertThat(client.expect(PUBREC, 3).reasonCode()).isEqualTo((byte) 0x87);
    assertThat(client.expect(PUBACK, 4).reasonCode()).isEqualTo((byte) 0x83);
    assertThat(client.expect(PUBACK, 5).reasonCode()).isZero();
    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "2=5.0");
    assertThat(messages("rejected")).isEqualTo(3);
    assertThat(count("sluice.writes.rejected", "code", "303")).isEqualTo(1);
    assertThat(count("sluice.writes.rejected", "code", "803")).isEqualTo(1);
  }

  @Test
  void mqtt311ReportsARejectionByClosingButIsNotBlockedByIt() throws Exception {
    MqttPeer first = persistentClient();
    first.send(message(1, 1, "plant/t", "warm"));
    first.expectClosed();
    assertThat(disconnects("rejected_message")).isEqualTo(1);

    MqttPeer second = persistentClient();
    second.send(message(1, 2, "plant/t", "cold"));
    second.expect(PUBACK, 2);
    elapsedMs.addAndGet(60_000);
    second.send(duplicate(1, 1, "plant/t", "warm"), message(1, 3, "plant/t", "1"));
    second.expect(PUBACK, 1);
    second.expect(PUBACK, 3);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0");
  }

  @Test
  void aRedeliveredMessageAddsNoPoint() throws Exception {
    FakeRegionAccess region = region("root.plant");
    MqttPeer first = persistentClient();
    first.send(message(2, 1, "plant/t", "1"));
    first.expect(PUBREC, 1);
    CompletableFuture<Void> disk = new CompletableFuture<>();
    region.onDisk = disk;
    first.send(message(1, 2, "plant/t", "2"));
    first.ping();
    nowMs.addAndGet(500);

    MqttPeer second = open();
    second.send(login(MQTT_3_1_1, "root").clientId("gateway").cleanSession(false).build());
    first.expectClosed();
    disk.complete(null);
    var accepted = (MqttConnAckVariableHeader) second.expect(CONNACK).variableHeader();
    assertThat(accepted.isSessionPresent()).isTrue();
    second.send(duplicate(2, 1, "plant/t", "1"), duplicate(1, 2, "plant/t", "2"));
    second.expect(PUBREC, 1);
    second.expect(PUBACK, 2);
    second.send(release(1));
    second.expect(PUBCOMP, 1);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "1=2.0");

    // The identifiers are free again, and the first transmissions of these messages were lost.
    second.send(duplicate(2, 1, "plant/t", "3"), duplicate(1, 2, "plant/t", "4"));
    second.expect(PUBREC, 1);
    second.expect(PUBACK, 2);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "1=2.0", "500=3.0", "501=4.0");
  }

  @Test
  void oneUserCannotTakeOverTheClientOfAnother() throws Exception {
    MqttPeer client = persistentClient();
    connect(login(MQTT_3_1_1, "ann").clientId("gateway"));

    client.ping();
  }

  @Test
  void refusesWrongAndMissingCredentials() throws Exception {
    byte[] wrong = "guess".getBytes(UTF_8);

    assertThat(
            Arrays.asList(
                connect(open(), login(MQTT_3_1_1, "root").password(wrong)),
                connect(open(), login(MQTT_5, "root").password(wrong)),
                connect(open(), MqttMessageBuilders.connect().clientId("anonymous"))))
        .extracting(answer -> answer.connectReturnCode().byteValue() & 0xFF)
        .containsExactly(0x04, 0x86, 0x05);
    eventually(() -> disconnects("login") == 3);
  }

  @Test
  void storesNothingThatFollowsAFailedLogin() throws Exception {
    MqttPeer client = open();
    byte[] login = client.encode(login(MQTT_3_1_1, "root").password(new byte[1]).build());
    byte[] message = client.encode(message(1, 1, "plant/t", "1"));
    byte[] both = Arrays.copyOf(login, login.length + message.length);
    System.arraycopy(message, 0, both, login.length, message.length);

    client.sendBytes(both);

    client.expect(CONNACK);
    client.expectClosed();
    assertThat(cluster.databases).isEmpty();
  }

  @Test
  void loginsThatKeepFailingAreAProblemAndAreLoggedOnceAMinute() throws Exception {
    var logger = (Logger) LoggerFactory.getLogger(Sessions.class);
    var log = new ListAppender<ILoggingEvent>();
    log.start();
    logger.addAppender(log);
    opened.add(() -> logger.detachAppender(log));

    for (int attempt = 0; attempt < 5; attempt++) {
      assertThat(sessions.writeProblems().rejections()).isEmpty();
      elapsedMs.addAndGet(20_000);
      MqttPeer client = open();
      client.sendBytes(client.encode(login(MQTT_3_1_1, "root").password(new byte[1]).build()));
      client.expect(CONNACK);
      client.expectClosed();
    }

    assertThat(sessions.writeProblems().rejections())
        .singleElement()
        .asString()
        .contains("MQTT", "127.0.0.1", "password");
    assertThat(log.list).hasSize(2);
  }

  @Test
  void disconnectsADroppedUserWithoutAcknowledgement() throws Exception {
    MqttPeer client = persistentClient();
    droppedUsers.add("root");

    client.send(duplicate(1, 1, "plant/t", "1"));

    client.expectClosed();
    assertThat(disconnects("login")).isEqualTo(1);
  }

  @Test
  void refusesSubscriptions() throws Exception {
    MqttPeer client = client(MQTT_3_1_1);

    client.send(
        MqttMessageBuilders.subscribe()
            .messageId(1)
            .addSubscription(MqttQoS.AT_MOST_ONCE, "#")
            .build());

    assertThat(((MqttSubAckMessage) client.expect(SUBACK)).payload().reasonCodes())
        .containsExactly(0x80);
    client.ping();
  }

  @Test
  void anOversizedMessageIsRejectedAndBlocksNoOther() throws Exception {
    String large = "1".repeat(2 * MESSAGE_BYTES_MAX);
    MqttPeer client = client(MQTT_5);
    client.send(message(1, 1, "plant/t", large), message(1, 2, "plant/t", "1"));

    assertThat(reason(client.expect(PUBACK, 1).properties()))
        .contains("mqtt_max_message_size=" + MESSAGE_BYTES_MAX);
    assertThat(client.expect(PUBACK, 2).reasonCode()).isZero();

    MqttPeer first = persistentClient();
    first.send(message(1, 1, "plant/t", "1".repeat(MESSAGE_BYTES_MAX)));
    first.expectClosed();
    MqttPeer second = persistentClient();
    second.send(message(1, 1, "plant/t", large));
    second.expect(PUBACK, 1);
    assertThat(disconnects("too_large")).isEqualTo(1);
  }

  @Test
  void mqtt311IsNotDisconnectedIfThatWouldStoreAPointTwice() throws Exception {
    CompletableFuture<Void> disk = new CompletableFuture<>();
    region("root.plant").onDisk = disk;
    MqttPeer client = client(MQTT_3_1_1);
    client.send(message(1, 1, "plant/t", "1"), message(1, 2, "plant/t", "{oops"));
    client.send(message(1, 3, "plant/t", "3"));
    client.ping();
    disk.complete(null);
    for (int id = 1; id <= 3; id++) {
      client.expect(PUBACK, id);
    }
    client.send(message(1, 4, "plant", "{\"t\":\"72F\",\"u\":4}"));
    client.expect(PUBACK, 4);

    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "1=3.0");
    assertThat(messages("rejected")).isEqualTo(2);
  }

  /** Returns the reason of the rejection, or null. Single quotes stand for double quotes. */
  private static String publish(MqttPeer client, String topic, String payload) throws Exception {
    client.send(message(1, 1, topic, payload.replace('\'', '"')));
    var reply = client.expect(PUBACK, 1);
    return reply.reasonCode() == 0 ? null : reason(reply.properties());
  }

  @Test
  void aReadingIsReplacedOnlyByOneWithItsOwnTimeAndTopic() throws Exception {
    MqttPeer client = client(MQTT_5);

    assertThat(publish(client, "plant", "[{'ts':1700000000,'t':1},{'ts':1700000000,'t':2,'u':2}]"))
        .contains("root.plant.t", "its message has another value", "{tag}");
    assertThat(publish(client, "plant", "{'ts':1700000000,'u':3}")).isNull();
    assertThat(publish(client, "/plant", "{'ts':1700000000,'u':3}")).isNull();
    assertThat(publish(client, "plant/", "{'ts':1700000000,'u':4}")).contains("another topic");

    assertThat(points("root.plant", "t")).containsExactly("0=1.0");
    assertThat(points("root.plant", "u")).containsExactly("0=3.0");
    assertThat(count("sluice.writes.rejected", "code", "690")).isEqualTo(2);
    assertThat(messages("rejected")).isEqualTo(2);
  }

  @Test
  void theValuesOfTwoTagsDoNotReplaceEachOther() throws Exception {
    MqttPeer client = client(MQTT_5);
    String reading = "{'ts':1700000000,'tag':'%s','value':%d}";

    assertThat(publish(client, "plant", reading.formatted("flow", 1))).isNull();
    assertThat(publish(client, "plant", reading.formatted("flow", 2))).isNull();
    assertThat(publish(client, "plant", reading.formatted("level", 3))).contains("{tag}");

    assertThat(points("root.plant", "value")).containsExactly("0=2.0");
  }

  @Test
  void everyFormatRefusesATimeThatRoundingWouldMerge() throws Exception {
    MqttPeer client = client(MQTT_5);
    List<String> formats =
        List.of(
            "{'ts':1700000000.000%1$d,'m':{'%2$s':%1$d}}",
            "{'ts':'2023-11-14T22:13:20.000%1$dZ','m':{'%2$s':%1$d}}",
            "m %2$s=%1$d 1700000000000%1$d00",
            "{'device':'root.plant.m','timestamp':1700000000000.%1$d,'measurements':['%2$s'],'values':[%1$d.0]}");
    for (String format : formats) {
      String name = "s" + formats.indexOf(format);

      assertThat(publish(client, "plant", format.formatted(2, name))).isNull();
      assertThat(publish(client, "plant", format.formatted(5, name))).contains("milliseconds");
      assertThat(publish(client, "plant", format.formatted(2, name))).isNull();
      assertThat(points("root.plant.m", name)).as(format).containsExactly("0=2.0");
    }
  }

  @Test
  void aSkippedLocalTimeDoesNotShareThePointOfTheNextHour() throws Exception {
    rules = Rules.parse("[plant]\ntime_zone = Europe/Berlin");
    MqttPeer client = client(MQTT_5);

    assertThat(publish(client, "plant", "{'time':'2023-03-26T02:30:00','t':1}")).isNull();
    assertThat(publish(client, "plant", "{'time':'2023-03-26T03:30:00','t':2}"))
        .contains("daylight saving");
  }

  @Test
  void readingsWithoutTimestampsAreAllStoredOnceWhateverTheirTopics() throws Exception {
    MqttPeer client = client(MQTT_5);
    publish(client, "plant/t", "1");
    region("root.plant").answerNext(NO_LEADER);

    assertThat(publish(client, "plant", "[{'time':12.5,'t':2},{'time':12.5,'t':3}]")).isNull();
    assertThat(publish(client, "plant//t", "4")).isNull();

    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "1=2.0", "2=3.0", "3=4.0");
    assertThat(points("root.plant", "`time`")).containsExactly("1=12.5", "2=12.5");
  }

  @Test
  void anOldClientThatRepeatsACollisionLearnsOfItOnceAndGoesOn() throws Exception {
    String tags = "[{\"ts\":1700000000,\"t\":1},{\"ts\":1700000000,\"t\":2}]";
    MqttPeer first = persistentClient();
    first.send(message(1, 1, "plant", tags));
    first.expectClosed();

    MqttPeer second = persistentClient();
    second.send(duplicate(1, 1, "plant", tags));
    second.expect(PUBACK, 1);
    second.send(message(1, 2, "plant", "{\"ts\":1700000001,\"t\":3}"));
    second.expect(PUBACK, 2);

    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "1000=3.0");
  }

  @Test
  void qos2RecognizesARedeliveryWithoutItsFlag() throws Exception {
    MqttPeer client = persistentClient();
    for (String payload : List.of("1", "1", "2")) {
      client.send(message(2, 1, "plant/t", payload));
      client.expect(PUBREC, 1);
    }

    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "1=2.0");
  }

  @Test
  void largeMessagesShareALimitedBudgetThatSmallOnesDoNotNeed() throws Exception {
    String large = "1" + " ".repeat(MESSAGE_BYTES_MAX - 100);
    MqttPeer[] stalled = {client(MQTT_3_1_1), client(MQTT_3_1_1)};
    for (MqttPeer client : stalled) {
      client.sendBytes(Arrays.copyOf(client.encode(message(1, 1, "plant/t", large)), 100));
    }
    MqttPeer client = client(MQTT_3_1_1);
    client.send(message(1, 1, "plant/t", "1"));
    client.expect(PUBACK, 1);

    stalled[0].close();
    for (int id = 2; id < 6; id++) {
      client.send(message(1, id, "plant/t", large));
      client.expect(PUBACK, id);
    }
  }

  @Test
  void closesConnectionsThatStall() throws Exception {
    listen(100);
    MqttPeer silent = open();
    MqttPeer halfway = open();
    halfway.sendBytes(new byte[] {0x10, 100, 0});

    silent.expectClosed();
    halfway.expectClosed();
    assertThat(disconnects("timeout")).isEqualTo(2);
  }

  @Test
  void closesAConnectionThatMissesItsKeepAlive() throws Exception {
    assertDisconnected(connect(login(MQTT_5, "root").keepAlive(1)), 0x8D, "keep-alive");
  }

  @Test
  void closesOtherProtocolsAndMalformedPackets() throws Exception {
    MqttPeer browser = open();
    browser.sendBytes("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
    browser.expectClosed();

    MqttPeer client = client(MQTT_5);
    client.sendBytes(new byte[] {0x30, 3, 0, 50, 'a'});
    assertDisconnected(client, 0x82, "exceed its length");
    assertThat(disconnects("protocol")).isEqualTo(2);
  }

  @Test
  void damagedPacketsLeakNoConnectionAndNoMemory() throws Exception {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      try (MqttPeer client = client(i % 2 == 0 ? MQTT_5 : MQTT_3_1_1)) {
        byte[] packet = client.encode(message(1, 1, "plant/t", "{\"a\":1}"));
        for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
          packet[random.nextInt(packet.length)] = (byte) random.nextInt();
        }
        client.sendBytes(packet);
      }
    }

    eventually(() -> cluster.meters.get("sluice.mqtt.connections").gauge().value() == 0);
    MqttPeer client = client(MQTT_3_1_1);
    client.send(message(1, 1, "other/t", "1" + " ".repeat(MESSAGE_BYTES_MAX - 100)));
    client.expect(PUBACK, 1);
  }

  private MqttPeer clientWithDeferredMessage() throws Exception {
    syncWindowMs = (int) LONG_TIMEOUT_MS;
    MqttPeer steady = client(MQTT_3_1_1);
    elapsedMs.addAndGet(LONG_TIMEOUT_MS);
    steady.send(message(1, 1, "plant/t", "1"));
    steady.expect(PUBACK, 1);
    elapsedMs.addAndGet(LONG_TIMEOUT_MS / 2);
    nowMs.addAndGet(10);
    steady.send(message(1, 2, "plant/t", "2"));
    steady.ping();
    return steady;
  }

  @Test
  void aStopAcknowledgesTheDeferredMessagesThatItStores() throws Exception {
    MqttPeer steady = clientWithDeferredMessage();
    threads.close();
    steady.expect(PUBACK, 2);
    assertThat(points("root.plant", "t")).hasSize(2);
  }

  @Test
  void deferredMessagesAreAcknowledgedWhenTheyAreDurableAndKeepTheirTimes() throws Exception {
    MqttPeer steady = clientWithDeferredMessage();

    nowMs.addAndGet(10);
    MqttPeer other = client(MQTT_3_1_1);
    other.send(message(1, 1, "plant/t", "3"));
    other.expect(PUBACK, 1);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "20=3.0");

    FakeRegionAccess region = region("root.plant");
    CompletableFuture<Void> disk = new CompletableFuture<>();
    region.onDisk = disk;
    elapsedMs.addAndGet(1_000);
    nowMs.addAndGet(10);
    other.send(message(0, 0, "plant/t", "4"), MqttMessage.DISCONNECT);
    eventually(() -> region.pointsOf("root.plant", "t") == 4);
    steady.ping();
    disk.complete(null);
    steady.expect(PUBACK, 2);
    assertThat(points("root.plant", "t")).containsExactly("0=1.0", "10=2.0", "20=3.0", "30=4.0");
  }

  @Test
  void anOversizedMessageWithLongPropertiesBlocksNoOther() throws Exception {
    var properties = new MqttProperties();
    properties.add(new MqttProperties.UserProperty("k".repeat(60_000), "v".repeat(60_000)));
    MqttPeer client = client(MQTT_5);
    client.send(
        MqttMessageBuilders.publish()
            .topicName("plant/t")
            .qos(MqttQoS.AT_LEAST_ONCE)
            .messageId(1)
            .properties(properties)
            .payload(Unpooled.EMPTY_BUFFER)
            .build(),
        message(1, 2, "plant/t", "1"));
    assertThat(reason(client.expect(PUBACK, 1).properties())).contains("mqtt_max_message_size");
    assertThat(client.expect(PUBACK, 2).reasonCode()).isZero();
  }

  @Test
  void theFirstPointsOfASeriesDecideItsSampling() throws Exception {
    MqttPeer client = client(MQTT_5);
    long start = NOW_MS - 1_000_000;
    for (int i = 0; i < 25; i++) {
      String reading = "{'ts':%d,'%s':%s}";
      publish(client, "p", reading.formatted(start + i * 1_000L, "polled", i / 2));
      publish(client, "p", reading.formatted(start + i * 1_000L, "running", i % 2 == 0));
      publish(client, "p", reading.formatted(start + i * 1_000L + i / 10 * 60_000L, "rests", i));
    }
    publish(client, "p", "{'ts':%d,'setpoint':70}".formatted(start));

    assertThat(rows("SHOW SAMPLING root.p.*"))
        .containsExactly(
            "root.p.polled unclear 1s automatic true",
            "root.p.rests unclear 1s automatic true",
            "root.p.running on change - automatic true",
            "root.p.setpoint on change - automatic false");
    String covered =
        "SELECT time_duration(polled), time_duration(setpoint) FROM root.p HOLD %s WHERE time < "
            + (start + 100_000);
    assertThat(rows(covered.formatted(""))).containsExactly("34000 100000");
    assertThat(rows(covered.formatted("FOR 1d"))).containsExactly("100000 100000");
  }

  @Test
  void aRuleSetsTheSamplingOfNewAndExistingSeriesUnlessAUserHas() throws Exception {
    rules = Rules.parse("[p]\nsampling = 90s");
    rows("INSERT INTO root.p(time, old, mine) VALUES (1, 1, 1)");
    rows("ALTER TIMESERIES root.p.mine SET SAMPLING IRREGULAR");
    MqttPeer client = client(MQTT_5);

    publish(client, "p", "{'old':2,'mine':2,'young':2}");
    assertThat(rows("SHOW SAMPLING"))
        .containsExactly(
            "root.p.mine sampled - user true",
            "root.p.old sampled 90s rule true",
            "root.p.young sampled 90s rule true");

    rows("ALTER TIMESERIES root.p.mine SET SAMPLING AUTO");
    rows("DELETE TIMESERIES root.p.young");
    publish(client, "p", "{'young':3}");
    assertThat(rows("SHOW SAMPLING")).hasSize(3).allMatch(row -> row.endsWith("90s rule true"));
  }
}
