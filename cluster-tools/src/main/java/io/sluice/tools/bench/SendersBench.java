package io.sluice.tools.bench;

import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** Measures SHOW SENDERS, and what the heartbeats of many senders write to the metadata log. */
@CommandLine.Command(
    name = "bench --senders",
    mixinStandardHelpOptions = true,
    description = "Measures SHOW SENDERS at a standalone node with many simulated senders.")
final class SendersBench implements Callable<Integer> {
  static final String FLAG = "--senders";

  private static final int QUERIES_PER_ROUND = 5;

  /** The time that the node gets to list and store the senders of a round. */
  private static final long SETTLE_SECONDS = 10;

  @CommandLine.Option(names = FLAG, required = true, description = "the number of senders")
  private int senders;

  @CommandLine.Option(
      names = "--rounds",
      defaultValue = "4",
      description = "heartbeat intervals of 30 seconds to measure; default ${DEFAULT-VALUE}")
  private int rounds;

  @Override
  public Integer call() throws Exception {
    if (senders < 1 || rounds < 1) {
      System.err.println("bench: --senders and --rounds must be at least 1");
      return 2;
    }
    try (ScratchFolder folder = new ScratchFolder("sluice-bench");
        LocalCluster cloud =
            new LocalCluster("cloud", folder.path(), LocalNode.Launcher.fromSystem(), Map.of())) {
      LocalNode node = cloud.addStandalone();
      node.start();
      try (BenchClient client = BenchClient.at("127.0.0.1", cloud.clientPort(0))) {
        return measure(node, client);
      }
    }
  }

  private int measure(LocalNode node, BenchClient client) throws Exception {
    round(node);
    long revisionBefore = metadataRevision(node);
    List<Double> querySeconds = new ArrayList<>();
    double queryCpuSeconds = 0;
    long startNs = System.nanoTime();
    for (int round = 0; round < rounds; round++) {
      round(node);
      for (int query = 0; query < QUERIES_PER_ROUND; query++) {
        double cpuFrom = node.cpuSeconds();
        long fromNs = System.nanoTime();
        long online = client.rows("SHOW SENDERS WHERE State = 'ONLINE'");
        querySeconds.add((System.nanoTime() - fromNs) / 1e9);
        queryCpuSeconds += node.cpuSeconds() - cpuFrom;
        if (online != senders) {
          System.err.println(
              "bench: no figures: " + online + " of " + senders + " senders are online");
          return 1;
        }
      }
    }
    double minutes = (System.nanoTime() - startNs) / 60e9;
    Figures figures = new Figures();
    figures.put("senders", senders);
    figures.put("show_senders_median_s", Figures.percentile(querySeconds, 50));
    figures.put("show_senders_max_s", Figures.percentile(querySeconds, 100));
    figures.put("show_senders_node_cpu_s", queryCpuSeconds / querySeconds.size());
    figures.put("metadata_entries_per_minute", (metadataRevision(node) - revisionBefore) / minutes);
    System.out.println(figures.json(""));
    return 0;
  }

  /** Sends one heartbeat of every sender, and waits for the end of the interval. */
  private void round(LocalNode node) throws IOException, InterruptedException {
    long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(HeartbeatInterval.DEFAULT.seconds());
    for (int number = 0; number < senders; number++) {
      new SimulatedSender(number).heartbeat(node.clientAddress().getPort());
    }
    TimeUnit.NANOSECONDS.sleep(
        Math.max(endNs - System.nanoTime(), TimeUnit.SECONDS.toNanos(SETTLE_SECONDS)));
  }

  private static long metadataRevision(LocalNode node) throws IOException {
    int port = node.port("cn_metric_prometheus_reporter_port");
    String name = "sluice_metadata_revision ";
    try (InputStream in =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(name))
          .map(line -> Math.round(Double.parseDouble(line.substring(name.length()))))
          .findFirst()
          .orElseThrow(() -> new IOException("the node does not publish " + name.strip()));
    }
  }
}
