package io.sluice.datanode.pipe;

import io.sluice.common.sync.KnownSeries;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.datanode.pipe.plan.KeptSeries;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FreeableShare;
import io.sluice.storage.region.compact.FreeingPlan;
import io.sluice.storage.region.core.FileLayout;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.PointSurvey;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the {@link FreeingPlan}s of one region, and remembers what it has read of each file.
 * Thread-safe.
 */
public final class FileSurveys {
  /** If more kept series have changed, all files are surveyed again. */
  private static final int CHANGED_MAX = 10_000;

  private final TsFileCutter indexes;
  private final Map<SealedFile, PointSurvey.Result> surveys = new HashMap<>();
  private final Map<SealedFile, List<SeriesKey>> series = new HashMap<>();
  private final Map<SealedFile, KnownSeries> filters = new HashMap<>();
  private PipeSelection surveyedSelection;
  private KeptSeries surveyedKept;

  public FileSurveys(TsFileCutter indexes) {
    this.indexes = indexes;
  }

  /**
   * Returns the plan, unless the region may free nothing. Reads files.
   *
   * @param past only these times are freed
   */
  public synchronized Optional<FreeingPlan> plan(
      LocalRegion region, List<DeliveredPoints.Pipe> pipes, TimeRange past) {
    RegionImage image = region.image();
    Set<SealedFile> files = Set.copyOf(image.files());
    surveys.keySet().retainAll(files);
    series.keySet().retainAll(files);
    filters.keySet().retainAll(files);
    return DeliveredPoints.of(image, region.database(), pipes, this::seriesOf)
        .map(
            delivered -> {
              FreeablePoints points = delivered.sparing(region.corrupt(), past);
              forgetOutdatedSurveys(points.selection(), delivered.kept());
              FreeablePoints due = points.within(past);
              return new FreeingPlan(
                  image.files(),
                  new FileLayout(image, image).planned().files(),
                  delivered.upTo(),
                  due,
                  file -> shareOf(file, due),
                  this::read);
            });
  }

  /** During a flood, the kept series change all the time, but few files have the new ones. */
  private void forgetOutdatedSurveys(PipeSelection selection, KeptSeries kept) {
    if (selection.equals(surveyedSelection)) {
      List<String> changed =
          kept.changedSince(surveyedKept).limit(CHANGED_MAX).map(SeriesKey::path).toList();
      surveys
          .keySet()
          .removeIf(
              file ->
                  changed.size() == CHANGED_MAX
                      || changed.stream().anyMatch(path -> mayHave(file, path)));
    } else {
      surveys.clear();
    }
    surveyedSelection = selection;
    surveyedKept = kept;
  }

  private boolean mayHave(SealedFile file, String path) {
    return filters
        .computeIfAbsent(
            file,
            absent ->
                KnownSeries.of(
                    read(file).stream().map(SeriesKey::path).mapToLong(KnownSeries::hash).toArray(),
                    file.end()))
        .mayInclude(path);
  }

  private FreeableShare shareOf(SealedFile file, FreeablePoints due) {
    if (due.includeAllOf(file)) {
      return new FreeableShare(file.times(), file.lengthBytes(), true);
    } else if (due.times().intersect(file.times()).empty()) {
      return new FreeableShare(TimeRange.NONE, 0, false);
    }
    PointSurvey.Result found = surveys.get(file);
    long last = due.times().last();
    if (found == null || last < found.times().last() || last >= found.nextTime()) {
      try {
        found = PointSurvey.of(file.path(), due.series(), due.times());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      surveys.put(file, found);
    }
    return new FreeableShare(
        found.times(), (long) (found.fraction() * (double) file.lengthBytes()), found.whole());
  }

  private List<SeriesKey> seriesOf(SealedFile file) {
    return series.computeIfAbsent(file, this::read);
  }

  private List<SeriesKey> read(SealedFile file) {
    try {
      return indexes.series(file.path()).stream().map(SeriesInfo::key).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
