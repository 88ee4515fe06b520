package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.held.IntervalSample;
import io.sluice.datanode.query.held.Reporting;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.read.RowBlocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.tsfile.read.common.block.TsBlock;

/** Finds out how series report, from their gap series and from samples at the ends of a range. */
public final class ReportingLookup {
  /** Bounds the files that the sample of a rare series opens. */
  private static final Duration SAMPLE_LENGTH_MAX = Duration.ofDays(2);

  private final ClusterRegions regions;
  private final GapSeries gaps;
  private final TimeRange times;
  private final long length;

  private ReportingLookup(SelectedSeries held, TimeRange times) {
    this.regions = held.regions();
    this.gaps = held.gaps();
    this.times = times;
    this.length = regions.precision().ticks(SAMPLE_LENGTH_MAX);
  }

  /** Returns an entry for each path that names one of the {@code held} series, also by an alias. */
  public static Map<String, Reporting> of(SelectedSeries held, List<String> paths, TimeRange times)
      throws StatusException {
    var lookup = new ReportingLookup(held, times);
    List<String> existing = paths.stream().filter(path -> held.at(path) != null).toList();
    held.gaps().readHorizons(held.all().stream().map(held.gaps()::of).toList());
    List<Reporting> found = held.regions().each(existing, path -> lookup.of(held.at(path)));
    Map<String, Reporting> byPath = new HashMap<>();
    for (int i = 0; i < existing.size(); i++) {
      byPath.put(existing.get(i), found.get(i));
    }
    return byPath;
  }

  private Reporting of(SelectedSeries.Found series) throws StatusException {
    GapSeries.Of own = gaps.of(series);
    OptionalLong latest = nearest(series, new TimeRange(Long.MIN_VALUE, times.last()), true);
    OptionalLong before = nearest(series, TimeRange.before(times.first()), true);
    // OPC UA collectors and Sparkplug send only changes, and they record their gaps.
    boolean recordsGaps =
        own.sequence().isPresent() || (own.quality().isPresent() && !own.online().isEmpty());
    long horizon = gaps.horizonOf(own);
    return new Reporting(
        series.series(),
        recordsGaps || latest.isEmpty()
            ? Reporting.ON_CHANGE
            : usualInterval(series, before, latest.getAsLong()),
        own.quality().isPresent(),
        horizon == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(horizon),
        before.isPresent(),
        latest);
  }

  /** Samples the points before the range, its first points, and its last points. */
  private long usualInterval(SelectedSeries.Found series, OptionalLong before, long latest)
      throws StatusException {
    List<IntervalSample> samples = new ArrayList<>();
    if (before.isPresent()) {
      samples.add(sampleUntil(series, before.getAsLong()));
    }
    if (times.contains(latest)) {
      samples.add(sampleUntil(series, latest));
      long first = nearest(series, times, false).orElse(latest);
      var range = new TimeRange(first, Math.min(first, Long.MAX_VALUE - length) + length);
      samples.add(sample(series, range, /* backwards= */ false));
    }
    return IntervalSample.usualInterval(samples);
  }

  /** A few stray points after a long outage say nothing, so the time before it gets a try too. */
  private IntervalSample sampleUntil(SelectedSeries.Found series, long last)
      throws StatusException {
    IntervalSample sample = sample(series, until(last), /* backwards= */ true);
    OptionalLong earlier =
        sample.isLargeEnough()
            ? OptionalLong.empty()
            : nearest(series, TimeRange.before(until(last).first()), true);
    return earlier.isEmpty()
        ? sample
        : sample(series, until(earlier.getAsLong()), /* backwards= */ true);
  }

  private TimeRange until(long last) {
    return new TimeRange(Math.max(last, Long.MIN_VALUE + length) - length, last);
  }

  private OptionalLong nearest(SelectedSeries.Found series, TimeRange range, boolean latest)
      throws StatusException {
    return LatestPoints.nearest(regions, series, range, latest).stream()
        .mapToLong(PointLookup.Row::time)
        .findAny();
  }

  private IntervalSample sample(SelectedSeries.Found series, TimeRange range, boolean backwards)
      throws StatusException {
    var sample = new IntervalSample(!Order.numeric(series.type()));
    var plan = new ScanPlan(regions);
    plan.place(series);
    try (RowBlocks rows = plan.open(range, backwards, IntervalSample.POINTS_MAX)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          sample.add(block.getTimeByIndex(row), block.getColumn(0).getObject(row));
        }
      }
    }
    return sample;
  }
}
