package io.sluice.common.device;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.common.value.Quality;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Passes the rows that a DataNode's clients store to one watch for each pipe. Thread-safe. */
public final class NodeReadings {
  private final HeldSources sources = new HeldSources();
  private final Map<Long, OfPipe> byPipe = new ConcurrentHashMap<>();
  private final int node;
  private final long ticksPerMs;
  private final MonotonicClock clock;
  private final WallClock wallClock;

  /** Sees the held series until a pipe takes it over, because a constant is written only once. */
  private volatile DeviceWatch spare;

  private static final class OfPipe {
    final DeviceWatch watch;
    final DeviceReporter reporter;
    volatile List<PathPattern> selection;

    /** Null until it is known. */
    List<PathPattern> scope;

    OfPipe(DeviceWatch watch, int node, List<PathPattern> selection) {
      this.watch = watch;
      this.reporter = new DeviceReporter(watch, node);
      this.selection = selection;
    }
  }

  public NodeReadings(
      int node, TimePrecision precision, MonotonicClock clock, WallClock wallClock) {
    this.node = node;
    this.ticksPerMs = precision.fromMs(1);
    this.clock = clock;
    this.wallClock = wallClock;
    this.spare = newWatch();
  }

  private DeviceWatch newWatch() {
    return new DeviceWatch(sources, ticksPerMs, clock.nowMs(), wallClock.nowMs());
  }

  /** Begins or continues to watch for a pipe, and returns what reports to its receiver. */
  public synchronized DeviceReporter watchFor(long pipeNumber, List<PathPattern> selection) {
    if (!byPipe.containsKey(pipeNumber)) {
      byPipe.put(pipeNumber, new OfPipe(spare, node, selection));
      spare = newWatch();
    }
    OfPipe pipe = byPipe.get(pipeNumber);
    pipe.selection = selection;
    return pipe.reporter;
  }

  public synchronized void forget(long pipeNumber) {
    byPipe.remove(pipeNumber);
  }

  /** Returns whether any pipe has a watch. */
  public boolean isWatching() {
    return !byPipe.isEmpty();
  }

  /** Returns whether series are not watched for lack of room. */
  public boolean isFull() {
    return byPipe.values().stream().anyMatch(pipe -> pipe.watch.isFull());
  }

  /** Notes a stored row. */
  public void stored(String device, long time, List<String> measurements, List<Object> values) {
    for (int i = 0; i < measurements.size(); i++) {
      sources.stored(device, measurements.get(i), values.get(i));
    }
    if (byPipe.isEmpty()
        && !measurements.isEmpty()
        && Quality.isReserved(measurements.get(measurements.size() - 1))) {
      spare.stored(device, time, measurements, values);
    }
    for (OfPipe pipe : byPipe.values()) {
      pipe.watch.stored(device, time, measurements, values);
    }
  }

  /** Notes that the operator has removed a series from its collector, so its end is no fault. */
  public void deselect(String series) {
    sources.deselect(series);
  }

  /** Notes the readings since the previous call, which should be a second ago. */
  public void tick() {
    spare.tick(clock.nowMs(), wallClock.nowMs());
    byPipe.values().forEach(pipe -> pipe.watch.tick(clock.nowMs(), wallClock.nowMs()));
  }

  /**
   * Updates the scopes of the watches.
   *
   * @param withSources adds to a selection the series from which its summaries are computed
   */
  public synchronized void updateScopes(UnaryOperator<List<PathPattern>> withSources) {
    for (OfPipe pipe : byPipe.values()) {
      List<PathPattern> scope = withSources.apply(pipe.selection);
      if (!scope.equals(pipe.scope)) {
        pipe.scope = scope;
        pipe.reporter.restrictTo(new PatternSet(scope));
      }
    }
  }
}
