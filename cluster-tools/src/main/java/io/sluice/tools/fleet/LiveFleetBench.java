package io.sluice.tools.fleet;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.net.RegionFeed;
import io.sluice.tools.figures.Figures;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.ScratchFolder;
import java.util.ArrayList;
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

  private final List<Edge> fleet = new ArrayList<>();

  private record Edge(LiveRegion region, RegionFeed feed) {}

  @Override
  public Integer call() throws Exception {
    if (edges < 1 || seconds < 1 || warmUpSeconds < 1) {
      System.err.println("bench: " + FLAG + ", --seconds and --warm-up-seconds must be at least 1");
      return 2;
    }
    EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try (ScratchFolder folder = new ScratchFolder("sluice-fleet");
        LocalCluster cloud =
            new LocalCluster("cloud", folder.path(), LocalNode.Launcher.fromSystem(), Map.of())) {
      cloud.addConfigNode().start();
      LocalNode receiver = cloud.addDataNode(Map.of("SLUICE_HEAP", heap));
      receiver.start();
      for (int i = 0; i < edges; i++) {
        var region =
            new LiveRegion("root.fleet" + i % (databases > 0 ? databases : edges), "edge" + i);
        EventLoop loop = loops.next();
        RegionFeed feed = SimulatedEdge.feedOf(region, cloud.clientPort(0), loop, loop);
        fleet.add(new Edge(region, feed));
        feed.post(new FeedEvent.Run());
      }
      measure(receiver, cloud.clientPort(0));
      return 0;
    } catch (Fleet.NotDrainedException e) {
      System.err.println("bench: no figures: " + e.getMessage());
      return 1;
    } finally {
      fleet.forEach(edge -> edge.feed().close());
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
  }

  private void measure(LocalNode receiver, int port) throws Exception {
    stream(1); // Connects the edges and creates their databases and series.
    stream(warmUpSeconds);
    double cpuFrom = receiver.cpuSeconds();
    long fromNs = System.nanoTime();
    double[] lagsMs = stream(seconds);
    double cores = (receiver.cpuSeconds() - cpuFrom) * SECOND_NS / (System.nanoTime() - fromNs);
    Figures figures = new Figures();
    figures.put("receiver_cores", cores);
    figures.put("receiver_heap_mb", receiver.liveHeapBytes() / 1e6);
    figures.put("receiver_files", receiver.tsFiles().size());
    FleetBench.requireCount(port, (1L + warmUpSeconds + seconds) * edges * LiveRegion.SERIES);
    long failures =
        fleet.stream()
            .flatMap(edge -> edge.feed().report().failures().values().stream())
            .mapToLong(Long::longValue)
            .sum();
    figures.put("failed_tries", (double) failures);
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
  private double[] stream(int readings) throws InterruptedException, Fleet.NotDrainedException {
    long before = fleet.get(0).region().logEnd();
    double[] lagsMs = new double[readings * edges];
    int[] acknowledged = new int[edges];
    int written = 0;
    long fromNs = System.nanoTime();
    for (int left = lagsMs.length; left > 0; ) {
      long elapsedNs = System.nanoTime() - fromNs;
      for (; written < lagsMs.length && dueNs(written) <= elapsedNs; written++) {
        Edge edge = fleet.get(written % edges);
        edge.region().write();
        edge.feed().advanced();
      }
      for (int i = 0; i < edges; i++) {
        long position = fleet.get(i).feed().shipped().position() - before;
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
