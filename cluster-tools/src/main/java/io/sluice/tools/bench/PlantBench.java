package io.sluice.tools.bench;

import io.sluice.common.net.FreePorts;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** Measures what a live pipe costs an edge that reads 1,000 sensors once a second. */
@CommandLine.Command(
    name = "bench " + PlantBench.FLAG,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Measures the traffic, lag, disk writes and CPU use of a live pipe.")
final class PlantBench implements Callable<Integer> {
  static final String FLAG = "--plant";

  private static final int BULK_ROWS = 10_000;

  enum Part {
    STEADY,
    LAG,
    SINGLE,
    BULK
  }

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean plant;

  @CommandLine.Option(
      names = "--parts",
      split = ",",
      description = "some of ${COMPLETION-CANDIDATES}")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  @CommandLine.Option(names = "--seconds", description = "the duration of each measurement")
  private int seconds = 60;

  @CommandLine.Option(
      names = "--warm-up-seconds",
      description = "the time that the load runs before it is measured")
  private int warmUpSeconds = 30;

  @CommandLine.Option(
      names = "--linger-ms",
      description = "the linger_ms of the sink; the sink's default unless given")
  private Integer lingerMs;

  @CommandLine.Option(
      names = "--http",
      description = "uses standalone nodes, and line protocol for the steady load")
  private boolean http;

  @CommandLine.Option(
      names = "--rounds",
      description = "the number of runs whose medians are printed")
  private int rounds = 1;

  @CommandLine.Option(names = "--keep", description = "keeps the data and logs of the nodes")
  private boolean keep;

  @Override
  public Integer call() throws Exception {
    if (seconds < 1 || warmUpSeconds < 1 || rounds < 1) {
      System.err.println("bench: --seconds, --warm-up-seconds and --rounds must be at least 1");
      return 2;
    }
    List<Figures> measured = new ArrayList<>();
    try {
      for (int round = 0; round < rounds; round++) {
        measured.add(measure());
      }
    } catch (WrongResultException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
    System.out.println(Figures.medians(measured).json(""));
    return 0;
  }

  private Figures measure() throws Exception {
    Figures figures = new Figures();
    try (ScratchFolder folder = new ScratchFolder("sluice-bench")) {
      if (keep) {
        folder.keep();
        System.err.println("kept: " + folder.path());
      }
      if (!parts.equals(Set.of(Part.BULK))) {
        measurePipe(folder.path(), figures);
      }
      if (parts.contains(Part.BULK)) {
        measureBulk(folder.path(), figures);
      }
    }
    return figures;
  }

  private void measurePipe(Path folder, Figures figures) throws Exception {
    try (FreePorts ports = new FreePorts();
        LocalCluster edge = cluster("edge", folder);
        LocalCluster cloud = cluster("cloud", folder);
        BenchClient writer = start(edge, ports);
        BenchClient reader = start(cloud, ports);
        CountingProxy link = new CountingProxy(cloud.clientPort(0))) {
      writer.execute(
          "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1', port="
              + link.port()
              + (lingerMs == null ? ")" : ", linger_ms=" + lingerMs + ")"));
      writer.execute("CREATE PIPE bench TO cloud");
      writer.execute("START PIPE bench");
      var pipe = new LivePipe(writer, reader, warmUpSeconds, seconds, figures);
      if (http) {
        pipe.useLineProtocol(edge.dataNodes().get(0).port("rest_service_port"));
      }
      if (parts.contains(Part.STEADY)) {
        pipe.measureSteadyLoad(edge, cloud, link);
      }
      if (parts.contains(Part.LAG)) {
        pipe.measureLag();
      }
      if (parts.contains(Part.SINGLE)) {
        pipe.measureSingleRows("bench");
      }
    }
  }

  private BenchClient start(LocalCluster cluster, FreePorts ports) throws Exception {
    if (!http) {
      return BenchClient.of(cluster.start(1, 1));
    }
    LocalNode node = cluster.addStandalone();
    node.set("enable_rest_service", "true");
    node.set("rest_service_port", ports.take(1).get(0).toString());
    node.start();
    return BenchClient.of(cluster);
  }

  private static void measureBulk(Path folder, Figures figures) throws Exception {
    try (LocalCluster edge = cluster("bulk", folder)) {
      try (BenchClient client = BenchClient.of(edge.start(1, 1))) {
        new Plant().writeTablets(client.session(), BULK_ROWS);
        client.execute("FLUSH");
        client.awaitCount(
            Plant.DATABASE, (long) BULK_ROWS * Plant.DEVICES * Plant.SERIES_PER_DEVICE);
      }
      LocalNode node = edge.dataNodes().get(0);
      // A running node may have both the inputs and the result of a compaction.
      node.stop();
      long bytes = node.tsFiles().stream().mapToLong(file -> file.toFile().length()).sum();
      figures.put("bulk_files_mb", (double) bytes / 1e6);
    }
  }

  private static LocalCluster cluster(String name, Path folder) {
    return new LocalCluster(name, folder, LocalNode.Launcher.withDefaultMemory(), Map.of());
  }
}
