package io.sluice.datanode.range;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Quality;
import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.datanode.query.plan.StoredBoundaries;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.write.DefaultStorage;
import io.sluice.datanode.write.RowSize;
import io.sluice.storage.point.Boundary.Write;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.tsfile.enums.TSDataType;

/**
 * Collects the points at the boundaries of a range or of an outage, and writes them. They are no
 * readings, so they bypass the watch of devices and extend no template. Not thread-safe.
 */
final class BoundaryPoints {
  /** So many series are read together. */
  static final int SERIES_MAX = 5_000;

  private static final long ENTRY_BYTES_MAX = 1 << 20;

  private final Map<UUID, Entry> open = new LinkedHashMap<>();
  private final List<Entry> entries = new ArrayList<>();

  private static final class Entry {
    final RegionAccess region;
    final List<LogEntry.Row> rows = new ArrayList<>();
    long bytes;

    Entry(RegionAccess region) {
      this.region = region;
    }
  }

  /** Divides a list into parts of at most {@link #SERIES_MAX} elements. */
  static <T> List<List<T>> parts(List<T> all) {
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += SERIES_MAX) {
      parts.add(all.subList(from, Math.min(all.size(), from + SERIES_MAX)));
    }
    return parts;
  }

  /** Adds points of a series and its qualities, which are stored together. */
  void add(StoredBoundaries stored, Found series, List<Write> writes) throws StatusException {
    add(
        series.region(),
        series.series(),
        writes,
        write -> write.isQuality() ? qualitySpec(stored, series) : series.series().spec());
  }

  /** Adds points of a series alone, which need not exist. */
  void add(RegionAccess region, SeriesInfo series, List<Write> writes) throws StatusException {
    add(region, series, writes, write -> series.spec());
  }

  private void add(
      RegionAccess region, SeriesInfo series, List<Write> writes, Function<Write, SeriesSpec> specs)
      throws StatusException {
    Entry entry = open.get(region.id());
    if (entry == null || entry.bytes >= ENTRY_BYTES_MAX) {
      entry = new Entry(region);
      open.put(region.id(), entry);
      entries.add(entry);
    }
    for (Write write : writes) {
      SeriesSpec spec = specs.apply(write);
      // HOLD ignores qualities that are no numbers.
      if (!write.isQuality() || ExactConversion.convertible(TSDataType.INT32, spec.type())) {
        Object value = converted(spec.type(), write.value());
        if (value == null) {
          throw new StatusException(
              StatusCode.METADATA_ERROR,
              "The type %s of %s.%s cannot represent the value %s at time %d. Widen that series."
                  .formatted(
                      spec.type(),
                      series.key().device(),
                      spec.measurement(),
                      write.value(),
                      write.time()));
        }
        var row =
            new LogEntry.Row(
                series.key().device(),
                series.aligned(),
                write.time(),
                List.of(spec),
                List.of(value));
        entry.rows.add(row);
        entry.bytes += RowSize.estimate(row);
      }
    }
  }

  /** Returns a value in the class of a type, or null if that cannot represent it. */
  static Object converted(TSDataType type, Object value) {
    return type == TSDataType.DATE ? value : ExactConversion.value(type, value);
  }

  private static SeriesSpec qualitySpec(StoredBoundaries stored, Found series) {
    return stored
        .qualitiesOf(series)
        .map(found -> found.series().spec())
        .orElseGet(
            () ->
                DefaultStorage.standard()
                    .spec(Quality.measurementOf(series.key().measurement()), TSDataType.INT32));
  }

  /** Writes the points durably. Repeating it after a failure is harmless. */
  void write() throws StatusException {
    RegionEntries all = new RegionEntries();
    entries.stream()
        .filter(entry -> !entry.rows.isEmpty())
        .forEach(entry -> all.add(entry.region, new LogEntry.InsertRows(entry.rows)));
    all.propose();
  }
}
