package io.sluice.datanode.query.plan;

import io.sluice.common.feature.Feature;
import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.held.IntervalSample;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.routing.SamplingWrites;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the sampling of series for which nobody has set one, and stores it (ADR 128). A decision
 * depends only on the gap series and on the first and last points of a series. Thread-safe.
 *
 * @param regions without the restrictions of a user
 */
public record SamplingDecider(ClusterRegions regions) {
  private static final Logger LOG = LoggerFactory.getLogger(SamplingDecider.class);

  /** For more devices, one search of their databases costs less than a lookup for each. */
  private static final int DEVICES_MAX = 100;

  /**
   * Some series with the sampling that now applies to them.
   *
   * @param gaps null unless one of them is unclear, whose aggregates depend on its recorded gaps
   */
  public record Decision(List<SeriesInfo> series, GapSeries gaps) {}

  /** Returns the series in the same order, each with the sampling that now applies to it. */
  public List<SeriesInfo> decide(List<SelectedSeries.Found> series) throws StatusException {
    List<SelectedSeries.Found> undecided =
        series.stream().filter(one -> !one.series().sampling().isDecided()).toList();
    return decide(series, new GapSeries(regions, undecided), one -> true);
  }

  /**
   * Decides which series are sent on change. Points cannot show that for the series of a client, so
   * most of these are left as they are.
   */
  public Decision decideOnChange(List<SelectedSeries.Found> series) throws StatusException {
    List<SeriesInfo> decided = withOnChange(series);
    boolean unclear = decided.stream().anyMatch(one -> one.sampling().unclear());
    return new Decision(decided, unclear ? new GapSeries(regions, series) : null);
  }

  private List<SeriesInfo> withOnChange(List<SelectedSeries.Found> series) throws StatusException {
    Map<String, SelectedSeries.Found> byDevice = new HashMap<>();
    for (SelectedSeries.Found one : series) {
      if (!one.series().sampling().isDecided()) {
        byDevice.putIfAbsent(one.series().device(), one);
      }
    }
    if (byDevice.isEmpty()) {
      return series.stream().map(SelectedSeries.Found::series).toList();
    }
    if (byDevice.size() > DEVICES_MAX && !mayRecordGaps(byDevice.values())) {
      byDevice.clear();
    }
    // The series of a device share their @online and @sequence, without which none records gaps.
    var above = new GapSeries(regions, List.copyOf(byDevice.values()));
    byDevice.values().removeIf(one -> above.of(one).online().isEmpty());
    return decide(
        series,
        byDevice.isEmpty() ? above : new GapSeries(regions, series),
        one -> one.series().sampling().isOnChange());
  }

  /** Returns whether the database of any series has an {@code @online} or a {@code @sequence}. */
  private boolean mayRecordGaps(Collection<SelectedSeries.Found> series) throws StatusException {
    Map<String, List<PathPattern>> patterns = new HashMap<>();
    for (SelectedSeries.Found one : series) {
      patterns.computeIfAbsent(
          one.database(),
          name ->
              Stream.of(PathPattern.parse(name), PathPattern.parse(name).child("**"))
                  .flatMap(level -> Stream.of(Quality.ONLINE, Quality.SEQUENCE).map(level::child))
                  .toList());
    }
    return !SelectedSeries.inDatabases(regions, patterns).isEmpty();
  }

  /** Like {@link #decide(List)}, but reads the points only of the {@code examined} series. */
  List<SeriesInfo> decide(
      List<SelectedSeries.Found> series, GapSeries gaps, Predicate<SelectedSeries.Found> examined)
      throws StatusException {
    List<SelectedSeries.Found> undecided =
        series.stream().filter(one -> !one.series().sampling().isDecided()).toList();
    Map<SeriesKey, Sampling> decided = new LinkedHashMap<>();
    List<SelectedSeries.Found> unexplained = new ArrayList<>();
    for (SelectedSeries.Found one : undecided) {
      if (recordsGaps(gaps.of(one))) {
        decided.put(one.key(), Sampling.onChange(one.series().sampling().setBy()));
      } else if (examined.test(one)) {
        RegionAccess region = regions.regionOf(one.key().device());
        unexplained.add(new SelectedSeries.Found(one.series(), one.database(), region));
      }
    }
    for (SelectedSeries.Found one : Reservation.scoped(() -> withEnoughPoints(unexplained))) {
      Reservation.scoped(() -> fromPoints(one)).ifPresent(found -> decided.put(one.key(), found));
    }
    store(
        decided.entrySet().stream()
            .map(one -> SamplingUpdate.of(one.getKey(), one.getValue()))
            .toList());
    return series.stream()
        .map(SelectedSeries.Found::series)
        .map(one -> one.with(decided.getOrDefault(one.key(), one.storedSampling())))
        .toList();
  }

  /** Only sources that send changes record their gaps in this way. */
  private static boolean recordsGaps(GapSeries.Of gaps) {
    return gaps.sequence().isPresent() || (gaps.quality().isPresent() && !gaps.online().isEmpty());
  }

  /** Counting uses rollups, whereas a sample of a rare series would open all its files. */
  private List<SelectedSeries.Found> withEnoughPoints(List<SelectedSeries.Found> series)
      throws StatusException {
    List<Long> points = PointCounts.of(regions, series);
    return IntStream.range(0, series.size())
        .filter(i -> points.get(i) >= IntervalSample.POINTS_MIN)
        .mapToObj(series::get)
        .toList();
  }

  private Optional<Sampling> fromPoints(SelectedSeries.Found series) throws StatusException {
    IntervalSample first = sample(series, /* backwards= */ false);
    IntervalSample last = sample(series, /* backwards= */ true);
    Sampling.SetBy setBy = series.series().sampling().setBy();
    // A deletion can have removed the points meanwhile.
    return first.isLargeEnough() && last.isLargeEnough()
        ? Optional.of(IntervalSample.decide(first, last, setBy, regions.precision()))
        : Optional.empty();
  }

  private IntervalSample sample(SelectedSeries.Found series, boolean backwards)
      throws StatusException {
    var sample = new IntervalSample(!Order.numeric(series.type()));
    var plan = new ScanPlan(regions);
    plan.place(series);
    try (RowBlocks rows = plan.open(TimeRange.ALL, backwards, IntervalSample.POINTS_MAX)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          sample.add(block.getTimeByIndex(row), block.getColumn(0).getObject(row));
        }
      }
    }
    return sample;
  }

  /** A query must also work while the cluster cannot store a decision, as during an upgrade. */
  private void store(List<SamplingUpdate> updates) {
    try {
      if (!updates.isEmpty() && regions.features().supports(Feature.SAMPLING)) {
        SamplingWrites.store(regions, updates);
      }
    } catch (StatusException e) {
      LOG.debug("The sampling of {} series is decided again later", updates.size(), e);
    }
  }
}
