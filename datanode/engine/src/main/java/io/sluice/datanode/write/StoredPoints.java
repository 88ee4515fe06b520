package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.write.collision.Collisions;
import io.sluice.datanode.write.collision.Lookup;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tsfile.read.common.block.TsBlock;

/** Reads the points with which new rows could collide. */
record StoredPoints(ClusterRegions regions, SeriesTypes types) implements Collisions.Store {
  /** Each series of a scan holds a page in memory. */
  private static final int SERIES_PER_SCAN = 50;

  /** A scan ends after this many rows, so that the next can skip to the next time of interest. */
  private static final int ROWS_PER_SCAN = 1_000;

  @Override
  public void read(List<Lookup> lookups) throws StatusException {
    regions.each(lookups, this::answer);
  }

  private Lookup answer(Lookup lookup) throws StatusException {
    try {
      List<SeriesSpec> series = new ArrayList<>(types.all(lookup.device()).specs().values());
      if (series.isEmpty()) {
        lookup.setEnd(Long.MIN_VALUE);
        return lookup;
      }
      RegionAccess region = regions.regionOf(lookup.device()).withExpiredPoints();
      if (lookup.asksForEnd()) {
        long end = end(region, lookup, series);
        lookup.setEnd(end);
        if (end == lookup.first()) {
          return lookup;
        }
      }
      series.removeIf(spec -> !lookup.measurements().contains(spec.measurement()));
      for (List<SeriesSpec> some : groups(series)) {
        readPoints(region, lookup, some);
      }
    } catch (StatusException e) {
      // A corrupt file must not make its series unwritable.
      if (e.code() != StatusCode.INTERNAL_ERROR && e.code() != StatusCode.DATABASE_NOT_EXIST) {
        throw new StatusException(
            StatusCode.DISPATCH_ERROR,
            "Cannot compare new points of %s with the stored ones: %s"
                .formatted(lookup.device(), e.getMessage()),
            e);
      }
    }
    return lookup;
  }

  /** Returns a time after the last point of the series, but not before the lookup's first. */
  private static long end(RegionAccess region, Lookup lookup, List<SeriesSpec> series)
      throws StatusException {
    long end = lookup.first();
    for (List<SeriesSpec> some : groups(series)) {
      var times = new TimeRange(end, Long.MAX_VALUE);
      try (RowBlocks blocks =
          region.scan(request(lookup, some, times, /* descending= */ true, 1))) {
        TsBlock last = blocks.next();
        end = last == null ? end : Math.min(last.getTimeByIndex(0), Long.MAX_VALUE - 1) + 1;
      }
    }
    return end;
  }

  private static void readPoints(RegionAccess region, Lookup lookup, List<SeriesSpec> series)
      throws StatusException {
    Map<String, Integer> columns = new HashMap<>();
    series.forEach(spec -> columns.put(spec.measurement(), columns.size()));
    Long next = lookup.first();
    while (next != null) {
      var times = new TimeRange(next, lookup.last());
      int rows = 0;
      try (RowBlocks blocks =
          region.scan(request(lookup, series, times, /* descending= */ false, ROWS_PER_SCAN))) {
        for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
          for (int row = 0; row < block.getPositionCount(); row++) {
            add(lookup, columns, block, row);
          }
          rows += block.getPositionCount();
          next = lookup.after(block.getTimeByIndex(block.getPositionCount() - 1));
        }
      }
      next = rows < ROWS_PER_SCAN ? null : next;
    }
  }

  private static void add(Lookup lookup, Map<String, Integer> columns, TsBlock block, int row) {
    lookup.add(
        block.getTimeByIndex(row),
        name -> {
          Integer column = columns.get(name);
          return column == null || block.getColumn(column).isNull(row)
              ? null
              : block.getColumn(column).getObject(row);
        });
  }

  private static ScanRequest request(
      Lookup lookup, List<SeriesSpec> series, TimeRange times, boolean descending, int rows) {
    return new ScanRequest(
        series.stream().map(spec -> new SeriesKey(lookup.device(), spec.measurement())).toList(),
        series.stream().map(SeriesSpec::type).toList(),
        times,
        descending,
        rows);
  }

  private static List<List<SeriesSpec>> groups(List<SeriesSpec> series) {
    return IntStream.iterate(0, from -> from < series.size(), from -> from + SERIES_PER_SCAN)
        .mapToObj(from -> series.subList(from, Math.min(series.size(), from + SERIES_PER_SCAN)))
        .toList();
  }
}
