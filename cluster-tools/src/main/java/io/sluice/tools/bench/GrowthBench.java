package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.figures.Plot;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import picocli.CommandLine;

/** Measures how time and memory depend on the number of series and on the files of a region. */
@CommandLine.Command(
    name = "bench " + GrowthBench.FLAG,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Measures time and memory of a DataNode with ever more series and files.")
final class GrowthBench implements Callable<Integer> {
  static final String FLAG = "--growth";

  private static final String DATABASE = "root.growth";
  private static final int SERIES_PER_DEVICE = 100;
  private static final int DEVICES_PER_CALL = 50;
  private static final List<String> NAMES =
      IntStream.range(0, SERIES_PER_DEVICE).mapToObj(Workload::measurement).toList();
  private static final List<String> PLOTTED = List.of("write_s", "query_s", "restart_s", "heap_mb");

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean growth;

  @CommandLine.Option(names = "--series", description = "the most series; 0 skips this part")
  private int seriesMax = 1_000_000;

  @CommandLine.Option(names = "--files", description = "the most files; 0 skips this part")
  private int filesMax = 10_000;

  @CommandLine.Option(names = "--steps", description = "the number of sizes that are measured")
  private int steps = 5;

  @CommandLine.Option(names = "--heap", description = "the heap of the DataNode")
  private String heap = "512m";

  @CommandLine.Option(
      names = "--plots",
      paramLabel = "DIR",
      description = "writes growth-series.svg and growth-files.svg into this directory")
  private Path plots;

  /** Grows the data from one size to the next, and returns the points of measurement 0. */
  @FunctionalInterface
  private interface Load {
    long grow(BenchClient client, int from, int to, Figures figures) throws Exception;
  }

  @Override
  public Integer call() throws Exception {
    if (steps < 1) {
      System.err.println("bench: --steps must be at least 1");
      return 2;
    }
    // The sink of the pipe that holds back compaction. The pipe is never started.
    try (ServerSocket sink = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      String series = measure("series", seriesMax, GrowthBench::addSeries);
      String files =
          measure(
              "files",
              filesMax,
              (client, from, to, figures) -> addFiles(client, from, to, figures, sink));
      System.out.printf("{%n  \"series\": %s,%n  \"files\": %s%n}%n", series, files);
    } catch (WrongResultException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
    return 0;
  }

  /** Returns the figures of all steps as a JSON array. */
  private String measure(String size, int sizeMax, Load load) throws Exception {
    if (sizeMax < steps) {
      return "[]";
    }
    List<Figures> results = new ArrayList<>();
    try (ScratchFolder folder = new ScratchFolder("sluice-bench");
        LocalCluster cluster =
            new LocalCluster(size, folder.path(), LocalNode.Launcher.fromSystem(), Map.of())) {
      cluster.addConfigNode().start();
      cluster.addDataNode(Map.of("SLUICE_HEAP", heap)).start();
      int stepSize = sizeMax / steps;
      for (int step = 0; step < steps; step++) {
        results.add(measureStep(cluster, load, step * stepSize, (step + 1) * stepSize));
        System.err.println(results.get(step).json(""));
      }
    }
    if (plots != null) {
      Path file = Files.createDirectories(plots).resolve("growth-" + size + ".svg");
      Files.writeString(file, Plot.svg(results, size, PLOTTED));
    }
    return results.stream()
        .map(step -> step.json("  "))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  /** Every step runs in a new process, so that the JIT compiler favors none of them. */
  private static Figures measureStep(LocalCluster cluster, Load load, int from, int to)
      throws Exception {
    LocalNode node = cluster.dataNodes().get(0);
    Figures figures = new Figures();
    try (BenchClient client = BenchClient.of(cluster)) {
      double cpuFrom = node.cpuSeconds();
      long points = load.grow(client, from, to, figures);
      figures.put("load_cpu_s", node.cpuSeconds() - cpuFrom);
      cpuFrom = node.cpuSeconds();
      long startNs = System.nanoTime();
      long count = client.sum("SELECT count(m0) FROM " + DATABASE + ".*");
      figures.put("query_s", Figures.secondsSince(startNs));
      figures.put("query_cpu_s", node.cpuSeconds() - cpuFrom);
      if (count != points) {
        throw new WrongResultException("the node holds " + count + " of " + points + " points");
      }
    }
    figures.put("files", node.tsFiles().size());
    figures.put("heap_mb", (double) node.liveHeapBytes() / 1e6);
    node.stop();
    long startNs = System.nanoTime();
    node.start();
    figures.put("restart_s", Figures.secondsSince(startNs));
    figures.put("restart_cpu_s", node.cpuSeconds());
    return figures;
  }

  /** Creates the series, and then measures writing and flushing two rows of every device. */
  private static long addSeries(BenchClient client, int from, int to, Figures figures)
      throws Exception {
    int devices = to / SERIES_PER_DEVICE;
    figures.put("series", (double) devices * SERIES_PER_DEVICE);
    writeRows(client, from / SERIES_PER_DEVICE, devices, 0);
    long startNs = System.nanoTime();
    writeRows(client, 0, devices, 0);
    writeRows(client, 0, devices, 1);
    client.flush();
    figures.put("write_s", Figures.secondsSince(startNs));
    return 2L * devices;
  }

  /**
   * Measures adding the files of one step. Compaction would merge them, but it must not merge
   * across a deletion that a pipe has yet to send.
   */
  private static long addFiles(
      BenchClient client, int from, int to, Figures figures, ServerSocket sink) throws Exception {
    if (from == 0) {
      client.execute(
          "CREATE PIPESINK away AS IoTDB (ip='127.0.0.1', port=" + sink.getLocalPort() + ")");
      client.execute("CREATE PIPE held TO away WITH SyncDelOp=true");
    }
    long startNs = System.nanoTime();
    for (int file = from; file < to; file++) {
      String device = DATABASE + ".d0";
      client.execute(
          "INSERT INTO %s(time, m0, m1) VALUES (%s, 1.5, 1.5)".formatted(device, file + 1));
      client.execute("DELETE FROM %s.m1 WHERE time = %s".formatted(device, file + 1));
    }
    client.flush();
    figures.put("write_s", Figures.secondsSince(startNs));
    return to;
  }

  private static void writeRows(BenchClient client, int fromDevice, int toDevice, int row)
      throws Exception {
    List<TSDataType> types = Collections.nCopies(SERIES_PER_DEVICE, TSDataType.DOUBLE);
    List<Object> values = Collections.nCopies(SERIES_PER_DEVICE, row + 0.5);
    for (int first = fromDevice; first < toDevice; first += DEVICES_PER_CALL) {
      int count = Math.min(DEVICES_PER_CALL, toDevice - first);
      client
          .session()
          .insertRecords(
              IntStream.range(first, first + count).mapToObj(i -> DATABASE + ".d" + i).toList(),
              Collections.nCopies(count, Workload.timeMs(row)),
              Collections.nCopies(count, NAMES),
              Collections.nCopies(count, types),
              Collections.nCopies(count, values));
    }
  }
}
