package io.sluice.storage.read;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.RegionView.Memory;
import io.sluice.storage.region.SealedFile;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tsfile.enums.TSDataType;

/**
 * A view of given files and memtables that has no schema. It suits scans, which name the types of
 * their series. The caller keeps the files from being removed.
 *
 * @param deletions returns the deletions that apply to a series
 */
public record PartsView(
    List<SealedFile> files, List<Memory> memory, Function<SeriesKey, List<Hidden>> deletions)
    implements RegionView {

  /** Returns a view of all points in a file. */
  public static PartsView of(SealedFile file) {
    return new PartsView(List.of(file), List.of(), key -> List.of());
  }

  /** Returns a view of the sorted points of one series. */
  public static PartsView of(SeriesInfo series, PointBatch points) {
    return new PartsView(List.of(), List.of(new OneSeries(series.key(), points)), key -> List.of());
  }

  /**
   * Divides the files and memtables that may have some times of a series by its type in them. The
   * types differ if the series was altered, or deleted and created again.
   */
  public static Map<TSDataType, PartsView> byType(
      RegionReader reader, RegionView view, SeriesKey series, TimeRange times)
      throws StatusException {
    Map<TSDataType, PartsView> byType = new EnumMap<>(TSDataType.class);
    Function<TSDataType, PartsView> empty =
        type -> new PartsView(new ArrayList<>(), new ArrayList<>(), view::hidden);
    for (SealedFile file : view.files()) {
      if (file.times().overlaps(times)) {
        reader
            .storedType(file, series)
            .ifPresent(type -> byType.computeIfAbsent(type, empty).files().add(file));
      }
    }
    for (RegionView.Memory memory : view.memory()) {
      PointBatch points = memory.points(series);
      if (points != null) {
        byType.computeIfAbsent(points.type(), empty).memory().add(memory);
      }
    }
    return byType;
  }

  private record OneSeries(SeriesKey key, PointBatch batch) implements Memory {
    @Override
    public long end() {
      return Long.MAX_VALUE;
    }

    @Override
    public long rows() {
      return batch.count();
    }

    @Override
    public boolean holds(String device) {
      return key.device().equals(device);
    }

    @Override
    public PointBatch points(SeriesKey wanted) {
      return key.equals(wanted) ? batch : null;
    }
  }

  @Override
  public List<Hidden> hidden(SeriesKey key) {
    return deletions.apply(key);
  }

  @Override
  public long appliedIndex() {
    return 0;
  }

  @Override
  public long lastDeletion() {
    return 0;
  }

  @Override
  public List<SeriesInfo> series(List<PathPattern> patterns) {
    return List.of();
  }

  @Override
  public Optional<SeriesInfo> series(SeriesKey key) {
    return Optional.empty();
  }

  @Override
  public List<SeriesInfo> listSeries(
      List<PathPattern> patterns, TagFilter filter, ListingMeter meter) {
    return List.of();
  }

  @Override
  public boolean isBorrowed() {
    return true;
  }

  @Override
  public void close() {}
}
