package io.sluice.datanode.engine;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.query.plan.SamplingDecider;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the sampling of the series that are written in this cluster, so that pipes can send it
 * before anybody draws a chart. Each node sweeps the regions that it leads. For one thread.
 */
public final class SamplingUpkeep {
  /** The time between two calls of {@link #step}. */
  public static final long STEP_INTERVAL_MS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(SamplingUpkeep.class);
  private static final long STEP_MS_MAX = 100;
  private static final int BATCH_SERIES = 250;

  /** Series with few points are read by every sweep, so a pause is much longer than its sweep. */
  private static final int PAUSE_PER_SWEEP = 100;

  private static final long PAUSE_MS_MIN = 5_000;
  private static final long PAUSE_MS_MAX = 3_600_000;

  private final ClusterRegions regions;
  private final Supplier<List<LocalRegion>> replicas;
  private final MonotonicClock clock;

  /** The last change of each region that a sweep has seen. */
  private Map<UUID, Long> sweptTo = new HashMap<>();

  private final Deque<Sweep> sweeps = new ArrayDeque<>();
  private long busyMs;
  private long dueAtMs;

  /** The devices of a region that a sweep has yet to examine. */
  private record Sweep(LocalRegion region, Iterator<DeviceSchema> devices) {}

  /** Creates the upkeep for the replicas on one node. */
  public SamplingUpkeep(
      ClusterRegions regions, Supplier<List<LocalRegion>> replicas, MonotonicClock clock) {
    this.regions = regions;
    this.replicas = replicas;
    this.clock = clock;
    this.dueAtMs = clock.nowMs() + PAUSE_MS_MIN;
  }

  /** Continues the current sweep for a short time, or begins one if it is due. */
  public void step() {
    long startMs = clock.nowMs();
    if (sweeps.isEmpty()) {
      if (startMs < dueAtMs || !regions.features().supports(Feature.SAMPLING)) {
        return;
      }
      begin();
    }
    while (!sweeps.isEmpty() && clock.nowMs() - startMs < STEP_MS_MAX) {
      Sweep sweep = sweeps.remove();
      try {
        new SamplingDecider(regions).decide(nextBatch(sweep));
        if (sweep.devices().hasNext()) {
          sweeps.add(sweep);
        }
      } catch (StatusException e) {
        LOG.debug("The next sweep examines region {} again", sweep.region().id(), e);
        sweptTo.remove(sweep.region().id());
      }
    }
    busyMs += clock.nowMs() - startMs;
    dueAtMs =
        clock.nowMs() + Math.max(PAUSE_MS_MIN, Math.min(PAUSE_MS_MAX, PAUSE_PER_SWEEP * busyMs));
  }

  private void begin() {
    busyMs = 0;
    Map<UUID, Long> before = sweptTo;
    sweptTo = new HashMap<>();
    for (LocalRegion region : replicas.get()) {
      if (region.leads()) {
        RegionImage image = region.image();
        sweptTo.put(region.id(), image.lastDataIndex());
        if (image.lastDataIndex() != before.getOrDefault(region.id(), 0L)) {
          sweeps.add(new Sweep(region, image.schema().values().iterator()));
        }
      }
    }
  }

  /** The devices of a sender are left to it. Its gap series may not have arrived yet. */
  private List<SelectedSeries.Found> nextBatch(Sweep sweep) throws StatusException {
    List<SelectedSeries.Found> batch = new ArrayList<>();
    while (batch.size() < BATCH_SERIES && sweep.devices().hasNext()) {
      DeviceSchema device = sweep.devices().next();
      if (device.origins().contains(DeviceSchema.HERE)) {
        for (SeriesSpec spec : device.specs().values()) {
          SeriesInfo series = device.info(spec);
          if (!series.sampling().isDecided()) {
            RegionAccess region = regions.regionOf(device.device());
            batch.add(new SelectedSeries.Found(series, sweep.region().database(), region));
          }
        }
      }
    }
    return batch;
  }
}
