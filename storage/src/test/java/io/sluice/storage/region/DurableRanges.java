package io.sluice.storage.region;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.store.RegionStore;
import java.util.List;
import java.util.Optional;

/** Finds the durable range of a region that follows a log index. One without points has no path. */
public final class DurableRanges {
  private DurableRanges() {}

  public static Optional<SealedFile> firstAfter(RegionStore store, long index) {
    RegionImage durable = store.durable();
    return firstAfter(durable.files(), durable.index(), index);
  }

  public static Optional<SealedFile> firstAfter(LocalRegion region, long index) {
    long durableIndex = region.durableIndex();
    try (RegionView view = region.view()) {
      return firstAfter(view.files(), durableIndex, index);
    }
  }

  private static Optional<SealedFile> firstAfter(
      List<SealedFile> files, long durableIndex, long index) {
    var empty = new SealedFile(index, durableIndex, null, 0, 0, TimeRange.NONE, Route.HERE);
    return files.stream()
        .filter(file -> index < file.end() && file.end() <= durableIndex)
        .findFirst()
        .or(() -> Optional.of(empty).filter(range -> durableIndex > index));
  }
}
