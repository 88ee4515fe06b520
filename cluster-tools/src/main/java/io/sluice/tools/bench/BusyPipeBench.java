package io.sluice.tools.bench;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine;

/** Measures the lag of a pipe while two clients write tablets as fast as they can. */
@CommandLine.Command(
    name = "bench --busy-pipe",
    mixinStandardHelpOptions = true,
    description = "Measures the lag of a pipe under full-speed ingest.")
final class BusyPipeBench implements Callable<Integer> {
  static final String FLAG = "--busy-pipe";

  private static final String PROBE = Workload.DATABASE + ".probe";
  private static final long PROBE_INTERVAL_MS = 50;
  private static final long POLL_MS = 10;

  @CommandLine.Option(names = FLAG, description = "this benchmark")
  @SuppressWarnings("UnusedVariable") // Bench has already acted on the flag.
  private boolean busyPipe;

  @CommandLine.Option(
      names = "--rows",
      defaultValue = "50000",
      description = "of each of 100 devices with 10 series; default ${DEFAULT-VALUE}")
  private int rows;

  @CommandLine.Option(
      names = "--warm-up-rows",
      defaultValue = "20000",
      description = "written before the measurement; default ${DEFAULT-VALUE}")
  private int warmUpRows;

  private long probes;

  @Override
  public Integer call() throws Exception {
    LocalNode.Launcher launcher = LocalNode.Launcher.withDefaultMemory();
    try (ScratchFolder folder = new ScratchFolder("sluice-bench");
        LocalCluster edge = new LocalCluster("edge", folder.path(), launcher, Map.of());
        LocalCluster cloud = new LocalCluster("cloud", folder.path(), launcher, Map.of())) {
      edge.addStandalone().start();
      cloud.addStandalone().start();
      try (BenchClient here = BenchClient.of(edge);
          BenchClient there = BenchClient.of(cloud)) {
        here.execute(
            "CREATE PIPESINK cloud AS IoTDB (ip='127.0.0.1',port=" + cloud.clientPort(0) + ")");
        here.execute("CREATE PIPE bench TO cloud");
        here.execute("START PIPE bench");
        measure(here, there, edge.clientPort(0), warmUpRows);
        double edgeCpuFrom = edge.nodes().get(0).cpuSeconds();
        double cloudCpuFrom = cloud.nodes().get(0).cpuSeconds();
        Figures figures = measure(here, there, edge.clientPort(0), rows);
        figures.put("edge_cpu_s", edge.nodes().get(0).cpuSeconds() - edgeCpuFrom);
        figures.put("cloud_cpu_s", cloud.nodes().get(0).cpuSeconds() - cloudCpuFrom);
        there.awaitCount(Workload.DATABASE, here.count());
        System.out.println(figures.json(""));
        return 0;
      }
    }
  }

  private Figures measure(BenchClient edge, BenchClient cloud, int edgePort, int count)
      throws Exception {
    var workload = new Workload(100, 10, count, 1_000, count);
    var ingest = new FutureTask<>(() -> new Ingest(workload, 2).into("127.0.0.1", edgePort));
    new Thread(ingest, "ingest").start();
    List<Double> lagsMs = lagsUntil(ingest, edge, cloud);
    Figures figures = new Figures();
    figures.put("ingest_points_per_s", (double) workload.points() / ingest.get());
    figures.put("lag_p50_ms", Figures.percentile(lagsMs, 50));
    figures.put("lag_p99_ms", Figures.percentile(lagsMs, 99));
    return figures;
  }

  /** Writes single rows to the same database until the ingest ends, and returns their lags. */
  private List<Double> lagsUntil(Future<?> ingest, BenchClient edge, BenchClient cloud)
      throws Exception {
    NavigableMap<Long, Long> writtenAtNs = new TreeMap<>();
    List<Double> lagsMs = new ArrayList<>();
    long nextProbeNs = System.nanoTime();
    do {
      if (System.nanoTime() >= nextProbeNs && (lagsMs.isEmpty() || !ingest.isDone())) {
        long timeMs = Workload.FIRST_TIME_MS + probes++;
        edge.execute("insert into " + PROBE + "(time, s) values(" + timeMs + ", 1)");
        writtenAtNs.put(timeMs, System.nanoTime());
        nextProbeNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PROBE_INTERVAL_MS);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
      while (!writtenAtNs.isEmpty() && hasArrived(cloud, writtenAtNs.firstEntry())) {
        lagsMs.add(Figures.secondsSince(writtenAtNs.pollFirstEntry().getValue()) * 1_000);
      }
    } while (!ingest.isDone() || !writtenAtNs.isEmpty());
    return lagsMs;
  }

  private static boolean hasArrived(BenchClient cloud, Map.Entry<Long, Long> probe)
      throws Exception {
    if (Figures.secondsSince(probe.getValue()) > BenchClient.ARRIVAL_SECONDS_MAX) {
      throw new TimeoutException(
          "a row has not arrived after " + BenchClient.ARRIVAL_SECONDS_MAX + " s");
    }
    return cloud.has("select s from " + PROBE + " where time=" + probe.getKey());
  }
}
