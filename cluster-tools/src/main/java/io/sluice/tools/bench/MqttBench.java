package io.sluice.tools.bench;

import io.sluice.common.net.FreePorts;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import io.sluice.tools.mqtt.MqttPublisher;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.apache.tsfile.enums.TSDataType;
import picocli.CommandLine;

/**
 * Compares MQTT at QoS 1 with single Thrift rows, and measures the memory that the listeners add to
 * an idle node. With both protocols, each client waits for one row before it sends the next.
 */
@CommandLine.Command(
    name = "bench --mqtt",
    mixinStandardHelpOptions = true,
    description = "Compares MQTT messages with single Thrift rows at a standalone node.")
final class MqttBench implements Callable<Integer> {
  static final String FLAG = "--mqtt";

  @CommandLine.Option(names = FLAG, description = "this comparison")
  boolean selected;

  @CommandLine.Option(
      names = "--clients",
      defaultValue = "64",
      description = "default ${DEFAULT-VALUE}")
  private int clients;

  @CommandLine.Option(
      names = "--rows",
      defaultValue = "4000",
      description = "of each client in each round; default ${DEFAULT-VALUE}")
  private int rows;

  @CommandLine.Option(
      names = "--rounds",
      defaultValue = "3",
      description = "after one round of warm-up; default ${DEFAULT-VALUE}")
  private int rounds;

  @CommandLine.Option(
      names = "--idle-seconds",
      defaultValue = "40",
      description = "before the memory of a new node is read; default ${DEFAULT-VALUE}")
  private int idleSeconds;

  private record Speed(double rowsPerSecond, double nodeCpuUsPerRow) {}

  /** Connects, and writes the rows of one device from {@code firstRow} on. */
  @FunctionalInterface
  private interface Client {
    void write(LocalNode node, String device, int firstRow) throws Exception;
  }

  @Override
  public Integer call() throws Exception {
    if (clients < 1 || rows < 1 || rounds < 1) {
      System.err.println("bench: --clients, --rows and --rounds must be at least 1");
      return 2;
    }
    try (ScratchFolder folder = new ScratchFolder("sluice-bench");
        FreePorts ports = new FreePorts();
        LocalCluster plain = cluster("plain", folder.path(), Map.of());
        LocalCluster listening = cluster("listening", folder.path(), allListeners(ports))) {
      double plainMb = startAndWeigh(plain.addStandalone());
      plain.nodes().get(0).stop();
      LocalNode node = listening.addStandalone();
      double listeningMb = startAndWeigh(node);
      List<Speed> thrift = new ArrayList<>();
      List<Speed> mqtt = new ArrayList<>();
      for (int round = 0; round <= rounds; round++) {
        thrift.add(measure(node, "thrift", round, this::insertRecords));
        mqtt.add(measure(node, "mqtt", round, this::publish));
      }
      long expected = 2L * (rounds + 1) * clients * rows;
      try (BenchClient client = BenchClient.at("127.0.0.1", listening.clientPort(0))) {
        long stored = client.count();
        if (stored != expected) {
          System.err.printf("bench: no figures: %d of %d rows are stored%n", stored, expected);
          return 1;
        }
      }
      print(thrift, mqtt, plainMb, listeningMb);
      return 0;
    }
  }

  private static LocalCluster cluster(String name, Path folder, Map<String, String> settings) {
    return new LocalCluster(name, folder, LocalNode.Launcher.fromSystem(), settings);
  }

  private static Map<String, String> allListeners(FreePorts ports) throws IOException {
    List<Integer> free = ports.take(2);
    return Map.of(
        "enable_mqtt_service",
        "true",
        "mqtt_port",
        free.get(0).toString(),
        "enable_rest_service",
        "true",
        "rest_service_port",
        free.get(1).toString());
  }

  /** Returns the resident memory of a new, idle node in megabytes. */
  private double startAndWeigh(LocalNode node) throws IOException, InterruptedException {
    node.start();
    TimeUnit.SECONDS.sleep(idleSeconds);
    return node.residentBytes() / 1e6;
  }

  private Speed measure(LocalNode node, String name, int round, Client client)
      throws InterruptedException, ExecutionException {
    List<Callable<Void>> tasks = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      String device = Workload.DATABASE + "." + name + i;
      tasks.add(
          () -> {
            client.write(node, device, round * rows);
            return null;
          });
    }
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      double cpuFrom = node.cpuSeconds();
      long fromNs = System.nanoTime();
      for (Future<Void> task : threads.invokeAll(tasks)) {
        task.get();
      }
      double total = (double) clients * rows;
      return new Speed(
          total * 1e9 / (System.nanoTime() - fromNs), (node.cpuSeconds() - cpuFrom) * 1e6 / total);
    } finally {
      threads.shutdownNow();
    }
  }

  private void insertRecords(LocalNode node, String device, int firstRow) throws Exception {
    try (BenchClient client = BenchClient.at("127.0.0.1", node.clientAddress().getPort())) {
      for (int row = firstRow; row < firstRow + rows; row++) {
        client
            .session()
            .insertRecord(
                device,
                Workload.timeMs(row),
                List.of("value"),
                List.of(TSDataType.DOUBLE),
                List.<Object>of(value(row)));
      }
    }
  }

  private void publish(LocalNode node, String device, int firstRow) throws IOException {
    try (MqttPublisher client =
        MqttPublisher.connect(
            new InetSocketAddress(node.place().address(), node.port("mqtt_port")))) {
      for (int row = firstRow; row < firstRow + rows; row++) {
        client.send(
            device,
            "{\"device\":\""
                + device
                + "\",\"timestamp\":"
                + Workload.timeMs(row)
                + ",\"measurements\":[\"value\"],\"values\":["
                + value(row)
                + "]}");
        client.awaitAcknowledgement();
      }
    }
  }

  private static double value(int row) {
    return (row % 10_000) / 100.0;
  }

  private static void print(List<Speed> thrift, List<Speed> mqtt, double plainMb, double allMb) {
    System.out.printf(
        Locale.ROOT,
        """
        {
          "thrift_rows_per_s": %.0f,
          "mqtt_rows_per_s": %.0f,
          "mqtt_to_thrift_ratio": %.2f,
          "thrift_node_cpu_us_per_row": %.1f,
          "mqtt_node_cpu_us_per_row": %.1f,
          "idle_resident_mb": %.1f,
          "idle_resident_with_listeners_mb": %.1f
        }
        """,
        median(thrift, Speed::rowsPerSecond),
        median(mqtt, Speed::rowsPerSecond),
        median(mqtt, Speed::rowsPerSecond) / median(thrift, Speed::rowsPerSecond),
        median(thrift, Speed::nodeCpuUsPerRow),
        median(mqtt, Speed::nodeCpuUsPerRow),
        plainMb,
        allMb);
  }

  /** Omits the first round, which warms the node up. */
  private static double median(List<Speed> speeds, ToDoubleFunction<Speed> figure) {
    double[] sorted = speeds.stream().skip(1).mapToDouble(figure).sorted().toArray();
    return sorted[sorted.length / 2];
  }
}
