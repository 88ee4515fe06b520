package io.sluice.tools.fleet;

import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * Measures the lag of many edges that stream to one DataNode. The lag of a reading lasts until the
 * receiver has acknowledged it, which it does when the reading is durable and visible.
 */
@CommandLine.Command(
    name = "bench --live-edges",
    mixinStandardHelpOptions = true,
    description = "Measures the lag of simulated edges that each stream 100 series once a second.")
public final class LiveFleetBench implements Callable<Integer> {
  public static final String FLAG = "--live-edges";

  private static final int SERIES = 100;
  private static final long FIRST_TIME_MS = 1_700_000_000_000L;
  private static final long POLL_MS = 5;
  private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long CATCH_UP_SECONDS_MAX = 600;

  @CommandLine.Option(names = FLAG, required = true, description = "the number of edges")
  private int edges;

  @CommandLine.Option(
      names = "--databases",
      description = "the number of databases at the receiver; default: one for each edge")
  private int databases;

  @CommandLine.Option(
      names = "--seconds",
      defaultValue = "120",
      description = "to measure; default ${DEFAULT-VALUE}")
  private int seconds;

  @CommandLine.Option(
      names = "--warm-up-seconds",
      defaultValue = "20",
      description = "default ${DEFAULT-VALUE}")
  private int warmUpSeconds;

  @CommandLine.Option(
      names = "--heap",
      defaultValue = "1g",
      description = "of the receiver; default ${DEFAULT-VALUE}")
  private String heap;

  @Override
  public Integer call() throws Exception {
    if (edges < 1 || seconds < 1 || warmUpSeconds < 1) {
      System.err.println("bench: " + FLAG + ", --seconds and --warm-up-seconds must be at least 1");
      return 2;
    }

    try (ScratchFolder folder = new ScratchFolder("sluice-fleet");
        LocalCluster cloud =
            new LocalCluster("cloud", folder.path(), LocalNode.Launcher.fromSystem(), Map.of())) {
      cloud.addConfigNode().start();
      LocalNode receiver = cloud.addDataNode(Map.of("SLUICE_HEAP", heap));
      receiver.start();
      int port = cloud.clientPort(0);
      try (var fleet =
          new StreamingFleet(
              edges,
              databases > 0 ? databases : edges,
              SERIES,
              reading -> FIRST_TIME_MS + reading * 1_000,
              port)) {
        measure(fleet, receiver, port);
      }
      return 0;
    } catch (Fleet.NotDrainedException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    }
  }

  private void measure(StreamingFleet fleet, LocalNode receiver, int port) throws Exception {
    stream(fleet, 1); // Connects the edges and creates their databases and series.
    stream(fleet, warmUpSeconds);
    double cpuFrom = receiver.cpuSeconds();
    long fromNs = System.nanoTime();
    double[] lagsMs = stream(fleet, seconds);
    double cores = (receiver.cpuSeconds() - cpuFrom) * SECOND_NS / (System.nanoTime() - fromNs);
    Figures figures = new Figures();
    figures.put("receiver_cores", cores);
    figures.put("receiver_heap_mb", receiver.liveHeapBytes() / 1e6);
    figures.put("receiver_files", receiver.tsFiles().size());
    FleetBench.requireCount(port, (1L + warmUpSeconds + seconds) * edges * SERIES);
    figures.put("failed_tries", (double) fleet.failures());
    List<Double> samples = Arrays.stream(lagsMs).boxed().toList();
    figures.put("lag_p50_ms", Figures.percentile(samples, 50));
    figures.put("lag_p99_ms", Figures.percentile(samples, 99));
    figures.put("lag_max_ms", Figures.percentile(samples, 100));
    System.out.println(figures.json(""));
  }

  /**
   * Has each edge write once a second, at evenly spread times, and waits for all readings.
   *
   * @return the lag of each reading from the time at which it was due, in milliseconds
   */
  private double[] stream(StreamingFleet fleet, int readings)
      throws InterruptedException, Fleet.NotDrainedException {
    long before = fleet.written(0);
    double[] lagsMs = new double[readings * edges];
    int[] acknowledged = new int[edges];
    int written = 0;
    long fromNs = System.nanoTime();
    for (int left = lagsMs.length; left > 0; ) {
      long elapsedNs = System.nanoTime() - fromNs;
      for (; written < lagsMs.length && dueNs(written) <= elapsedNs; written++) {
        fleet.write(written % edges, 1);
      }
      for (int i = 0; i < edges; i++) {
        long position = fleet.acknowledged(i) - before;
        for (; acknowledged[i] < position; acknowledged[i]++, left--) {
          int reading = acknowledged[i] * edges + i;
          lagsMs[reading] = (System.nanoTime() - fromNs - dueNs(reading)) / 1e6;
        }
      }
      if (elapsedNs / SECOND_NS > readings + CATCH_UP_SECONDS_MAX) {
        throw new Fleet.NotDrainedException(left + " readings have not arrived");
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
    return lagsMs;
  }

  private long dueNs(int reading) {
    return reading * SECOND_NS / edges;
  }
}
