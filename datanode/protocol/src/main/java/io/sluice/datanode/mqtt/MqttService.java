package io.sluice.datanode.mqtt;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.SslContext;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.mqtt.outage.Outages;
import io.sluice.datanode.mqtt.payload.PayloadParser;
import io.sluice.datanode.mqtt.rule.Rules;
import io.sluice.datanode.mqtt.sparkplug.SparkplugHost;
import io.sluice.datanode.mqtt.sparkplug.SparkplugReader;
import io.sluice.datanode.rpc.InFlightBytes;
import io.sluice.datanode.rpc.PortSecurity;
import io.sluice.datanode.rpc.TcpListener;
import io.sluice.datanode.session.Sessions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Stores the messages of MQTT clients and of a broker. It stops with its threads. */
public final class MqttService {
  private final MqttContext context;
  private final NodeProblems problems;

  /** Creates the service, which receives nothing before {@link #listen} or {@link #subscribe}. */
  public MqttService(
      MqttOptions options,
      IngestThreads threads,
      Sessions sessions,
      PayloadParser parser,
      Supplier<Rules> rules,
      Outages outages,
      MeterRegistry registry,
      NodeProblems problems,
      MonotonicClock clock,
      WallClock wallClock) {
    MqttMetrics metrics = new MqttMetrics(registry);
    this.problems = problems;

    var wear = new WearWatch(problems, metrics.forcedSyncs());
    var unused =
        threads
            .loop()
            .scheduleWithFixedDelay(
                wear::endPeriod,
                WearWatch.PERIOD_SECONDS,
                WearWatch.PERIOD_SECONDS,
                TimeUnit.SECONDS);
    context =
        new MqttContext(
            options,
            sessions,
            parser,
            rules,
            new RetainedMessages(),
            outages,
            threads,
            wear,
            new InFlightBytes(options.budgetBytes()),
            new ArrivalClock(wallClock, parser.precision()),
            new Redeliveries(),
            new TopicLog(clock),
            metrics,
            clock,
            wallClock);
  }

  /**
   * Opens the port for clients, and returns its number.
   *
   * @param port 0 selects a free port
   * @param security asked for each new connection
   * @throws IOException if the address cannot be bound
   */
  public int listen(String host, int port, int connectionsMax, Supplier<PortSecurity> security)
      throws IOException {
    MqttListener listener = new MqttListener(context, connectionsMax, security);
    InetSocketAddress bound =
        (InetSocketAddress)
            TcpListener.bind(context.threads().loop(), host, port, security, listener::admit)
                .localAddress();
    return bound.getPort();
  }

  /**
   * Subscribes to a broker in the background.
   *
   * @param tls asked for each connection, if the broker's URL requires TLS
   * @param isolation asked for each connection; tells why the node must not connect at present
   * @param directory holds the state of Sparkplug's edge nodes
   * @throws IOException if that state cannot be read
   */
  public void subscribe(
      BrokerOptions broker,
      Supplier<SslContext> tls,
      Supplier<Optional<String>> isolation,
      Path directory)
      throws IOException {
    SparkplugHost sparkplug =
        new SparkplugHost(
            new SparkplugReader(context.parser(), context.options().messageBytesMax()),
            directory,
            context.rules(),
            context.clock(),
            context.options().budgetBytes());
    new BrokerSubscription(context, broker, tls, isolation, problems, sparkplug).start();
  }
}
