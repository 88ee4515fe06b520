package io.sluice.datanode.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.Health;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of pipes whose selection or priority matches no series of the cluster, which is usually a
 * typing error.
 */
final class SelectionCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private static final Health NO_SERIES =
      Health.warning(
          ProblemCode.SELECTION,
          "the pipe's selection matches no series. Compare SHOW CREATE PIPE with SHOW TIMESERIES.");

  private static final long TICK_MS = 1_000;
  private static final long MATCHED_INTERVAL_MS = 60_000;

  /**
   * A search is followed by a pause of this many times its duration, for schemas that are large.
   */
  private static final int PAUSE_FACTOR = 50;

  private final Supplier<List<PipeSpec>> pipes;
  private final LocalRegions localRegions;
  private final ClusterRegions clusterRegions;
  private final BiConsumer<Long, Health> findings;
  private final MonotonicClock clock;
  private final Lane lane = Lane.serial("sync-selection");
  private final Map<Long, Checked> checked = new HashMap<>();
  private volatile AwaitedSeries awaited = patterns -> false;

  private record Checked(PipeSelection selection, BacklogOrder order, long untilMs) {}

  /**
   * Starts to check.
   *
   * @param pipes returns the running pipes
   * @param findings receives the result for a pipe number
   */
  SelectionCheck(
      Supplier<List<PipeSpec>> pipes,
      LocalRegions localRegions,
      ClusterRegions clusterRegions,
      BiConsumer<Long, Health> findings,
      MonotonicClock clock) {
    this.pipes = pipes;
    this.localRegions = localRegions;
    this.clusterRegions = clusterRegions;
    this.findings = findings;
    this.clock = clock;
    lane.repeat(TICK_MS, TICK_MS, this::checkDuePipes);
  }

  void expect(AwaitedSeries series) {
    awaited = series;
  }

  private void checkDuePipes() {
    List<PipeSpec> running = pipes.get();
    checked.keySet().retainAll(running.stream().map(PipeSpec::number).toList());
    for (PipeSpec pipe : running) {
      Checked last = checked.get(pipe.number());
      if (last == null
          || !last.selection().equals(pipe.scope().selection())
          || !last.order().equals(pipe.terms().backlogOrder())
          || clock.nowMs() >= last.untilMs()) {
        check(pipe);
      }
    }
  }

  private void check(PipeSpec pipe) {
    PipeSelection selection = pipe.scope().selection();
    BacklogOrder order = pipe.terms().backlogOrder();
    long beganMs = clock.nowMs();
    try {
      // A pipe that sends everything is merely idle while the cluster is empty.
      boolean matched =
          selection.patterns().equals(PipeSelection.ALL.patterns())
              || matchesSeries(selection)
              || awaited.overlap(selection.patterns());
      Health health = matched ? checkPriorities(order) : NO_SERIES;
      findings.accept(pipe.number(), health);
      long pauseMs = PAUSE_FACTOR * (clock.nowMs() - beganMs);
      checked.put(
          pipe.number(),
          new Checked(
              selection,
              order,
              clock.nowMs()
                  + (matched
                      ? Math.max(pauseMs, MATCHED_INTERVAL_MS)
                      : Math.min(pauseMs, MATCHED_INTERVAL_MS))));
    } catch (StatusException e) {
      LOG.debug("pipe {}: its selection will be checked again: {}", pipe.name(), e.getMessage());
    }
  }

  /**
   * A priority for alarms that have never been written is valid, but one that names a device is
   * not.
   */
  private Health checkPriorities(BacklogOrder order) throws StatusException {
    for (PathPattern pattern : order.priorities()) {
      PathPattern below = PathPattern.parse(pattern + ".**");
      if (!matchesSeries(new PipeSelection(List.of(pattern), TimeRange.ALL))
          && matchesSeries(new PipeSelection(List.of(below), TimeRange.ALL))) {
        return Health.warning(
            ProblemCode.PRIORITY,
            "SELECTION: the sink's priority %s matches no series. For the series below it, use %s"
                .formatted(pattern, below));
      }
    }
    return Health.NORMAL;
  }

  /** Searches the replicas on this node first, because a leader's answer lists every match. */
  private boolean matchesSeries(PipeSelection selection) throws StatusException {
    var patterns = new PatternSet(selection.patterns());
    List<LocalRegion> replicas =
        localRegions.all().stream()
            .filter(region -> selection.overlapsDatabase(region.database()))
            .toList();
    if (replicas.stream().anyMatch(region -> hasSeries(region, patterns))) {
      return true;
    }
    Set<UUID> searched = replicas.stream().map(LocalRegion::id).collect(Collectors.toSet());
    for (String database : clusterRegions.databasesOf(selection.patterns())) {
      for (RegionAccess region : clusterRegions.regions(database)) {
        if (!searched.contains(region.id())
            && region.ask(new SeriesRequest(selection.patterns())).stream()
                .anyMatch(series -> patterns.matches(series.key().path()))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean hasSeries(LocalRegion region, PatternSet patterns) {
    for (Map.Entry<String, DeviceSchema> device : region.image().schema().entrySet()) {
      for (SeriesSpec spec : device.getValue().specs().values()) {
        if (patterns.matches(new SeriesKey(device.getKey(), spec.measurement()).path())) {
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}
