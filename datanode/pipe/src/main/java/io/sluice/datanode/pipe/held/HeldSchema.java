package io.sluice.datanode.pipe.held;

import io.sluice.common.value.Quality;
import io.sluice.storage.point.Boundary;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** Relates series to those that record their gaps. */
@FunctionalInterface
public interface HeldSchema {
  Optional<SeriesInfo> find(SeriesKey key);

  /** Returns whether the value of a series holds until its next point. */
  default boolean holdsValues(SeriesInfo series) {
    return Boundary.holdsValues(series, gapSeriesOf(series.key()).anyMatch(one -> !isShared(one)));
  }

  /** Returns the existing series that record the gaps of another. */
  default Stream<SeriesInfo> gapSeriesOf(SeriesKey key) {
    return Stream.of(
            qualitiesOf(key).stream(),
            Quality.OF_SOURCES.stream().flatMap(name -> above(key, name)))
        .flatMap(series -> series);
  }

  /** Returns the qualities of a series, if they are numbers. */
  default Optional<SeriesInfo> qualitiesOf(SeriesKey key) {
    return find(qualityKey(key)).filter(found -> PointValues.isNumber(found.spec().type()));
  }

  /**
   * Returns the series above another that have one of {@link Quality#OF_SOURCES}, nearest first.
   */
  default Stream<SeriesInfo> above(SeriesKey key, String measurement) {
    return Quality.pathsAbove(key.device(), measurement)
        .map(path -> path.substring(0, path.length() - measurement.length() - 1))
        .flatMap(device -> find(new SeriesKey(device, measurement)).stream())
        .filter(found -> isSequence(found) || isOnline(found) || isShared(found));
  }

  /** Returns the series that takes the marks of another, unless its name has another use. */
  default Optional<SeriesInfo> marksOf(SeriesInfo series) {
    SeriesKey key = qualityKey(series.key());
    if (find(key).isPresent()) {
      return qualitiesOf(series.key());
    }
    var spec =
        new SeriesSpec(
            key.measurement(), TSDataType.INT32, TSEncoding.RLE, series.spec().compression());
    return Optional.of(new SeriesInfo(series.device(), series.aligned(), spec));
  }

  static boolean isOnline(SeriesInfo series) {
    return series.spec().measurement().equals(Quality.ONLINE)
        && series.spec().type() == TSDataType.BOOLEAN;
  }

  static boolean isShared(SeriesInfo series) {
    return series.spec().measurement().equals(Quality.SHARED)
        && PointValues.isNumber(series.spec().type());
  }

  static boolean isSequence(SeriesInfo series) {
    return series.spec().measurement().equals(Quality.SEQUENCE);
  }

  private static SeriesKey qualityKey(SeriesKey key) {
    return new SeriesKey(key.device(), Quality.measurementOf(key.measurement()));
  }
}
