package io.sluice.storage.repeat;

import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.GapSchema;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreedRange;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.RemovedOutages;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.DescendingPoints;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what a region must remember before it executes a merge or a removal (ADR 102). */
public final class RemovalSurvey {
  private static final Logger LOG = LoggerFactory.getLogger(RemovalSurvey.class);
  private static final TsFileCutter INDEXES = new ChunkCutter(SealOptions.DEFAULT);

  private RemovalSurvey() {}

  /** Returns the entry to log before an order, if there is anything to remember. Reads files. */
  public static Optional<LogEntry> before(
      LogEntry.FileOrder order,
      RegionStore store,
      List<FreedRanges.Pipe> pipes,
      Predicate<SealedFile> corrupt)
      throws IOException {
    RegionImage image = store.image().withFiles(store.durable().files());
    List<FreedRange> freed =
        new ArrayList<>(
            new FreedRanges(
                    image, pipes, file -> corrupt.test(file) ? Optional.empty() : contentsOf(file))
                .of(order));
    if (!freed.isEmpty()) {
      freed.addAll(
          FreedRanges.unrecorded(
              image,
              store.expiredPoints(),
              store.lastExpiredIndex(),
              pipes.stream().map(FreedRanges.Pipe::number).toList()));
    }
    Removals added = Removals.of(freed, ReplacedPoints.of(image, order));
    return added.equals(Removals.NONE)
        ? Optional.empty()
        : Optional.of(new LogEntry.RecordRemovals(added));
  }

  /** Returns the entry with the outages that an order removes, if it has any. Reads files. */
  public static Optional<LogEntry> outagesOf(LogEntry.FileOrder order, RegionStore store) {
    if (!(order instanceof LogEntry.ExpiryOfPoints || order instanceof LogEntry.DropUnsent)) {
      return Optional.empty();
    }
    RegionImage image = store.image().withFiles(store.durable().files());
    TimeRange times =
        order instanceof LogEntry.ExpiryOfPoints expiry ? expiry.times() : TimeRange.ALL;
    List<SeriesInfo> sources =
        image.schema().keySet().stream()
            .flatMap(device -> Quality.OF_SOURCES.stream().map(name -> new SeriesKey(device, name)))
            .flatMap(key -> image.series(key).stream())
            .filter(one -> GapSchema.isOnline(one) || GapSchema.isShared(one))
            .filter(
                one ->
                    !(order instanceof LogEntry.ExpiryOfPoints expiry)
                        || expiry.series().test(one.key()))
            .toList();
    Map<SeriesKey, NavigableMap<Long, Point>> points = new HashMap<>();
    for (SealedFile file : image.files()) {
      if (order.covers(file.end()) && !sources.isEmpty()) {
        addPoints(RegionStore.viewOf(image), file, sources, times, points);
      }
    }
    Map<SeriesKey, RemovedOutages> outages = new HashMap<>();
    points.forEach(
        (key, removed) -> outages.put(key, image.removals().outagesOf(key).with(removed)));
    outages
        .entrySet()
        .removeIf(one -> one.getValue().equals(image.removals().outagesOf(one.getKey())));
    return outages.isEmpty()
        ? Optional.empty()
        : Optional.of(new LogEntry.RecordRemovals(Removals.NONE.withOutages(outages)));
  }

  private static void addPoints(
      RegionView view,
      SealedFile file,
      List<SeriesInfo> sources,
      TimeRange times,
      Map<SeriesKey, NavigableMap<Long, Point>> removed) {
    try (OpenTsFile open = OpenTsFile.open(file.path())) {
      var points =
          new DescendingPoints(
              open,
              key ->
                  view.hidden(key).stream()
                      .filter(deletion -> deletion.hides(file.end(), file.route()))
                      .map(RegionView.Hidden::range)
                      .toList());
      for (SeriesInfo one : sources) {
        points.descend(
            one.key(),
            times,
            point -> {
              removed.computeIfAbsent(one.key(), key -> new TreeMap<>()).put(point.time(), point);
              return true;
            });
      }
    } catch (IOException e) {
      LOG.warn("Cannot read the outages in {} before it is removed", file.path(), e);
    }
  }

  /** A file that cannot be read must still be able to expire. */
  private static Optional<TsFileCutter.Contents> contentsOf(SealedFile file) {
    try {
      return Optional.of(INDEXES.contents(file.path()));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }
}
