package io.sluice.storage.region.image;

import io.sluice.common.status.StatusCode;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.TypeChange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** Decides the effect of a {@link TypeChange}, apart from the check of the stored values. */
public final class TypeRules {
  private TypeRules() {}

  /** Returns the series that a change names. Only clients use aliases. */
  public static Optional<SeriesInfo> seriesOf(RegionImage image, TypeChange change) {
    return change.route().isHere() ? image.named(change.series()) : image.series(change.series());
  }

  static EntryRules.Decision decide(RegionImage image, long index, TypeChange change) {
    SeriesInfo series = seriesOf(image, change).orElse(null);
    if (series == null) {
      return EntryRules.Decision.answer(
          new ApplyResult.Refused(
              StatusCode.PATH_NOT_EXIST, "Path [" + change.series().path() + "] does not exist"));
    }
    SeriesSpec old = series.spec();
    TSDataType type = change.spec().type();
    if (old.type() == type) {
      return EntryRules.Decision.answer(new ApplyResult.Applied(index));
    }
    boolean keepsEncoding = old.type().isBinary() && TSEncoding.isSupported(type, old.encoding());
    var spec =
        new SeriesSpec(
            old.measurement(),
            type,
            keepsEncoding ? old.encoding() : change.spec().encoding(),
            old.compression());
    Optional<String> obstacle = obstacle(image, series, spec);
    if (obstacle.isPresent()) {
      return EntryRules.Decision.answer(refusal(series, type, obstacle.get()));
    }
    List<Change> changes =
        List.of(
            new Change.SeriesAdded(series.device(), series.aligned(), List.of(spec)),
            new Change.TypeChanged(index, new TypeChange(series.device(), spec, change.route())));
    // A memtable has one type for each series, and pipes send the change between two ranges.
    return new EntryRules.Decision(new ApplyResult.Applied(index), changes, Set.of(), true, true);
  }

  private static Optional<String> obstacle(RegionImage image, SeriesInfo series, SeriesSpec spec) {
    TSDataType from = series.spec().type();
    if (!ExactConversion.widens(from, spec.type())) {
      List<TSDataType> possible =
          Arrays.stream(TSDataType.values())
              .filter(to -> ExactConversion.widens(from, to))
              .toList();
      return Optional.of(
          "values could be lost. "
              + (possible.isEmpty() ? "" : "The possible types are " + possible + ". ")
              + "For another type, copy the values to a new series with SELECT INTO and CAST");
    }
    if (!TSEncoding.isSupported(spec.type(), spec.encoding())) {
      return Optional.of("the encoding " + spec.encoding() + " does not support that type");
    }
    List<Hidden> deletions = image.hidden().get(series.key());
    return deletions != null && Hidden.leaveRemnants(deletions)
        ? Optional.of(
            "a version before 0.3.0 has left points of a deleted series with this name. Copy the"
                + " values to a new series with SELECT INTO")
        : Optional.empty();
  }

  /** Returns the answer to a change that is not possible. */
  public static ApplyResult.Refused refusal(SeriesInfo series, TSDataType type, String cause) {
    return new ApplyResult.Refused(
        StatusCode.METADATA_ERROR,
        "Cannot change the data type of %s from %s to %s, because %s."
            .formatted(series.key().path(), series.spec().type(), type, cause));
  }
}
