package io.sluice.datanode;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.config.MqttParameters;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.lineprotocol.LineWriter;
import io.sluice.datanode.mqtt.BrokerOptions;
import io.sluice.datanode.mqtt.MqttOptions;
import io.sluice.datanode.mqtt.MqttService;
import io.sluice.datanode.mqtt.WriteScope;
import io.sluice.datanode.mqtt.outage.Outages;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.mqtt.rule.TopicFilter;
import io.sluice.datanode.session.Sessions;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the MQTT listener and the subscription to a broker, if the configuration asks for them.
 */
final class MqttStartup {
  private static final Logger LOG = LoggerFactory.getLogger(MqttStartup.class);

  /** Connections beyond the limit of sessions, so that a refused client learns the reason. */
  private static final int SPARE_CONNECTIONS = 100;

  static final ReloadedFile.Kind<Rules> RULES =
      new ReloadedFile.Kind<>(
          "mqtt-rules", Rules::parse, ProblemCode.MQTT_RULES, /* essential= */ true);

  private MqttStartup() {}

  static void start(
      NodeEnvironment node,
      ClusterServices cluster,
      Sessions sessions,
      LineWriter lines,
      NodeProblems problems,
      IngestThreads threads,
      Outages outages,
      Supplier<Optional<String>> waitingCopy)
      throws IOException {
    Settings settings = node.settings;
    // Every broker must accept 23 letters and digits.
    String clientId = "sluice%.8sn%d".formatted(cluster.joined.clusterId(), cluster.nodeId());
    Optional<BrokerOptions> broker = broker(settings, clientId);
    if (!settings.get(MqttParameters.ENABLED) && broker.isEmpty()) {
      return;
    }
    var rules = new ReloadedFile<>(RULES, settings, problems);
    node.reconfiguration.onReloadOfFiles(rules);
    var received = new ReceivedMqttRules(settings, cluster.catalog);
    MqttService service =
        new MqttService(
            MqttOptions.of(settings),
            threads,
            sessions,
            parser(settings, lines),
            () -> received.before(rules.get()),
            outages,
            node.metrics.registry(),
            problems,
            node.clock,
            WallClock.SYSTEM);
    if (settings.get(MqttParameters.ENABLED)) {
      int port =
          service.listen(
              settings.get(MqttParameters.HOST),
              settings.get(MqttParameters.PORT),
              node.options.connections().clients() + SPARE_CONNECTIONS,
              node.certificates::port);
      LOG.info("Serving MQTT on port {}", port);
    }
    if (broker.isPresent()) {
      service.subscribe(
          broker.get(),
          () -> node.certificates.identity().connecting(),
          // A copy would take the session of the original, and acknowledge its messages.
          () -> waitingCopy.get().map(WaitingCopy::isolationOf),
          settings.folder(Parameters.DN_SYSTEM_DIR));
    }
  }

  /** Fails if the settings or the rules would prevent a start. */
  static void dryRun(Settings settings) throws IOException {
    if (broker(settings, "sluice").isPresent() || settings.get(MqttParameters.ENABLED)) {
      RULES.dryRun(settings);
      parserWithoutNode(settings);
    }
  }

  /** Returns the steps without which an upgrade from 0.6.0 could stop or change a subscription. */
  static List<String> lockouts(Settings settings) throws IOException {
    Optional<BrokerOptions> broker = broker(settings, "sluice").filter(BrokerOptions::writesAsRoot);
    if (broker.isEmpty()) {
      return List.of();
    } else if (WriteScope.of(broker.get(), parserWithoutNode(settings)).obstacle().isPresent()) {
      return List.of(
          "The MQTT subscription would stop, because it can write to any database as root. Set"
              + " mqtt_broker_write_user to a user who may write its series, or narrow"
              + " mqtt_broker_topics and set mqtt_confine_to_prefix=true.");
    } else if (settings.get(MqttParameters.CONFINED)
        || broker.get().filters().stream().allMatch(TopicFilter::isSparkplug)) {
      return List.of();
    }
    return List.of(
        "The MQTT subscription would be confined to its topics, which can reject IoTDB's JSON and"
            + " move line protocol. Set mqtt_broker_write_user to a user who may write its series,"
            + " or accept that with mqtt_confine_to_prefix=true.");
  }

  static PayloadParser parserWithoutNode(Settings settings) throws IOException {
    return parser(
        settings,
        new LineWriter(
            settings.precision(),
            new SimpleMeterRegistry(),
            WallClock.SYSTEM,
            MonotonicClock.SYSTEM));
  }

  static Optional<BrokerOptions> broker(Settings settings, String clientId) throws IOException {
    if (settings.isRehearsal()) {
      // It would take the session of the original, and acknowledge its messages.
      return Optional.empty();
    }
    try {
      return BrokerOptions.of(settings, clientId);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static PayloadParser parser(Settings settings, LineWriter lines) throws IOException {
    try {
      return new PayloadParser(
          PayloadParser.Format.valueOf(
              settings.get(MqttParameters.FORMAT).toUpperCase(Locale.ROOT)),
          settings.get(MqttParameters.PATH_PREFIX),
          settings.get(MqttParameters.CONFINED),
          ZoneId.systemDefault(),
          lines);
    } catch (StatusException e) {
      throw new IOException("mqtt_path_prefix: " + e.getMessage(), e);
    }
  }
}
