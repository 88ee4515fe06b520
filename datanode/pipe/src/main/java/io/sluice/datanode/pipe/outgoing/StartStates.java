package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.pipe.held.HeldPoints;
import io.sluice.datanode.pipe.held.HeldSchema;
import io.sluice.datanode.pipe.held.StartState;
import io.sluice.datanode.pipe.plan.Plan;
import io.sluice.datanode.pipe.plan.RegionFacts;
import io.sluice.datanode.pipe.plan.StartRules;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Sends the state at the start times of the pipes of one region (ADR 129). Thread-safe. */
final class StartStates {
  /** A device whose clock is wrong must not cause more than one early seal in this time. */
  private static final long SEAL_INTERVAL_MS = 600_000;

  /** So many may follow each other directly. */
  private static final int SEAL_BURST = 10;

  private final LocalRegion region;
  private final Map<Long, Watch> watches = new HashMap<>();

  /** What is known of one pipe. It only saves work, so a new leader can begin without it. */
  private static final class Watch {
    Object countedSchema;
    PipeScope countedScope;
    long series;
    long seriesAtStep = Long.MAX_VALUE;
    long sealedUntilMs = Long.MIN_VALUE;
    long askedAtIndex = -1;
  }

  StartStates(LocalRegion region) {
    this.region = region;
  }

  /** Returns the entry that must be logged before the next changeset, if there is one. */
  synchronized Optional<LogEntry> next(RegionFacts facts, long position, Wanted wanted) {
    if (!StartRules.concern(wanted.scope()) || !facts.features().test(Feature.SELECTED_GAPS)) {
      return Optional.empty();
    }
    Watch watch = watches.computeIfAbsent(wanted.pipeNumber(), pipe -> new Watch());
    count(watch, facts.image(), wanted.scope());
    if (watch.series == 0) {
      return Optional.empty();
    }
    var rules =
        new StartRules(facts, position, wanted, facts.precision().fromMs(WallClock.SYSTEM.nowMs()));
    if (rules.isDue(watch.series > watch.seriesAtStep && hasTurn(watch))) {
      if (watch.series > watch.seriesAtStep) {
        takeTurn(watch);
      }
      watch.seriesAtStep = watch.series;
      return Optional.of(rules.step());
    }
    if (watch.askedAtIndex != facts.durableIndex() && hasTurn(watch) && rules.mustSeal()) {
      takeTurn(watch);
      watch.askedAtIndex = facts.durableIndex();
      region.sealSoon();
    }
    return Optional.empty();
  }

  private static boolean hasTurn(Watch watch) {
    return watch.sealedUntilMs < MonotonicClock.SYSTEM.nowMs() + SEAL_BURST * SEAL_INTERVAL_MS;
  }

  private static void takeTurn(Watch watch) {
    watch.sealedUntilMs =
        Math.max(watch.sealedUntilMs, MonotonicClock.SYSTEM.nowMs()) + SEAL_INTERVAL_MS;
  }

  @SuppressWarnings("ReferenceEquality") // A schema is immutable, and too large to compare.
  private static void count(Watch watch, RegionImage image, PipeScope scope) {
    if (watch.countedSchema != image.schema() || !scope.equals(watch.countedScope)) {
      PatternSet selected = scope.selection().series();
      HeldSchema schema = schemaOf(image);
      watch.series =
          image.series(PipeSelection.ALL.patterns()).stream()
              .filter(one -> selected.matches(one.key().path()) && StartState.concerns(schema, one))
              .count();
      watch.seriesAtStep = Math.min(watch.seriesAtStep, watch.series);
      watch.countedSchema = image.schema();
      watch.countedScope = scope;
    }
  }

  private static HeldSchema schemaOf(RegionImage image) {
    return key ->
        Optional.ofNullable(image.schema().get(key.device()))
            .flatMap(
                device -> Optional.ofNullable(device.spec(key.measurement())).map(device::info));
  }

  /** Returns the points of a step, from the rows of a view that precede it. */
  static List<SeriesPoints> read(
      RegionReader reader, RegionView view, Plan.State state, long index, UUID receiver)
      throws IOException {
    RegionView before = ViewPart.without(ViewPart.ofRanges(view, 0, index), receiver);
    var source =
        new HeldPoints(
            view::series, HeldPoints.scanning(device -> request -> reader.scan(before, request)));
    return StartState.of(
        source, view.series(PipeSelection.ALL.patterns()), state.series(), state.times());
  }

  synchronized void forget(long pipeNumber) {
    watches.remove(pipeNumber);
  }
}
