package io.sluice.tools.bench;

import io.sluice.common.device.DeviceEntry;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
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
import java.util.stream.IntStream;
import picocli.CommandLine;

/**
 * Measures SHOW SENDERS, what the heartbeats of many senders write to the metadata log, and how
 * long ALTER SENDERS takes to reach them.
 */
@CommandLine.Command(
    name = "bench --senders",
    mixinStandardHelpOptions = true,
    description =
        "Measures SHOW SENDERS, SHOW PROBLEMS and ALTER SENDERS at a standalone node with many simulated senders.")
final class SendersBench implements Callable<Integer> {
  static final String FLAG = "--senders";

  private static final int QUERIES_PER_ROUND = 5;
  private static final int CHANGE_ROUNDS_MAX = 6;
  private static final int DEVICES = 50;
  private static final int SERIES_PER_DEVICE = 20;
  private static final int STOP_ROUNDS_MAX = 20;
  private static final String CHANGED = "linger_ms";

  /** The time that the node gets to list and store the senders of a round. */
  private static final long SETTLE_SECONDS = 10;

  @CommandLine.Option(names = FLAG, required = true, description = "the number of senders")
  private int senders;

  @CommandLine.Option(
      names = "--rounds",
      defaultValue = "4",
      description = "heartbeat intervals of 30 seconds to measure; default ${DEFAULT-VALUE}")
  private int rounds;

  private List<SimulatedSender> fleet;

  @Override
  public Integer call() throws Exception {
    if (senders < 1 || rounds < 1) {
      System.err.println("bench: --senders and --rounds must be at least 1");
      return 2;
    }
    fleet = IntStream.range(0, senders).mapToObj(SimulatedSender::new).toList();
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
    if (!measureChange(node, client, figures)) {
      System.err.println("bench: no figures: the change has not reached all senders");
      return 1;
    }
    if (!measureProblems(node, client, figures)) {
      System.err.println(
          "bench: no figures: SHOW PROBLEMS does not list one problem for each sender");
      return 1;
    }
    if (!measureDevices(node, client, figures)) {
      System.err.println(
          "bench: no figures: SHOW PROBLEMS does not list a stopped device for each sender");
      return 1;
    }
    System.out.println(figures.json(""));
    return 0;
  }

  /** Measures the list while every sender has a problem. */
  private boolean measureProblems(LocalNode node, BenchClient client, Figures figures)
      throws Exception {
    fleet.forEach(
        sender -> sender.report(new Finding(ProblemCode.DISK_LOW, "the data disk is nearly full")));
    round(node);
    List<Double> seconds = new ArrayList<>();
    for (int query = 0; query < QUERIES_PER_ROUND * rounds; query++) {
      long fromNs = System.nanoTime();
      if (client.rows("SHOW PROBLEMS WHERE Kind = 'EDGE'") != senders) {
        return false;
      }
      seconds.add((System.nanoTime() - fromNs) / 1e9);
    }
    figures.put("show_problems_median_s", Figures.percentile(seconds, 50));
    figures.put("show_problems_max_s", Figures.percentile(seconds, 100));
    return true;
  }

  /**
   * Measures the list while every sender reports 1,000 series, and then that a device has stopped.
   */
  private boolean measureDevices(LocalNode node, BenchClient client, Figures figures)
      throws Exception {
    List<DeviceEntry> entries = new ArrayList<>();
    for (int device = 0; device < DEVICES; device++) {
      for (int series = 0; series <= SERIES_PER_DEVICE; series++) {
        entries.add(
            new DeviceEntry(
                "root.plant.machine" + device,
                series == 0 ? "" : "sensor" + series,
                DeviceEntry.State.DELIVERING,
                DeviceEntry.Source.PLAIN,
                0,
                0,
                0));
      }
    }
    for (SimulatedSender sender : fleet) {
      sender.report();
      sender.report(entries);
    }
    while (fleet.stream().anyMatch(SimulatedSender::hasDeviceChanges)) {
      round(node);
    }
    List<DeviceEntry> stop = List.of(entries.get(0).with(DeviceEntry.State.SILENT, 120_000));
    fleet.forEach(sender -> sender.report(stop));
    List<Double> seconds = new ArrayList<>();
    for (int round = 0; round < STOP_ROUNDS_MAX; round++) {
      round(node);
      long stopped = 0;
      for (int query = 0; query < QUERIES_PER_ROUND; query++) {
        long fromNs = System.nanoTime();
        stopped = client.rows("SHOW PROBLEMS WHERE Code = 'DEVICE_STOPPED'");
        seconds.add((System.nanoTime() - fromNs) / 1e9);
      }
      if (stopped == senders) {
        figures.put(
            "show_stopped_devices_median_s",
            Figures.percentile(
                seconds.subList(seconds.size() - QUERIES_PER_ROUND, seconds.size()), 50));
        figures.put("show_stopped_devices_max_s", Figures.percentile(seconds, 100));
        figures.put("stopped_devices_listed_heartbeats", round + 1);
        return true;
      }
    }
    return false;
  }

  /** Spreads the heartbeats evenly over the interval, as those of a real fleet are. */
  private boolean measureChange(LocalNode node, BenchClient client, Figures figures)
      throws Exception {
    long intervalNs = TimeUnit.MILLISECONDS.toNanos(HeartbeatInterval.DEFAULT.ms());
    long startNs = System.nanoTime();
    client.rows("ALTER SENDERS 'site*' SET " + CHANGED + "=100");
    figures.put("alter_senders_s", (System.nanoTime() - startNs) / 1e9);
    for (int round = 1; round <= CHANGE_ROUNDS_MAX; round++) {
      boolean reachedBefore = fleet.stream().allMatch(sender -> sender.has(CHANGED));
      for (int number = 0; number < senders; number++) {
        long dueNs = startNs + (round - 1) * intervalNs + intervalNs * (number + 1) / senders;
        TimeUnit.NANOSECONDS.sleep(dueNs - System.nanoTime());
        fleet.get(number).heartbeat(node.clientAddress().getPort());
      }
      if (reachedBefore) {
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        return client.rows("SHOW SENDERS WHERE Pending IS NOT NULL") == 0;
      } else if (fleet.stream().allMatch(sender -> sender.has(CHANGED))) {
        figures.put("change_reaches_all_heartbeats", round);
        figures.put("change_reaches_all_s", (System.nanoTime() - startNs) / 1e9);
      }
    }
    return false;
  }

  /** Sends one heartbeat of every sender, and waits for the end of the interval. */
  private void round(LocalNode node) throws IOException, InterruptedException {
    long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(HeartbeatInterval.DEFAULT.seconds());
    for (SimulatedSender sender : fleet) {
      sender.heartbeat(node.clientAddress().getPort());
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
