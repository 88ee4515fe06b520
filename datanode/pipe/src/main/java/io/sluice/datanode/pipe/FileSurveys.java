package io.sluice.datanode.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.KnownSeries;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.datanode.pipe.plan.FreeingObstacle;
import io.sluice.datanode.pipe.plan.KeptSeries;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FreeableShare;
import io.sluice.storage.region.compact.FreeingPlan;
import io.sluice.storage.region.core.FileLayout;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.PointSurvey;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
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
  private final Map<SealedFile, List<SeriesKey>> series = new HashMap<>();
  private final Map<SealedFile, KnownSeries> filters = new HashMap<>();

  /** By the position of the part in its list. */
  private final Map<Integer, PartSurveys> parts = new HashMap<>();

  /**
   * What a region may free.
   *
   * @param obstacle see {@link DeliveredPoints}
   */
  public record Plans(List<FreeingPlan> all, FreeingObstacle obstacle) {
    /** Returns the next order of an accepted offer, whichever plan has made it. */
    public Optional<LogEntry.ExpiryOfPoints> next(FreeingPlan.Offer offer, long freeBytes) {
      return all.stream().flatMap(plan -> plan.next(offer, freeBytes).stream()).findFirst();
    }
  }

  /** What a search from a timestamp on has found in a file. */
  private record Survey(long first, PointSurvey.Result found) {}

  public FileSurveys(TsFileCutter indexes) {
    this.indexes = indexes;
  }

  /**
   * Returns one plan for each part of the delivered points. Reads files.
   *
   * @param past only these times are freed
   * @param nowMs the system clock
   */
  public synchronized Plans plan(
      LocalRegion region,
      List<DeliveredPoints.Pipe> pipes,
      TimeRange past,
      long nowMs,
      TimePrecision precision) {
    RegionImage image = region.image();
    Set<SealedFile> files = Set.copyOf(image.files());
    series.keySet().retainAll(files);
    filters.keySet().retainAll(files);
    DeliveredPoints delivered =
        DeliveredPoints.of(image, region.database(), pipes, this::seriesOf, nowMs, precision);
    List<FreeingPlan> plans = new ArrayList<>();
    for (DeliveredPoints.Part part : delivered.parts()) {
      PartSurveys surveys = parts.computeIfAbsent(plans.size(), position -> new PartSurveys());
      surveys.forgetOutdated(files, part);
      FreeablePoints due = delivered.sparing(part, region.corrupt(), past).within(past);
      plans.add(
          new FreeingPlan(
              image.files(),
              new FileLayout(image, image).planned().files(),
              delivered.upTo(),
              due,
              file -> surveys.shareOf(file, due),
              this::read));
    }
    return new Plans(plans, delivered.obstacle());
  }

  /** The surveys for the series of one part. */
  private final class PartSurveys {
    private final Map<SealedFile, Survey> surveys = new HashMap<>();
    private List<PathPattern> surveyedPatterns;
    private KeptSeries surveyedKept;

    /** During a flood, the kept series change all the time, but few files have the new ones. */
    void forgetOutdated(Set<SealedFile> files, DeliveredPoints.Part part) {
      List<PathPattern> patterns = part.points().selection().patterns();
      surveys.keySet().retainAll(files);
      if (patterns.equals(surveyedPatterns)) {
        List<String> changed =
            part.kept().changedSince(surveyedKept).limit(CHANGED_MAX).map(SeriesKey::path).toList();
        surveys
            .keySet()
            .removeIf(
                file ->
                    changed.size() == CHANGED_MAX
                        || changed.stream().anyMatch(path -> mayHave(file, path)));
      } else {
        surveys.clear();
      }
      surveyedPatterns = patterns;
      surveyedKept = part.kept();
    }

    FreeableShare shareOf(SealedFile file, FreeablePoints due) {
      TimeRange times = due.times().intersect(file.times());
      if (due.includeAllOf(file)) {
        return new FreeableShare(file.times(), file.lengthBytes(), true);
      } else if (times.empty()) {
        return new FreeableShare(TimeRange.NONE, 0, false);
      }
      Survey survey = surveys.get(file);
      long last = due.times().last();
      if (survey == null
          || survey.first != times.first()
          || last < survey.found.times().last()
          || last >= survey.found.nextTime()) {
        try {
          survey =
              new Survey(times.first(), PointSurvey.of(file.path(), due.series(), due.times()));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        surveys.put(file, survey);
      }
      PointSurvey.Result found = survey.found;
      return new FreeableShare(
          found.times(), (long) (found.fraction() * (double) file.lengthBytes()), found.whole());
    }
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
