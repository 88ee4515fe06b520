package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.Programs;
import io.sluice.tools.local.ScratchFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** Measures what a joined edge costs its owner in traffic, flash wear, CPU time and memory. */
@CommandLine.Command(
    name = "bench " + BillBench.FLAG,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Measures the traffic and the flash wear of a joined edge. Needs root on Linux, iproute2, iptables and mosquitto.")
final class BillBench implements Callable<Integer> {
  static final String FLAG = "--bill";
  private static final String ISOLATED = "--isolated";
  private static final String HEADER =
      """
      | Load | Link, GB a month | Flash, TB a year | Cores: edge; cloud | Resident memory of the edge, MB |
      |---|---:|---:|---:|---:|""";

  @CommandLine.Spec private CommandLine.Model.CommandSpec command;

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean bill;

  @CommandLine.Option(names = ISOLATED, hidden = true)
  private boolean isolated;

  @CommandLine.Option(
      names = "--loads",
      split = ",",
      description = "some of ${COMPLETION-CANDIDATES}")
  private Set<SensorLoad> loads = EnumSet.allOf(SensorLoad.class);

  @CommandLine.Option(names = "--seconds", description = "the duration of each measurement")
  private int seconds = 60;

  @CommandLine.Option(
      names = "--warm-up-seconds",
      description = "the time that a load runs before it is measured")
  private int warmUpSeconds = 30;

  @CommandLine.Option(
      names = "--in-flight",
      description = "the number of unacknowledged messages at which an MQTT client waits")
  private int inFlight = 1_000;

  @CommandLine.Option(names = "--ttl-seconds", description = "the TTL at the edge; 0 for none")
  private int ttlSeconds;

  @CommandLine.Option(
      names = "--sink",
      description = "attributes for ALTER PIPESINK, such as linger_ms=10000")
  private String sink = "";

  @CommandLine.Option(
      names = "--keep",
      description = "keeps the cloud's directory and the image of the edge's disk")
  private boolean keep;

  @Override
  public Integer call() throws Exception {
    if (seconds < 1 || warmUpSeconds < 1 || inFlight < 1 || inFlight > 10_000 || ttlSeconds < 0) {
      System.err.println("bench: the durations must be positive, and --in-flight from 1 to 10000");
      return 2;
    }
    try {
      if (!isolated) {
        return repeatInIsolation();
      }
      MeteredLink link = MeteredLink.create();
      List<String> table = new ArrayList<>(List.of(HEADER));
      for (SensorLoad load : loads) {
        Figures figures = measure(load, link);
        System.err.println(load + ": " + figures.json(""));
        table.add(row(load, figures));
      }
      table.forEach(System.out::println);
      return 0;
    } catch (WrongResultException | IOException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
  }

  /** In namespaces of its own, the benchmark leaves neither mounts nor packet filters behind. */
  private int repeatInIsolation() throws IOException, InterruptedException {
    try {
      Programs.run("unshare", "--net", "--mount", "true");
    } catch (IOException e) {
      throw new IOException(FLAG + " needs root on Linux. " + e.getMessage(), e);
    }
    List<String> words =
        new ArrayList<>(
            List.of(
                "unshare",
                "--net",
                "--mount",
                LocalNode.Launcher.fromSystem().script().toString(),
                "bench",
                ISOLATED));
    words.addAll(command.commandLine().getParseResult().originalArgs());
    return new ProcessBuilder(words).inheritIO().start().waitFor();
  }

  private Figures measure(SensorLoad load, MeteredLink link) throws Exception {
    try (var folder = new ScratchFolder("sluice-bench");
        var disk = MeteredDisk.createIn(folder.path());
        var site = new JoinedSite(disk.directory(), folder.path())) {
      if (keep) {
        folder.keep();
        System.err.println("kept: " + folder.path());
      }
      site.start(load, ttlSeconds, sink);
      try (Readings sensors =
          load.usesOpcUa()
              ? new PlcReadings(load, site)
              : new Sensors(load, site.input(), inFlight)) {
        sensors.run(warmUpSeconds);
        Map<String, Double> before = totals(site, sensors, link, disk);
        long startNs = System.nanoTime();
        sensors.run(seconds);
        double elapsed = Figures.secondsSince(startNs);
        var figures = new Figures();
        totals(site, sensors, link, disk)
            .forEach((name, after) -> figures.put(name, (after - before.get(name)) / elapsed));
        figures.put("edge_resident_mb", (double) site.edge().residentBytes() / (1 << 20));
        figures.put("edge_files", site.edge().tsFiles().size());
        sensors.awaitAcknowledgements();
        site.awaitAtCloud(sensors.points(), sensors.sum());
        return figures;
      }
    }
  }

  /** Returns totals since the start, under the names of the rates that they lead to. */
  private static Map<String, Double> totals(
      JoinedSite site, Readings sensors, MeteredLink link, MeteredDisk disk) throws Exception {
    double gbPerMonth = 30 * 86_400 / 1e9;
    double tbPerYear = 365 * 86_400 / 1e12;
    Map<String, Double> totals = new LinkedHashMap<>();
    totals.put("points_per_s", (double) sensors.points());
    totals.put("link_gb_per_month", gbPerMonth * (double) link.bytes());
    totals.put("reported_link_gb_per_month", gbPerMonth * (double) site.usage("LinkBytes"));
    totals.put("flash_tb_per_year", tbPerYear * (double) disk.writtenBytes());
    totals.put("reported_flash_tb_per_year", tbPerYear * (double) site.usage("DiskBytes"));
    totals.put("edge_cores", site.edge().cpuSeconds());
    totals.put("cloud_cores", site.cloud().cpuSeconds());
    return totals;
  }

  private static String row(SensorLoad load, Figures figures) {
    return String.format(
        Locale.ROOT,
        "| %s | %.3g | %.3g | %.3f; %.3f | %.0f |",
        load.title,
        figures.get("link_gb_per_month"),
        figures.get("flash_tb_per_year"),
        figures.get("edge_cores"),
        figures.get("cloud_cores"),
        figures.get("edge_resident_mb"));
  }
}
