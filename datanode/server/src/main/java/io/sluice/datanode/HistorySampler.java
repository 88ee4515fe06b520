package io.sluice.datanode;

import static java.util.stream.Collectors.toMap;

import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.http.console.MetricHistory;
import io.sluice.datanode.pipe.PipeService;
import io.sluice.datanode.replication.RegionHost;
import io.sluice.sync.sender.report.FeedReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the node and its pipes for the console's charts. */
final class HistorySampler {

  private static final String BACKLOG_BYTES = "backlogBytes";

  private final RegionHost host;
  private final PipeService pipes;
  private final MonotonicClock clock;
  private final MetricHistory history;

  /** The counters of the previous sample; null before the first. */
  private Counters previous;

  private record Counters(long atMs, long points, long cpuMs) {}

  HistorySampler(int nodeId, RegionHost host, PipeService pipes, MonotonicClock clock) {
    this.host = host;
    this.pipes = pipes;
    this.clock = clock;
    this.history = new MetricHistory(nodeId, clock, WallClock.SYSTEM);
  }

  /** Takes samples until the resources are closed, and returns the history that receives them. */
  MetricHistory start(Resources resources) {
    resources.addLane("history").repeat(0, MetricHistory.INTERVAL_MS, this::sample);
    return history;
  }

  private void sample() {
    Map<String, Map<String, Long>> byPipe = measurePipes();
    Map<String, Long> node = measureNode();
    node.put(
        BACKLOG_BYTES, byPipe.values().stream().mapToLong(pipe -> pipe.get(BACKLOG_BYTES)).sum());
    history.add(node, byPipe);
  }

  private Map<String, Long> measureNode() {
    Runtime runtime = Runtime.getRuntime();
    Counters now =
        new Counters(
            clock.nowMs(),
            host.all().stream().mapToLong(region -> region.figures().ingestedPoints()).sum()
                + pipes.receiver().appliedPoints(),
            ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis());
    Map<String, Long> values = new HashMap<>();
    values.put("heapBytes", runtime.totalMemory() - runtime.freeMemory());
    if (previous != null) {
      double elapsedMs = (double) (now.atMs() - previous.atMs());
      // The sum decreases when a region is removed.
      long points = Math.max(0, now.points() - previous.points());
      double coresInUse = (now.cpuMs() - previous.cpuMs()) / elapsedMs;
      values.put("pointsPerSecond", Math.round(1_000 * points / elapsedMs));
      values.put("cpuPercent", Math.round(100 * coresInUse / runtime.availableProcessors()));
    }
    previous = now;
    return values;
  }

  private Map<String, Map<String, Long>> measurePipes() {
    Map<String, Map<String, Long>> byPipe = new HashMap<>();
    // A stopped pipe has no feeds, and only its files are known.
    pipes
        .backlog()
        .bytes()
        .forEach(
            (pipe, bytes) -> byPipe.put(pipe, Map.of(BACKLOG_BYTES, bytes, "bytesPerSecond", 0L)));
    pipes.reports().stream()
        .collect(toMap(FeedReport::pipeName, FeedReport::pipeNumber, Math::max))
        .forEach((pipe, number) -> byPipe.put(pipe, total(pipes.control().details(number))));
    return byPipe;
  }

  private static Map<String, Long> total(List<FeedDetails> feeds) {
    Map<String, Long> values = new HashMap<>();
    values.put(BACKLOG_BYTES, feeds.stream().mapToLong(FeedDetails::getBytesLeft).sum());
    values.put("bytesPerSecond", feeds.stream().mapToLong(FeedDetails::getBytesPerSecond).sum());
    if (feeds.stream().allMatch(FeedDetails::isSetUnsealedRows)) {
      values.put("unsealedRows", feeds.stream().mapToLong(FeedDetails::getUnsealedRows).sum());
    }
    if (feeds.stream().allMatch(FeedDetails::isSetSecondsBehind)) {
      values.put(
          "secondsBehind", feeds.stream().mapToLong(FeedDetails::getSecondsBehind).max().orElse(0));
    }
    return values;
  }
}
