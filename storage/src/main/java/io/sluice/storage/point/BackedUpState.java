package io.sluice.storage.point;

import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.Boundary.Point;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * The state of a held series, an {@code @online} or a {@code @sequence} in a backup, at the
 * boundaries of a restored range. A boundary is null if the range does not have it.
 *
 * @param horizon the last time up to which the backup has all points of the series
 * @param start at the first time of the range, unless that is after the horizon
 * @param end after the last time of the range
 * @param lasts after each time in the range beyond which a value must not hold, because the backup
 *     may lack its next point. For a {@code @sequence}, after all of its points.
 * @param incomplete the times in the range at which points may be missing, so that none may hold
 */
public record BackedUpState(
    SeriesKey series,
    TSDataType type,
    long horizon,
    Boundary start,
    Boundary end,
    List<Boundary> lasts,
    TimeSet incomplete) {
  /** Returns the fields that {@code backup-read} passes to its node. */
  public List<String> fields() {
    return List.of(
        series.device(),
        series.measurement(),
        type.name(),
        Long.toString(horizon),
        text(start),
        text(end),
        lasts.stream().map(BackedUpState::text).collect(Collectors.joining(";")),
        incomplete.ranges().stream()
            .map(one -> one.first() + "," + one.last())
            .collect(Collectors.joining(";")));
  }

  /** Returns the ends of the values in {@link #lasts}, for {@link Boundary#endedAt}. */
  public Map<Long, Long> ends() {
    return lasts.stream()
        .filter(Boundary::holds)
        .collect(Collectors.toMap(one -> one.value().time(), one -> one.time() - 1, Math::min));
  }

  /** Reverses {@link #fields}. */
  public static BackedUpState parse(List<String> fields) {
    return new BackedUpState(
        new SeriesKey(fields.get(0), fields.get(1)),
        TSDataType.valueOf(fields.get(2)),
        Long.parseLong(fields.get(3)),
        boundary(fields.get(4)),
        boundary(fields.get(5)),
        Stream.of(fields.get(6).split(";", -1))
            .map(BackedUpState::boundary)
            .filter(Objects::nonNull)
            .toList(),
        new TimeSet(
            Stream.of(fields.get(7).split(";", -1))
                .filter(range -> !range.isEmpty())
                .map(range -> range.split(",", -1))
                .map(ends -> new TimeRange(Long.parseLong(ends[0]), Long.parseLong(ends[1])))
                .toList()));
  }

  private static String text(Boundary boundary) {
    if (boundary == null) {
      return "";
    }
    return Stream.of(
            boundary.value(),
            boundary.ending(),
            boundary.quality(),
            boundary.valueAt(),
            boundary.qualityAt())
        .map(BackedUpState::text)
        .collect(Collectors.joining(",", boundary.time() + ",", ""));
  }

  private static String text(Point point) {
    if (point == null) {
      return "";
    }
    Object value = point.value();
    return String.join(
        ":",
        Long.toString(point.time()),
        value.getClass().getSimpleName(),
        value instanceof Binary binary
            ? Base64.getUrlEncoder().encodeToString(binary.getValues())
            : value.toString());
  }

  private static Boundary boundary(String text) {
    String[] parts = text.split(",", -1);
    return text.isEmpty()
        ? null
        : new Boundary(
            Long.parseLong(parts[0]),
            point(parts[1]),
            point(parts[2]),
            point(parts[3]),
            point(parts[4]),
            point(parts[5]));
  }

  private static Point point(String text) {
    String[] parts = text.split(":", -1);
    return text.isEmpty() ? null : new Point(Long.parseLong(parts[0]), value(parts[1], parts[2]));
  }

  private static Object value(String className, String text) {
    return switch (className) {
      case "Boolean" -> Boolean.valueOf(text);
      case "Integer" -> Integer.valueOf(text);
      case "Long" -> Long.valueOf(text);
      case "Float" -> Float.valueOf(text);
      case "Double" -> Double.valueOf(text);
      default -> new Binary(Base64.getUrlDecoder().decode(text));
    };
  }
}
