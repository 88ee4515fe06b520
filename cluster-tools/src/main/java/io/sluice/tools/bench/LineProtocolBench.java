package io.sluice.tools.bench;

import io.sluice.common.net.FreePorts;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine;

/**
 * Writes the same series as Thrift tablets and as line protocol, once with one device in each
 * request and once with many. The times include the client's encoding.
 */
@CommandLine.Command(
    name = "bench --line-protocol",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Compares line protocol over HTTP with Thrift tablets at a standalone node.")
final class LineProtocolBench implements Callable<Integer> {
  static final String FLAG = "--line-protocol";

  @CommandLine.Option(names = FLAG, description = "this comparison")
  boolean selected;

  @CommandLine.Option(names = "--devices", defaultValue = "100")
  private int devices;

  @CommandLine.Option(names = "--measurements", defaultValue = "10")
  private int measurements;

  @CommandLine.Option(names = "--rows", defaultValue = "10000", description = "of each device")
  private int rows;

  @CommandLine.Option(names = "--tablet-rows", defaultValue = "1000")
  private int tabletRows;

  @CommandLine.Option(names = "--batch-lines", defaultValue = "5000")
  private int batchLines;

  @CommandLine.Option(names = "--threads", defaultValue = "2", description = "client threads")
  private int threads;

  @CommandLine.Option(names = "--rounds", defaultValue = "3", description = "after one of warm-up")
  private int rounds;

  @Override
  public Integer call() throws Exception {
    if (List.of(devices, measurements, rows, tabletRows, batchLines, threads, rounds).stream()
        .anyMatch(option -> option < 1)) {
      System.err.println("bench: every number must be at least 1");
      return 2;
    }
    Workload workload = new Workload(devices, measurements, rows, tabletRows, 1);
    try (ScratchFolder folder = new ScratchFolder("sluice-bench");
        FreePorts ports = new FreePorts();
        LocalCluster cluster =
            new LocalCluster(
                "edge",
                folder.path(),
                LocalNode.Launcher.withDefaultMemory(),
                Map.of(
                    "enable_rest_service",
                    "true",
                    "rest_service_port",
                    ports.take(1).get(0).toString()))) {
      LocalNode node = cluster.addStandalone();
      node.start();
      List<Figures> measured = new ArrayList<>();
      for (int round = 0; round <= rounds; round++) {
        measured.add(round(node, workload));
      }
      System.out.println(Figures.medians(measured.subList(1, measured.size())).json(""));
      return 0;
    } catch (WrongResultException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
  }

  private Figures round(LocalNode node, Workload workload) throws Exception {
    Figures figures = new Figures();
    int clientPort = node.clientAddress().getPort();
    double thrift =
        measure(
            node,
            workload,
            figures,
            "thrift",
            () -> new Ingest(workload, threads).into("127.0.0.1", clientPort));
    for (boolean mixed : List.of(false, true)) {
      String name = mixed ? "mixed_lines" : "lines";
      LineIngest lines =
          new LineIngest(
              workload,
              node.port("rest_service_port"),
              batchLines,
              mixed ? (devices + threads - 1) / threads : 1);
      double speed = measure(node, workload, figures, name, () -> seconds(lines));
      figures.put(name + "_to_thrift_ratio", speed / thrift);
    }
    return figures;
  }

  /** Fills a new database, checks and deletes it, and returns the points per second. */
  private static double measure(
      LocalNode node, Workload workload, Figures figures, String name, Callable<Double> timedWrite)
      throws Exception {
    try (BenchClient client = BenchClient.at("127.0.0.1", node.clientAddress().getPort())) {
      client.session().executeNonQueryStatement("CREATE DATABASE " + Workload.DATABASE);
      double cpuFrom = node.cpuSeconds();
      double speed = workload.points() / timedWrite.call();
      figures.put(name + "_points_per_s", speed);
      figures.put(name + "_node_cpu_s", node.cpuSeconds() - cpuFrom);
      long stored = client.count();
      if (stored != workload.points()) {
        throw new WrongResultException(
            name + " stored " + stored + " of " + workload.points() + " points");
      }
      client.session().executeNonQueryStatement("DELETE DATABASE " + Workload.DATABASE);
      return speed;
    }
  }

  private double seconds(LineIngest lines) throws Exception {
    List<Callable<Void>> groups = new ArrayList<>();
    for (int i = 0; i < lines.groups(); i++) {
      int group = i;
      groups.add(
          () -> {
            lines.write(group);
            return null;
          });
    }
    ExecutorService clients = Executors.newFixedThreadPool(threads);
    try {
      long startNs = System.nanoTime();
      for (Future<Void> written : clients.invokeAll(groups)) {
        written.get();
      }
      return Figures.secondsSince(startNs);
    } finally {
      clients.shutdownNow();
    }
  }
}
