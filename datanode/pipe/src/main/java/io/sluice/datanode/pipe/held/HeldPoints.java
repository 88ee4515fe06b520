package io.sluice.datanode.pipe.held;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.value.Quality;
import io.sluice.storage.point.Boundary;
import io.sluice.storage.point.Boundary.Point;
import io.sluice.storage.point.BoundarySearch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.ScanWriter;
import io.sluice.storage.read.SeriesWalk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads the states of the series at one end of a pipe. Not thread-safe. */
public final class HeldPoints {
  private final HeldSchema schema;
  private final Reader reader;

  /** Many series share an {@code @online} and a {@code @sequence}. */
  private final Map<Lookup, Optional<Point>> latest = new HashMap<>();

  /** The same for the last bad point of a {@code @quality} before a time. */
  private final Map<Lookup, Optional<Point>> lastBad = new HashMap<>();

  private record Lookup(SeriesKey series, long time) {}

  /** Offers the points of a series while the consumer returns true. */
  @FunctionalInterface
  public interface Reader {
    void read(SeriesInfo series, TimeRange times, boolean descending, Predicate<Point> consumer)
        throws IOException;
  }

  public HeldPoints(HeldSchema schema, Reader reader) {
    this.schema = schema;
    this.reader = reader;
  }

  /** Returns a reader for this cluster, given the scans of each device. */
  public static Reader scanning(Function<String, ScanWriter.Rows> scans) {
    return (series, times, descending, consumer) -> {
      var request =
          new ScanRequest(
              List.of(series.key()), List.of(series.spec().type()), times, descending, 0);
      try (var points = new SeriesWalk(scans.apply(series.device()).of(request))) {
        boolean wanted = true;
        while (wanted && points.next()) {
          wanted = consumer.test(new Point(points.time(), points.value()));
        }
      } catch (StatusException e) {
        throw new IOException(e.getMessage(), e);
      }
    };
  }

  HeldSchema schema() {
    return schema;
  }

  /** Returns the state of a series, which need not exist. */
  Boundary at(SeriesKey series, long time) throws IOException {
    SeriesKey qualities = schema.qualitiesOf(series).map(SeriesInfo::key).orElse(null);
    var search = new BoundarySearch(series, qualities, time);
    search.read((key, times, consumer) -> read(key, times, /* descending= */ true, consumer));
    Boundary state = search.result();
    for (SeriesInfo shared : schema.above(series, Quality.SHARED).toList()) {
      var lookup = new Lookup(shared.key(), time);
      if (!lastBad.containsKey(lookup)) {
        lastBad.put(
            lookup,
            first(shared.key(), TimeRange.before(time), /* descending= */ true, Point::isBad));
      }
      state = state.endedBy(lastBad.get(lookup).orElse(null));
    }
    return state;
  }

  /** Returns whether a {@code @quality} above a series has a point up to a time. */
  boolean hasSharedQuality(SeriesKey series, long time) throws IOException {
    for (SeriesInfo shared : schema.above(series, Quality.SHARED).toList()) {
      if (latest(shared.key(), time).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether an {@code @online} above a series is false. */
  boolean isOffline(SeriesKey series, long time) throws IOException {
    for (SeriesInfo online : schema.above(series, Quality.ONLINE).toList()) {
      if (isFalse(online.key(), time)) {
        return true;
      }
    }
    return false;
  }

  boolean isFalse(SeriesKey online, long time) throws IOException {
    return latest(online, time).filter(point -> point.value().equals(false)).isPresent();
  }

  /** Returns the last point up to a time. */
  Optional<Point> latest(SeriesKey series, long time) throws IOException {
    var lookup = new Lookup(series, time);
    if (!latest.containsKey(lookup)) {
      var times = new TimeRange(Long.MIN_VALUE, time);
      latest.put(lookup, first(series, times, /* descending= */ true, point -> true));
    }
    return latest.get(lookup);
  }

  /** Returns the first point in the given direction that satisfies a condition. */
  Optional<Point> first(
      SeriesKey series, TimeRange times, boolean descending, Predicate<Point> wanted)
      throws IOException {
    List<Point> found = new ArrayList<>();
    read(series, times, descending, point -> !(wanted.test(point) && found.add(point)));
    return found.stream().findFirst();
  }

  void read(SeriesKey key, TimeRange times, boolean descending, Predicate<Point> consumer)
      throws IOException {
    Optional<SeriesInfo> series = schema.find(key);
    if (series.isPresent() && !times.empty()) {
      reader.read(series.get(), times, descending, consumer);
    }
  }
}
