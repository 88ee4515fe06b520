package io.sluice.maintenance.extract;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.RegionStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** The points of a region that a restore brings back: those that a query of the backup returns. */
final class SelectedPoints {
  private final RegionView view;
  private final Map<String, TimeRange> timesByDevice = new HashMap<>();
  private final Set<SeriesKey> series = new HashSet<>();
  private final Set<UUID> origins = new HashSet<>();
  private TimeRange times = TimeRange.NONE;
  private boolean knowsOrigins = true;

  /**
   * Selects some series of a region.
   *
   * @param timesOf returns the wanted times of a device that had not expired
   */
  SelectedPoints(
      RegionImage image, List<SeriesInfo> selected, Function<String, TimeRange> timesOf) {
    this.view = RegionStore.viewOf(image);
    for (SeriesInfo one : selected) {
      series.add(one.key());
      timesByDevice.computeIfAbsent(one.device(), timesOf);
    }
    timesByDevice.forEach(
        (device, wanted) -> {
          times = wanted.empty() ? times : times.span(wanted);
          Set<UUID> writers = image.schema().get(device).origins();
          origins.addAll(writers);
          knowsOrigins &= !writers.isEmpty();
        });
  }

  /**
   * Returns the files that can have selected points, the latest first. If each adds only the points
   * that are still missing, the last write wins as it did in the region.
   */
  List<SealedFile> files() {
    List<SealedFile> files =
        new ArrayList<>(
            view.files().stream()
                .filter(file -> file.times().overlaps(times) && isOfWriter(file.route()))
                .toList());
    Collections.reverse(files);
    return files;
  }

  private boolean isOfWriter(Route route) {
    return !knowsOrigins
        || route.equals(SealedFile.UNKNOWN)
        || (route.isHere()
            ? origins.contains(DeviceSchema.HERE)
            : origins.stream().anyMatch(route::broughtBy));
  }

  /** Returns whether a client may have corrected or deleted points that a pipe has brought. */
  boolean hasEdits() {
    return origins.stream().anyMatch(origin -> !origin.equals(DeviceSchema.HERE))
        && (origins.contains(DeviceSchema.HERE)
            || series.stream()
                .flatMap(key -> view.hidden(key).stream())
                .anyMatch(deletion -> deletion.route().isHere()));
  }

  boolean hasDevice(String device) {
    return timesByDevice.containsKey(device);
  }

  /** Returns the times at which the points of a file are not selected, or were deleted. */
  List<TimeRange> omitted(SealedFile file, SeriesKey key) {
    if (!series.contains(key)) {
      return List.of(TimeRange.ALL);
    }
    List<TimeRange> deleted =
        view.hidden(key).stream()
            .filter(deletion -> deletion.hides(file.end(), file.route()))
            .map(RegionView.Hidden::range)
            .toList();
    return DeletedRanges.of(deleted).butOnly(timesByDevice.get(key.device())).ranges();
  }
}
