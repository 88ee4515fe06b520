package io.sluice.it.mqtt;

import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.historical;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.value;
import static io.sluice.datanode.mqtt.sparkplug.TahuPayloads.withQuality;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.FreePorts;
import io.sluice.common.tls.TestAuthority;
import io.sluice.it.Meters;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.mqtt.MqttPublisher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One node that serves MQTT clients and is subscribed to Mosquitto over TLS. */
@Tag("input")
class MqttIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final FreePorts PORTS = new FreePorts();
  private static final String ROOT = "-u root -P root ";
  private static final int PUBLISHERS = 8;
  private static final int PIPELINED = 16;
  private static final int BROKER_MESSAGES = 2_000;

  private static Mosquitto broker;
  private static LocalNode node;
  private static Path authorityPem;
  private static int port;
  private static int brokerPort;

  @BeforeAll
  static void start() throws Exception {
    Mosquitto.assumeInstalled();
    List<Integer> ports = PORTS.take(3);
    port = ports.get(0);
    brokerPort = ports.get(1);
    TestAuthority authority = TestAuthority.create(CLUSTERS.folder(), "plant");
    Path keys = authority.issue("node", "ip:127.0.0.1");
    authorityPem = authority.pem();
    broker = new Mosquitto(CLUSTERS.folder().resolve("broker"), brokerPort, ports.get(2), keys);
    broker.start();
    node =
        CLUSTERS
            .named(
                "edge",
                Map.of(
                    "enable_mqtt_service",
                    "true",
                    "mqtt_port",
                    Integer.toString(port),
                    "mqtt_broker_url",
                    "mqtts://127.0.0.1:" + ports.get(2),
                    "mqtt_broker_topics",
                    "broker/#, spBv1.0/works/#, $share/sluice/other/+",
                    "enable_thrift_ssl",
                    "true",
                    "thrift_ssl_accept_plain_clients",
                    "true",
                    "key_store_path",
                    keys.toString(),
                    "key_store_pwd",
                    TestAuthority.PASSWORD,
                    "trust_store_path",
                    authorityPem.toString()))
            .addStandalone();
    node.start();
    awaitSubscribed(1);
  }

  @AfterAll
  static void stop() throws IOException {
    if (broker != null) {
      broker.close();
    }
    PORTS.close();
  }

  private static ConditionFactory patiently() {
    return await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMinutes(2));
  }

  private static double metric(String name, String... labels) throws Exception {
    return Meters.at(node.port("dn_metric_prometheus_reporter_port")).sum(name, labels);
  }

  private static void awaitSubscribed(int state) {
    patiently().until(() -> metric("sluice_mqtt_broker_subscribed") == state);
  }

  private static void publish(int to, String options, String input) throws Exception {
    assertThat(Mosquitto.publish(to, options, input)).isEqualTo(new Mosquitto.Run(0, ""));
  }

  private static List<String> values(String measurement, String device) throws Exception {
    try (Sql sql = Sql.at(node)) {
      return sql.table("SELECT " + measurement + " FROM " + device).rows().stream()
          .map(row -> row.get(1))
          .toList();
    }
  }

  private static List<String> counted(int count) {
    return IntStream.range(0, count).mapToObj(i -> i + ".0").toList();
  }

  @Test
  void storesEveryFormatAtEveryVersionAndQos() throws Exception {
    int sent = 0;
    for (String version : List.of("31", "311", "5")) {
      for (int qos = 0; qos <= 2; qos++) {
        publish(port, ROOT + "-V " + version + " -q " + qos + " -t plant/t -s", "" + sent++);
      }
    }
    publish(port, ROOT + "-q 1 -t plant/10.0.0.7 -s", "{\"ts\":1700000000,\"motor\":{\"rpm\":9}}");
    publish(port, ROOT + "-q 1 -t plant -s", "cpu,host=a load=0.5 1700000000000000000");
    publish(
        port,
        ROOT + "-q 1 -t any -s",
        "{\"device\":\"root.plant.d\",\"timestamp\":1,\"measurements\":[\"s\"],\"values\":[2]}");

    patiently().until(() -> values("t", "root.plant").size() == 9);
    assertThat(values("t", "root.plant")).containsExactlyInAnyOrderElementsOf(counted(9));
    assertThat(values("rpm", "root.plant.`10.0.0.7`.motor")).containsExactly("9.0");
    assertThat(values("`load`", "root.plant.cpu.host.a")).containsExactly("0.5");
    assertThat(values("s", "root.plant.d")).containsExactly("2.0");
  }

  @Test
  void convertsNumbersToTheTypeOfAnExistingSeries() throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run("CREATE ALIGNED TIMESERIES root.plant.typed(level FLOAT, pieces INT32)");
    }

    publish(
        port,
        ROOT + "-q 1 -t plant/typed -l",
        "{\"level\":21,\"pieces\":1}\n{\"level\":21.5,\"pieces\":2}\n");

    assertThat(values("`level`", "root.plant.typed")).containsExactly("21.0", "21.5");
    assertThat(values("pieces", "root.plant.typed")).containsExactly("1", "2");
  }

  @Test
  void reportsBadInputAndMissingPrivileges() throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run(
          "CREATE USER sensor 'secret'",
          "GRANT USER sensor PRIVILEGES INSERT_TIMESERIES ON root.plant.own.**");
    }
    String sensor = "-u sensor -P secret -q 1 -s ";
    double rejected = metric("sluice_mqtt_messages_total", "rejected");

    publish(port, sensor + "-t plant/own/t", "1");
    assertThat(Mosquitto.publish(port, sensor + "-V 5 -t plant/foreign/t", "1").output())
        .contains("Not authorized");
    assertThat(Mosquitto.publish(port, sensor + "-V 5 -t plant/own/t", "{").output())
        .contains("Payload format invalid");
    assertThat(Mosquitto.publish(port, sensor + "-t plant/own/t", "{").exitCode()).isNotZero();
    assertThat(Mosquitto.publish(port, "-u sensor -P guess -t plant/own/t -s", "2").output())
        .contains("bad user name or password");

    assertThat(values("t", "root.plant.own")).containsExactly("1.0");
    assertThat(values("t", "root.plant.foreign")).isEmpty();
    assertThat(metric("sluice_mqtt_messages_total", "rejected")).isEqualTo(rejected + 3);
  }

  @Test
  void requiresTlsWhenTheClientPortDoes() throws Exception {
    String message = ROOT + "-q 1 -t plant/secure -s";
    try (Sql sql = Sql.at(node)) {
      node.set("thrift_ssl_accept_plain_clients", "false");
      sql.run("LOAD CONFIGURATION");
      try {
        assertThat(Mosquitto.publish(port, message, "1").output()).contains("not authorised");
        publish(port, message + " --cafile " + authorityPem, "2");
      } finally {
        node.set("thrift_ssl_accept_plain_clients", "true");
        sql.run("LOAD CONFIGURATION");
      }
    }

    assertThat(values("secure", "root.plant")).containsExactly("2.0");
  }

  @Test
  void reconnectsAfterARestartOfTheBrokerAndAChangeOfRootsPassword() throws Exception {
    try (Sql sql = Sql.at(node)) {
      sql.run("ALTER USER root SET PASSWORD 'another-password'");
      broker.close();
      awaitSubscribed(0);
      broker.start();
      publish(brokerPort, "-q 1 -t broker/queued -s", "1");
      awaitSubscribed(1);
      sql.run("ALTER USER root SET PASSWORD 'root'");
    }

    // Only now, because Mosquitto does not save shared subscriptions.
    publish(brokerPort, "-q 1 -t other/t -s", "1");
    patiently().until(() -> values("queued", "root.broker").equals(List.of("1.0")));
    patiently().until(() -> values("t", "root.other").equals(List.of("1.0")));
  }

  @Test
  void kill9UnderLoadLosesNoAcknowledgedMessage() throws Exception {
    AtomicIntegerArray acknowledged = new AtomicIntegerArray(PUBLISHERS);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<?>> load = new ArrayList<>();
      for (int i = 0; i < PUBLISHERS; i++) {
        int publisher = i;
        load.add(threads.submit(() -> publishUntilDisconnected(publisher, acknowledged)));
      }
      patiently()
          .until(() -> IntStream.range(0, PUBLISHERS).allMatch(i -> acknowledged.get(i) > 200));
      double before = metric("sluice_mqtt_messages_total", "broker", "stored");
      load.add(threads.submit(() -> publishToBroker(0, BROKER_MESSAGES / 2)));
      patiently().until(() -> metric("sluice_mqtt_messages_total", "broker", "stored") > before);
      node.kill9();
      for (Future<?> publisher : load) {
        publisher.get();
      }
    } finally {
      threads.shutdownNow();
    }
    publishToBroker(BROKER_MESSAGES / 2, BROKER_MESSAGES);
    node.start();

    for (int i = 0; i < PUBLISHERS; i++) {
      List<String> stored = values("p" + i, "root.crash");
      assertThat(stored).hasSizeGreaterThanOrEqualTo(acknowledged.get(i));
      assertThat(stored).isEqualTo(counted(stored.size()));
    }
    patiently().until(() -> values("v", "root.broker").contains((BROKER_MESSAGES - 1) + ".0"));
    assertThat(values("v", "root.broker")).isEqualTo(counted(BROKER_MESSAGES));
  }

  @Test
  void loadConfigurationAppliesRulesAndKeepsThemAfterAMistake() throws Exception {
    Path file = node.home().resolve("conf/mqtt-rules.conf");
    try (Sql sql = Sql.at(node)) {
      Files.writeString(
          file, "[tags/+]\npath = root.plant.{2}.{tag}\nvalue_keys = value\nretained = changed");
      sql.run("LOAD CONFIGURATION");
      Files.writeString(file, "[tags/+]\ntime_unit = days");
      assertThatThrownBy(() -> sql.run("LOAD CONFIGURATION"))
          .hasMessageContaining("line 2: time_unit");

      for (int i = 0; i < 2; i++) {
        publish(
            port,
            ROOT + "-q 1 -r -t tags/line1 -s",
            "[{\"tag\":\"flow\",\"value\":3.5},{\"tag\":\"fill\",\"value\":81.5}]");
      }
    } finally {
      Files.delete(file);
    }

    assertThat(values("flow", "root.plant.line1")).containsExactly("3.5");
    assertThat(values("`fill`", "root.plant.line1")).containsExactly("81.5");
  }

  private static void awaitValues(String measurement, String device, String... expected) {
    patiently()
        .untilAsserted(() -> assertThat(values(measurement, device)).containsExactly(expected));
  }

  @Test
  void sparkplugSurvivesAKillBetweenABirthAndItsData() throws Exception {
    try (EdgeNodeClient queued = new EdgeNodeClient(brokerPort, "queued", 1);
        EdgeNodeClient same = new EdgeNodeClient(brokerPort, "same", 0);
        EdgeNodeClient moved = new EdgeNodeClient(brokerPort, "moved", 0)) {
      queued.birth("flow", "bar");
      same.birth("flow", "bar");
      moved.birth("flow", "bar");
      queued.skipMessage();
      queued.data(5, value(1, 0.5));
      patiently().until(queued::takeRebirthRequest);
      queued.birth("flow", "bar");
      awaitValues("flow", "root.works.queued.pump", "0.5");
      awaitValues("@online", "root.works.same.pump", "true");
      awaitValues("@online", "root.works.moved.pump", "true");
      same.skipMessage();
      same.data(5, value(1, 0.5));
      patiently().until(() -> metric("sluice_mqtt_sparkplug_held_values") == 1);

      node.kill9();
      queued.data(10, value(1, 1), withQuality(0, value(2, 2)));
      queued.birth("bar", "flow");
      queued.data(20, value(1, 3), historical(7, value(2, 4)));
      moved.birth("bar", "flow");
      moved.flush();
      node.start();
      awaitSubscribed(1);
      same.data(10, value(1, 1));
      moved.data(10, value(1, 1));
      patiently().until(same::takeRebirthRequest);
      patiently().until(moved::takeRebirthRequest);
      same.birth("flow", "bar");
      moved.birth("bar", "flow");
      moved.data(20, value(1, 2));

      awaitValues("flow", "root.works.queued.pump", "0.5", "4.0", "1.0");
      awaitValues("bar", "root.works.queued.pump", "2.0", "3.0");
      awaitValues("bar", "root.works.queued.pump WHERE bar@quality = 192", "3.0");
      awaitValues("flow", "root.works.same.pump", "0.5", "1.0");
      awaitValues("bar", "root.works.moved.pump", "2.0");
      awaitValues("`1`", "root.works.moved.pump.@unresolved", "1.0");
      awaitValues("flow", "root.works.moved.pump");
    }
    awaitValues("@online", "root.works.moved.pump", "true", "true", "false");
  }

  private static Void publishToBroker(int from, int to) throws Exception {
    publish(
        brokerPort,
        "-q 1 -t broker/ -l",
        IntStream.range(from, to)
            .mapToObj(i -> "{\"ts\":" + (1_700_000_000 + i) + ",\"v\":" + i + "}\n")
            .collect(joining()));
    return null;
  }

  /** Publishes 0, 1, 2 and so on as bare numbers, many of them within one millisecond. */
  private static void publishUntilDisconnected(int publisher, AtomicIntegerArray acknowledged) {
    try (MqttPublisher client =
        MqttPublisher.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
      for (int i = 0; ; i++) {
        client.send("crash/p" + publisher, Integer.toString(i));
        if (i >= PIPELINED) {
          client.awaitAcknowledgement();
          acknowledged.incrementAndGet(publisher);
        }
      }
    } catch (IOException e) {
      assertThat(acknowledged.get(publisher)).as("acknowledged before %s", e).isPositive();
    }
  }
}
