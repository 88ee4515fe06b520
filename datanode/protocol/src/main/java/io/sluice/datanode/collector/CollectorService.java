package io.sluice.datanode.collector;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.CollectorInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.collector.config.CollectorSettings;
import io.sluice.datanode.collector.config.SectionBuilder;
import io.sluice.datanode.collector.core.EdgeClock;
import io.sluice.datanode.collector.port.Connector;
import io.sluice.datanode.collector.search.VariableSearch;
import io.sluice.datanode.collector.state.StateFiles;
import io.sluice.datanode.ingest.IngestThreads;
import io.sluice.datanode.session.SessionWriter;
import io.sluice.datanode.session.Sessions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the collectors of a node, each in its own lane. A collector is identified by its path,
 * because its state describes the series there. Thread-safe.
 */
public final class CollectorService implements AutoCloseable {
  private static final List<ProblemCode> PROBLEMS =
      List.of(
          ProblemCode.COLLECTOR_DOWN,
          ProblemCode.COLLECTOR_GAP,
          ProblemCode.COLLECTOR_LAG,
          ProblemCode.COLLECTOR_VARIABLES,
          ProblemCode.COLLECTOR_CLOCK);

  private static final long STOP_WAIT_MS = 2_000;
  private static final int HEAP_BYTES_PER_VARIABLE = 16 << 10;
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private final Ports ports;

  /** Includes removed collectors, so that a path never has two at a time. */
  private final Map<String, Runner> runners = new HashMap<>();

  private List<CollectorSettings> configured = List.of();

  /** What collectors need from their node. */
  public record Ports(
      Settings settings,
      Connector connector,
      Sessions sessions,
      IngestThreads threads,
      MonotonicClock clock,
      WallClock wallClock) {}

  public CollectorService(Ports ports) {
    this.ports = ports;
  }

  /** Starts, changes and removes collectors. Each of them searches for its variables again. */
  public synchronized void configure(List<CollectorSettings> wanted) throws StatusException {
    runners.forEach(
        (path, runner) ->
            runner.reload(wanted.stream().filter(one -> one.path().equals(path)).findFirst()));
    for (CollectorSettings settings : wanted) {
      if (!runners.containsKey(settings.path())) {
        var runner = new Runner(settings);
        runners.put(settings.path(), runner);
        runner.wake();
      }
    }
    configured = wanted;
    // A collector can be removed from the file after a power cut.
    for (String path : StateFiles.unfinishedPaths(systemDirectory())) {
      if (!runners.containsKey(path)) {
        var section = new SectionBuilder("removed");
        section.set("path", path);
        runners.put(path, new Runner(section.build()));
        runners.get(path).reload(Optional.empty());
      }
    }
  }

  /** On systems other than Linux, each start of a node counts as one of its machine. */
  private static long bootId() {
    try {
      return UUID.fromString(Files.readAllLines(BOOT_ID).get(0)).getMostSignificantBits();
    } catch (IOException | RuntimeException e) {
      return UUID.randomUUID().getMostSignificantBits();
    }
  }

  private Path systemDirectory() {
    return ports.settings.folder(Parameters.DN_SYSTEM_DIR);
  }

  public synchronized List<CollectorInfo> list(int nodeId) {
    return statuses().map(status -> status.info(nodeId)).toList();
  }

  /** Describes collectors that have yet to start. */
  public static List<CollectorInfo> unstarted(
      List<CollectorSettings> all, int nodeId, MonotonicClock clock) {
    return all.stream().map(one -> new CollectorStatus(one, clock).info(nodeId)).toList();
  }

  /** Sets and clears the problems of all collectors. */
  public synchronized void report(NodeProblems problems) {
    Map<ProblemCode, String> texts =
        statuses()
            .flatMap(status -> status.findings().stream())
            .collect(
                Collectors.groupingBy(
                    Finding::code, Collectors.mapping(Finding::text, Collectors.joining("; "))));
    PROBLEMS.forEach(
        code ->
            problems.set(
                code,
                Optional.ofNullable(texts.get(code))
                    .map(text -> new Finding(code, text).sanitized().text())));
  }

  private Stream<CollectorStatus> statuses() {
    return configured.stream().map(settings -> runners.get(settings.path()).status);
  }

  @Override
  public synchronized void close() {
    runners.values().forEach(Runner::stop);
    Backoff deadline = Backoff.deadline(ports.clock, STOP_WAIT_MS);
    runners.values().forEach(runner -> runner.lane.drain(deadline.leftMs()));
  }

  private final class Runner {
    private final Lane lane = Lane.serial("collector");
    private final CollectorStatus status;
    private final RowQueue queue;
    private final Collector collector;

    /** Null unless the collector pauses. Lane only. */
    private Lane.Timer pause;

    Runner(CollectorSettings settings) throws StatusException {
      String path = settings.path();
      status = new CollectorStatus(settings, ports.clock);
      SessionWriter writer = CollectedSeries.open(ports.sessions).writer();
      queue =
          CompletableFuture.supplyAsync(
                  () -> new RowQueue(ports.threads, path, writer, status, ports.clock),
                  ports.threads.loop())
              .join();

      var context =
          new CollectorContext(
              StateFiles.of(systemDirectory(), path),
              new CollectedSeries(path, ports.sessions, queue),
              status,
              new OversizedValues(),
              new EdgeClock(bootId()),
              Lane.serial("collector-search"),
              (int)
                  Math.min(
                      VariableSearch.VARIABLES_MAX,
                      Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_VARIABLE),
              ports.sessions.precision(),
              ports.clock,
              ports.wallClock);
      collector =
          new Collector(
              context,
              settings,
              (server, ticket) -> ports.connector.connect(server, ports.settings, ticket));
    }

    void reload(Optional<CollectorSettings> fresh) {
      fresh.ifPresent(status::configured);
      collector.reload(fresh);
      wake();
    }

    void stop() {
      queue.stop();
      collector.stop();
      wake();
    }

    void wake() {
      lane.offer(this::run);
    }

    private void run() {
      if (pause != null) {
        pause.cancel();
      }
      long pauseMs;
      do {
        pauseMs = collector.step();
      } while (pauseMs == 0 && lane.tasks() == 1);
      pause = pauseMs > 0 ? lane.schedule(pauseMs, this::run) : null;
    }
  }
}
