package io.sluice.storage.read;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * A view of some of a region's files. The caller closes the underlying view. Not thread-safe.
 *
 * @param kept which files are visible
 * @param keptMemory which memtables are visible
 */
public record ViewPart(RegionView whole, Predicate<SealedFile> kept, Predicate<Memory> keptMemory)
    implements RegionView {
  /** No upper limit. */
  public static final long EVERYTHING = Long.MAX_VALUE;

  /**
   * The data of the log ranges whose ends lie in {@code [fromEnd, beforeEnd)}.
   *
   * @param fromEnd ranges that end before it are left out
   * @param beforeEnd ranges that end here or later are left out; rows in memory end at
   *     Long.MAX_VALUE or later than any file, and are there only without this limit
   */
  public static ViewPart ofRanges(RegionView whole, long fromEnd, long beforeEnd) {
    return new ViewPart(
        whole,
        file -> file.end() >= fromEnd && file.end() < beforeEnd,
        memory -> beforeEnd == EVERYTHING);
  }

  /** The data that has not passed that cluster. */
  public static ViewPart without(RegionView whole, UUID origin) {
    return ofRoutes(whole, route -> !route.passes(origin));
  }

  /** The data whose route passes a test. */
  public static ViewPart ofRoutes(RegionView whole, Predicate<Route> kept) {
    return new ViewPart(
        whole, file -> kept.test(file.route()), memory -> kept.test(memory.route()));
  }

  /** All data except these files. */
  public static ViewPart sparing(RegionView whole, Set<SealedFile> spared) {
    return new ViewPart(whole, file -> !spared.contains(file), memory -> true);
  }

  @Override
  public long appliedIndex() {
    return whole.appliedIndex();
  }

  @Override
  public List<SeriesInfo> listSeries(
      List<PathPattern> patterns, TagFilter filter, ListingMeter meter) throws StatusException {
    return whole.listSeries(patterns, filter, meter);
  }

  @Override
  public List<SeriesInfo> series(List<PathPattern> patterns) {
    return whole.series(patterns);
  }

  @Override
  public Optional<SeriesInfo> series(SeriesKey key) {
    return whole.series(key);
  }

  @Override
  public List<Memory> memory() {
    return whole.memory().stream().filter(keptMemory).toList();
  }

  @Override
  public List<SealedFile> files() {
    return whole.files().stream().filter(kept).toList();
  }

  @Override
  public List<Hidden> hidden(SeriesKey key) {
    return whole.hidden(key);
  }

  @Override
  public long lastDeletion() {
    return whole.lastDeletion();
  }

  @Override
  public boolean isBorrowed() {
    return true;
  }

  /** Does nothing: the caller closes the underlying view. */
  @Override
  public void close() {}
}
