package io.sluice.storage.repeat;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Settlement;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the files that must not be rewritten yet, because an edit has replaced points in them that
 * their sender may repeat. These copies are the proof that {@link RepeatRules} needs (ADR 74).
 */
public final class UnsettledCopies {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");

  private final RegionImage image;
  private final List<SealedFile> inputs;
  private final RegionReader reader;

  private UnsettledCopies(RegionImage image, List<SealedFile> inputs, RegionReader reader) {
    this.image = image;
    this.inputs = inputs;
    this.reader = reader;
  }

  /** Returns a test for the files that can have unsettled rows. A dropped pipe repeats nothing. */
  public static Predicate<SealedFile> unsettled(RegionImage image) {
    Map<UUID, List<Settlement>> bySender = new HashMap<>();
    image
        .sourceProgress()
        .forEach(
            (source, progress) -> {
              AppliedPosition applied = image.appliedPositions().get(source);
              if (applied != null && !applied.isDropped()) {
                bySender
                    .computeIfAbsent(source.clusterId(), any -> new ArrayList<>())
                    .add(progress.settlement());
              }
            });
    return file ->
        bySender.getOrDefault(ReplacedPoints.originOf(file), List.of()).stream()
            .anyMatch(settlement -> settlement.mayRepeat(file));
  }

  /** Returns the files for which an order must wait. Reads only series that may be edited. */
  public static Set<SealedFile> removedBy(RegionImage image, LogEntry.FileOrder order) {
    List<SealedFile> inputs = ReplacedPoints.rewrittenBy(image, order);
    Map<UUID, List<SealedFile>> bySender = new HashMap<>();
    for (SealedFile file : inputs.stream().filter(unsettled(image)).toList()) {
      bySender.computeIfAbsent(ReplacedPoints.originOf(file), any -> new ArrayList<>()).add(file);
    }
    if (bySender.isEmpty()) {
      return Set.of();
    }
    Set<SealedFile> edited = new HashSet<>();
    try (var files = new SealedFileReader(ReplacedPoints.CACHES)) {
      var search =
          new UnsettledCopies(image, inputs, new MergingRegionReader(files, ReadOptions.DEFAULT));
      for (DeviceSchema device : image.schema().values()) {
        for (UUID sender : device.origins()) {
          for (SealedFile file : bySender.getOrDefault(sender, List.of())) {
            if (!edited.contains(file) && search.isEdited(file, device)) {
              edited.add(file);
            }
          }
        }
      }
    }
    return Set.copyOf(edited);
  }

  private boolean isEdited(SealedFile file, DeviceSchema device) {
    List<SealedFile> laterWriters =
        device.origins().size() == 1 ? List.of() : laterWriters(file, device);
    for (SeriesSpec spec : device.specs().values()) {
      SeriesInfo series = device.info(spec);
      try {
        if (isDeleted(file, series) || isOverwritten(file, series, laterWriters)) {
          return true;
        }
      } catch (StatusException e) {
        LOG.debug("The edits of {} cannot be read", series.key().path(), e);
      }
    }
    return false;
  }

  private List<SealedFile> laterWriters(SealedFile file, DeviceSchema device) {
    UUID sender = ReplacedPoints.originOf(file);
    return inputs.stream()
        .filter(other -> other.end() > file.end() && other.times().overlaps(file.times()))
        .filter(other -> !other.route().broughtBy(sender))
        .filter(other -> device.origins().contains(ReplacedPoints.originOf(other)))
        .toList();
  }

  private boolean isDeleted(SealedFile file, SeriesInfo series) throws StatusException {
    for (RegionView.Hidden deletion :
        Objects.requireNonNullElse(
            image.hidden().get(series.key()), List.<RegionView.Hidden>of())) {
      if (deletion.route().isHere()
          && deletion.hides(file.end(), file.route())
          && deletion.range().overlaps(file.times())) {
        try (var own = walk(List.of(file), series, deletion.range())) {
          if (own.next()) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** An equal value counts too, because its writer can change it after the merge. */
  private boolean isOverwritten(SealedFile file, SeriesInfo series, List<SealedFile> later)
      throws StatusException {
    if (later.isEmpty()) {
      return false;
    }
    try (var others = walk(later, series, file.times());
        var own = walk(List.of(file), series, file.times())) {
      while (others.next()) {
        if (own.valueAt(others.time()) != null) {
          return true;
        }
      }
    }
    return false;
  }

  private SeriesWalk walk(List<SealedFile> files, SeriesInfo series, TimeRange times)
      throws StatusException {
    return new SeriesWalk(reader, new PartsView(files, List.of(), key -> List.of()), series, times);
  }
}
