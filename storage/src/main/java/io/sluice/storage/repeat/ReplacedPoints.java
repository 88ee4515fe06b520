package io.sluice.storage.repeat;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.Fingerprints;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the delivered points that a merge is about to remove because an edit has replaced them.
 * Their fingerprints let {@link RepeatRules} recognize them afterwards (ADR 74). Missing one is
 * safe, because an unknown point counts as new. Used once.
 */
public final class ReplacedPoints {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  /** More points than this are a clean-up, which must not displace the record of real edits. */
  private static final int FOUND_MAX = 4_096;

  static final ReadCacheOptions CACHES = new ReadCacheOptions(2 << 20, 1 << 20, 1 << 20, 64, true);

  private final RegionImage image;
  private final List<SealedFile> inputs;
  private final RegionReader reader;

  /** The inputs by the cluster that has brought them. */
  private final Map<UUID, List<SealedFile>> byOrigin;

  private final Set<Long> overwritten = new LinkedHashSet<>();
  private final Set<Long> deleted = new LinkedHashSet<>();

  private ReplacedPoints(RegionImage image, List<SealedFile> inputs, RegionReader reader) {
    this.image = image;
    this.inputs = inputs;
    this.reader = reader;
    this.byOrigin = inputs.stream().collect(Collectors.groupingBy(ReplacedPoints::originOf));
  }

  /**
   * Reads only the series that a client has deleted from, or whose device has several writers among
   * the inputs.
   */
  public static Fingerprints of(RegionImage image, LogEntry.FileOrder order) {
    List<SealedFile> inputs = rewrittenBy(image, order);
    if (inputs.stream().allMatch(file -> file.route().isHere())) {
      return Fingerprints.NONE;
    }
    try (var files = new SealedFileReader(CACHES)) {
      var search =
          new ReplacedPoints(image, inputs, new MergingRegionReader(files, ReadOptions.DEFAULT));
      image.schema().forEach((name, device) -> search.search(device));
      return new Fingerprints(
          Stream.of(search.deleted, search.overwritten)
              .filter(found -> found.size() <= FOUND_MAX)
              .flatMap(Set::stream)
              .mapToLong(Long::longValue)
              .filter(image.removals().replaced().lookup().negate()));
    }
  }

  /** Returns the files from which an order can remove deleted or overwritten points. */
  static List<SealedFile> rewrittenBy(RegionImage image, LogEntry.FileOrder order) {
    return order instanceof LogEntry.Compact || order instanceof LogEntry.RemoveDeleted
        ? image.files().stream().filter(file -> order.covers(file.end())).toList()
        : List.of();
  }

  static UUID originOf(SealedFile file) {
    List<UUID> way = file.route().clusters();
    return way.isEmpty() ? DeviceSchema.HERE : way.get(way.size() - 1);
  }

  private void search(DeviceSchema device) {
    List<UUID> writers = device.origins().stream().filter(byOrigin::containsKey).toList();
    for (UUID sender : writers) {
      if (sender.equals(DeviceSchema.HERE)) {
        continue;
      }
      for (SeriesSpec spec : device.specs().values()) {
        SeriesInfo series = device.info(spec);
        try {
          findDeleted(sender, series);
          if (writers.size() > 1) {
            findOverwritten(sender, series);
          }
        } catch (StatusException e) {
          LOG.debug("The edits of {} cannot be read", series.key().path(), e);
        }
      }
    }
  }

  private void findDeleted(UUID sender, SeriesInfo series) throws StatusException {
    for (RegionView.Hidden deletion :
        Objects.requireNonNullElse(
            image.hidden().get(series.key()), List.<RegionView.Hidden>of())) {
      RegionView before =
          viewOf(
              byOrigin.get(sender).stream()
                  .filter(
                      file ->
                          file.end() < deletion.atIndex()
                              && file.times().overlaps(deletion.range())));
      if (deletion.route().isHere() && !before.files().isEmpty() && deleted.size() <= FOUND_MAX) {
        try (var own = new SeriesWalk(reader, before, series, deletion.range())) {
          while (deleted.size() <= FOUND_MAX && own.next()) {
            deleted.add(Fingerprints.of(sender, series.key(), own.time(), own.value()));
          }
        }
      }
    }
  }

  private void findOverwritten(UUID sender, SeriesInfo series) throws StatusException {
    try (var others =
            new SeriesWalk(
                reader,
                viewOf(inputs.stream().filter(file -> !file.route().broughtBy(sender))),
                series,
                TimeRange.ALL);
        var own =
            new SeriesWalk(reader, viewOf(byOrigin.get(sender).stream()), series, TimeRange.ALL);
        var newest = new SeriesWalk(reader, viewOf(inputs.stream()), series, TimeRange.ALL)) {
      while (overwritten.size() <= FOUND_MAX && others.next()) {
        Object value = own.valueAt(others.time());
        if (value != null && !value.equals(newest.valueAt(others.time()))) {
          overwritten.add(Fingerprints.of(sender, series.key(), others.time(), value));
        }
      }
    }
  }

  private static RegionView viewOf(Stream<SealedFile> files) {
    return new PartsView(files.toList(), List.of(), key -> List.of());
  }
}
