package io.sluice.storage.change;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.GapSchema;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.RemovedOutages;
import io.sluice.storage.region.SourceHorizon;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.KnownTimes;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Finds the horizons of a region's series (ADR 127). A series is as complete as the writer of its
 * latest point. Points are read only if its device has several writers, or if it is no longer
 * selected. Not thread-safe.
 */
public final class HorizonScan {
  private final RegionImage image;
  private final RegionView view;
  private final RegionReader reader;
  private final TimePrecision precision;
  private final long afterIndex;
  private final KnownTimes known;

  /** The limits of all senders by their paths; null until it is needed. */
  private Map<String, Long> named;

  /** The latest point that a sender has delivered. */
  private record Delivered(SourceHorizon sender, long time, long horizon) {}

  /**
   * Creates a scan.
   *
   * @param image must not be newer than {@code view}, so that the view has the points it promises
   * @param afterIndex the log index to which {@link SeriesHorizon#advanced} refers
   */
  public HorizonScan(
      RegionImage image,
      RegionView view,
      RegionReader reader,
      TimePrecision precision,
      long afterIndex) {
    this.image = image;
    this.view = view;
    this.reader = reader;
    this.precision = precision;
    this.afterIndex = afterIndex;
    this.known = new KnownTimes(image, precision);
  }

  public SeriesHorizon of(SeriesKey series) throws StatusException {
    SeriesHorizon horizon =
        delivered(series).with(known.lost(series), known.recoveredAfter(afterIndex, series));
    RemovedOutages removed = image.removals().outagesOf(series);
    OptionalLong since = removed.openSince();
    return removed.times().isEmpty()
        ? horizon
        : horizon.withEnds(
            removed.ends(since.isPresent() ? nextOnline(series, since.getAsLong()) : since));
  }

  private OptionalLong nextOnline(SeriesKey series, long from) throws StatusException {
    if (image.series(series).filter(GapSchema::isOnline).isEmpty()) {
      return OptionalLong.of(from);
    }
    var request =
        new ScanRequest(
            List.of(series),
            List.of(TSDataType.BOOLEAN),
            new TimeRange(from, Long.MAX_VALUE),
            /* descending= */ false,
            0);
    try (RowBlocks rows = reader.scan(view, request)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          if (block.getColumn(0).getBoolean(row)) {
            return OptionalLong.of(block.getTimeByIndex(row));
          }
        }
      }
    }
    return OptionalLong.empty();
  }

  private SeriesHorizon delivered(SeriesKey series) throws StatusException {
    DeviceSchema device = image.schema().get(series.device());
    SeriesSpec spec = device == null ? null : device.spec(series.measurement());
    if (spec == null || image.horizons().all().isEmpty()) {
      return SeriesHorizon.UNLIMITED;
    }
    List<SourceHorizon> senders = known.sendersOf(series.device());
    if (senders.isEmpty()) {
      return undelivered(series);
    }
    TimeRange advanced =
        senders.stream()
            .map(sender -> sender.advancedAfter(afterIndex))
            .filter(ms -> !ms.empty())
            .map(
                ms ->
                    new TimeRange(
                        fromMs(Math.max(ms.first(), -Long.MAX_VALUE) - 1), fromMs(ms.last())))
            .reduce(TimeRange.NONE, TimeRange::span);
    if (device.origins().size() == 1 && known.selects(senders.get(0), series)) {
      return new SeriesHorizon(
          fromMs(senders.get(0).completeUntilMs(series.path())), Map.of(), advanced);
    }
    return fromPoints(series, spec, senders, advanced);
  }

  private SeriesHorizon fromPoints(
      SeriesKey series, SeriesSpec spec, List<SourceHorizon> senders, TimeRange advanced)
      throws StatusException {
    List<Delivered> delivered = new ArrayList<>();
    for (SourceHorizon sender : senders) {
      OptionalLong time =
          latest(series, spec, route -> route.broughtBy(sender.cluster()), TimeRange.ALL);
      if (time.isPresent()) {
        long horizon = fromMs(sender.completeUntilMs(series.path()));
        if (!known.selects(sender, series)) {
          horizon = Math.min(horizon, Math.max(time.getAsLong(), lastQuality(series, sender)));
        }
        delivered.add(new Delivered(sender, time.getAsLong(), horizon));
      }
    }
    Optional<Delivered> newest =
        delivered.stream()
            .max(
                Comparator.comparingLong(Delivered::time)
                    .thenComparingLong(one -> one.sender().writtenUntilMs()));
    if (newest.isEmpty()) {
      return undelivered(series);
    }
    Delivered last = newest.get();
    // An earlier point of another writer is a correction.
    long written = Math.max(last.time(), fromMs(last.sender().writtenUntilMs()));
    Predicate<Route> others =
        route -> senders.stream().noneMatch(sender -> route.broughtBy(sender.cluster()));
    TimeRange later = TimeRange.after(known.selects(last.sender(), series) ? written : last.time());
    boolean takenOver = latest(series, spec, others, later).isPresent();
    Map<Long, Long> ends = new HashMap<>();
    delivered.stream()
        .filter(one -> takenOver || one.time() < last.time())
        .forEach(one -> ends.merge(one.time(), Math.max(one.time(), one.horizon()), Math::max));
    if (takenOver) {
      latest(series, spec, others, new TimeRange(last.time(), last.horizon()))
          .ifPresent(corrected -> ends.put(corrected, last.horizon()));
    }
    return new SeriesHorizon(takenOver ? Long.MAX_VALUE : last.horizon(), ends, advanced);
  }

  /**
   * A series without points of a sender is incomplete only if one names it, as for a quarantine.
   */
  private SeriesHorizon undelivered(SeriesKey series) {
    if (named == null) {
      named = new HashMap<>();
      image.horizons().all().stream()
          .flatMap(sender -> sender.slots().stream())
          .forEach(
              slot ->
                  slot.limits().byPath().forEach((path, ms) -> named.merge(path, ms, Math::min)));
    }
    Long ms = named.get(series.path());
    return ms == null
        ? SeriesHorizon.UNLIMITED
        : new SeriesHorizon(fromMs(ms), Map.of(), TimeRange.NONE);
  }

  /** A fetched range ends with a mark in the qualities, up to which its last value holds. */
  private long lastQuality(SeriesKey series, SourceHorizon sender) throws StatusException {
    var qualities = new SeriesKey(series.device(), Quality.measurementOf(series.measurement()));
    SeriesSpec spec = image.schema().get(series.device()).spec(qualities.measurement());
    return spec == null
        ? Long.MIN_VALUE
        : latest(qualities, spec, route -> route.broughtBy(sender.cluster()), TimeRange.ALL)
            .orElse(Long.MIN_VALUE);
  }

  private OptionalLong latest(
      SeriesKey series, SeriesSpec spec, Predicate<Route> routes, TimeRange times)
      throws StatusException {
    var parts =
        new PartsView(
            view.files().stream()
                .filter(file -> routes.test(file.route()) && file.times().overlaps(times))
                .toList(),
            view.memory().stream().filter(memory -> routes.test(memory.route())).toList(),
            view::hidden);
    var request =
        new ScanRequest(List.of(series), List.of(spec.type()), times, /* descending= */ true, 1);
    try (RowBlocks rows = reader.scan(parts, request)) {
      TsBlock block = rows.next();
      return block == null ? OptionalLong.empty() : OptionalLong.of(block.getTimeByIndex(0));
    }
  }

  private long fromMs(long ms) {
    return precision.fromMs(ms);
  }
}
