package io.sluice.tools.bench;

import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iotdb.rpc.IoTDBConnectionException;

/**
 * A cloud and an edge that are set up as in {@code docs/fleet/enrolment.md}, in a network namespace
 * whose ports are all free.
 */
@SuppressWarnings("try") // Stopping a node can be interrupted.
final class JoinedSite implements AutoCloseable {
  static final String SENSOR_USER = "sensors";
  static final String PASSWORD = LocalSecrets.ROOT_PASSWORD;

  private static final int INPUT_PORT = 1883;
  private static final String NAME = "site17";

  private final LocalNode edge;
  private final LocalNode cloud;
  private Optional<Process> broker = Optional.empty();

  JoinedSite(Path edgeFolder, Path cloudFolder) throws IOException {
    LocalNode.Launcher launcher =
        LocalNode.Launcher.withDefaultMemory().with(Map.of("SLUICE_SENSOR_PASSWORD", PASSWORD));
    edge = new LocalCluster(NAME, edgeFolder, launcher, Map.of()).addStandalone();
    cloud =
        new LocalCluster(
                "cloud", cloudFolder, launcher, Map.of("dn_rpc_address", MeteredLink.ADDRESS))
            .addStandalone();
  }

  /**
   * Starts the nodes and joins them.
   *
   * @param ttlSeconds 0 for none
   * @param sinkAttributes empty for those of the join
   */
  void start(SensorLoad load, int ttlSeconds, String sinkAttributes) throws Exception {
    edge.begin();
    cloud.start();
    cloud.maintain("authority", "--host", MeteredLink.ADDRESS);
    edge.awaitReady();
    try (BenchClient client = cloudClient()) {
      edge.maintain(
          "join",
          MeteredLink.ADDRESS + ":" + cloud.port("dn_rpc_port"),
          client.first("CREATE JOIN TOKEN").get("Token"),
          "--name",
          NAME,
          "--manage",
          "root.**");
    }
    try (BenchClient client = edgeClient()) {
      if (!sinkAttributes.isEmpty()) {
        client.execute("ALTER PIPESINK cloud (" + sinkAttributes + ")");
      }
      if (ttlSeconds > 0) {
        // Otherwise nothing would expire during the first hour.
        edge.set("dn_clock_steady_time_in_ms", "0");
      }
      String ttl = ttlSeconds > 0 ? " WITH TTL=" + ttlSeconds + "s" : "";
      for (String database : load.databases()) {
        client.execute("CREATE DATABASE root." + database + ttl);
      }
      if (load == SensorLoad.MIX) {
        defineMix(client);
      }
    }
    edge.stop();
    openInput(load);
    edge.start();
    if (broker.isPresent()) {
      awaitSubscription();
    }
  }

  /** Without a template, each number in a message would become a DOUBLE. */
  private static void defineMix(BenchClient client) throws Exception {
    client.execute(
        IntStream.range(0, PlantMix.TYPES.size())
            .mapToObj(i -> "s" + i + " " + PlantMix.TYPES.get(i))
            .collect(Collectors.joining(", ", "CREATE DEVICE TEMPLATE mix (", ")")));
    client.execute("SET DEVICE TEMPLATE mix TO " + Plant.DATABASE);
  }

  private void openInput(SensorLoad load) throws IOException {
    switch (load) {
      case LINES -> {
        edge.set("enable_rest_service", "true");
        edge.set("rest_service_port", Integer.toString(INPUT_PORT));
      }
      case BROKER -> {
        Path conf =
            Files.writeString(
                cloud.home().resolveSibling("mosquitto.conf"),
                """
            listener %d 127.0.0.1
            allow_anonymous true
            max_queued_messages 100000
            log_type subscribe
            """
                    .formatted(INPUT_PORT));
        broker =
            Optional.of(
                new ProcessBuilder("mosquitto", "-c", conf.toString())
                    .redirectError(brokerLog().toFile())
                    .start());
        edge.set("mqtt_broker_url", "mqtt://127.0.0.1:" + INPUT_PORT);
        edge.set("mqtt_broker_topics", String.join("/#,", load.databases()) + "/#");
      }
      case OPCUA, OPCUA_INDIVIDUAL, OPCUA_LARGE -> {}
      default -> {
        edge.set("enable_mqtt_service", "true");
        edge.set("mqtt_port", Integer.toString(INPUT_PORT));
      }
    }
  }

  private Path brokerLog() {
    return cloud.home().resolveSibling("mosquitto.log");
  }

  private void awaitSubscription() throws IOException, InterruptedException {
    Backoff backoff = Backoff.within(MonotonicClock.SYSTEM, 60_000, 100);
    while (!Files.readString(brokerLog()).contains("#")) {
      if (backoff.expired()) {
        throw new IOException("the edge has not subscribed to the broker");
      }
      backoff.pause();
    }
  }

  /** Applies opcua.conf, and waits until the edge has stored the first value of each variable. */
  void startCollector(long variables) throws Exception {
    Backoff backoff = Backoff.within(MonotonicClock.SYSTEM, 120_000, 20_000);
    try (BenchClient client = edgeClient()) {
      do {
        if (backoff.expired()) {
          throw new IOException(
              "the collector has not started: " + client.first("SHOW COLLECTORS"));
        }
        // The PLC may still be creating its variables.
        client.execute("LOAD CONFIGURATION");
        backoff.pause();
      } while (Long.parseLong(client.first("SHOW COLLECTORS").get("Values")) < variables);
    }
  }

  /** Returns where the sensors connect. */
  InetSocketAddress input() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), INPUT_PORT);
  }

  LocalNode edge() {
    return edge;
  }

  LocalNode cloud() {
    return cloud;
  }

  /** Returns a column of the edge's SHOW USAGE. */
  long usage(String column) throws Exception {
    try (BenchClient client = edgeClient()) {
      return Long.parseLong(client.first("SHOW USAGE").get(column));
    }
  }

  /** Waits until the cloud has so many points, and checks their sum. */
  void awaitAtCloud(long points, double sum) throws Exception {
    try (BenchClient client = cloudClient()) {
      client.awaitSum(ofReadings("count(s#)"), points);
      double found =
          client.first(ofReadings("sum(cast(s# AS DOUBLE))")).values().stream()
              .mapToDouble(Double::parseDouble)
              .sum();
      if (Math.abs(found - sum) > 1e-12 * sum) {
        throw new WrongResultException(
            "the cloud's values add up to " + found + " instead of " + sum);
      }
    }
  }

  /**
   * Returns a query of all readings, without the qualities that a collector adds. In the aggregate,
   * # stands for the number of a series.
   */
  private static String ofReadings(String aggregate) {
    return IntStream.range(0, Plant.SERIES_PER_DEVICE)
        .mapToObj(i -> aggregate.replace("#", Integer.toString(i)))
        .collect(Collectors.joining(", ", "SELECT ", " FROM root." + NAME + ".**"));
  }

  private BenchClient edgeClient() throws IoTDBConnectionException {
    return BenchClient.at("127.0.0.1", edge.port("dn_rpc_port"), PASSWORD, /* compressing= */ true);
  }

  private BenchClient cloudClient() throws IoTDBConnectionException {
    return BenchClient.at(
        MeteredLink.ADDRESS, cloud.port("dn_rpc_port"), PASSWORD, /* compressing= */ true);
  }

  @Override
  public void close() throws InterruptedException {
    broker.ifPresent(Process::destroy);
    edge.stop();
    cloud.stop();
  }
}
