package io.sluice.datanode.mqtt;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.Counter;
import io.sluice.datanode.mqtt.payload.Payload;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds readings that replace another reading of their series, because both have one timestamp. It
 * compares a value with the others of its message and with the last row of its device. It reads no
 * stored points. Thread-safe.
 */
final class ReplacedReadings {
  private static final int REMEMBERED_BYTES_MAX = 4 << 20;
  private static final int BYTES_PER_NAME = 96;

  private final Counter replacedPoints;
  private final Cache<String, Moment> latest =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(REMEMBERED_BYTES_MAX)
          .<String, Moment>weigher(ReplacedReadings::bytes)
          .build();

  /** The values of one device at one time, as hash codes by measurement. */
  private record Moment(long time, Map<String, Long> values) {}

  private record Row(String device, long time, List<String> names, List<?> values) {}

  ReplacedReadings(Counter replacedPoints) {
    this.replacedPoints = replacedPoints;
  }

  private static int bytes(String device, Moment moment) {
    int bytes = 2 * BYTES_PER_NAME + device.length();
    for (String name : moment.values().keySet()) {
      bytes += BYTES_PER_NAME + name.length();
    }
    return bytes;
  }

  /** Counts the replacements by a message that was written, and describes them; null for none. */
  String count(Payload payload) {
    Map<String, List<Row>> devices = new LinkedHashMap<>();
    Consumer<Row> add =
        row -> devices.computeIfAbsent(row.device(), first -> new ArrayList<>(1)).add(row);
    payload
        .typed()
        .forEach(
            row -> add.accept(new Row(row.device(), row.time(), row.measurements(), row.values())));
    payload
        .texts()
        .forEach(
            row -> add.accept(new Row(row.device(), row.time(), row.measurements(), row.values())));
    List<SeriesKey> replaced = new ArrayList<>(0);
    devices.forEach(
        (device, rows) ->
            latest.asMap().compute(device, (same, before) -> compare(before, rows, replaced)));
    replacedPoints.increment(replaced.size());
    return replaced.isEmpty()
        ? null
        : "%d values replaced others with the same timestamp, the first in %s. Send finer timestamps, or give each reading its own key or topic"
            .formatted(replaced.size(), replaced.get(0).path());
  }

  /** Adds the replaced series to a list, and returns the latest moment of the rows. */
  private static Moment compare(Moment before, List<Row> rows, List<SeriesKey> replaced) {
    rows.sort(Comparator.comparingLong(Row::time));
    Moment current = null;
    Set<String> inMessage = new HashSet<>();
    for (Row row : rows) {
      if (current == null || current.time() != row.time()) {
        boolean continues = before != null && before.time() == row.time();
        current = new Moment(row.time(), new HashMap<>(continues ? before.values() : Map.of()));
        inMessage = new HashSet<>();
      }
      for (int i = 0; i < row.names().size(); i++) {
        Object value = row.values().get(i);
        if (value != null) {
          long hash = hash(value);
          Long old = current.values().put(row.names().get(i), hash);
          // An equal value in a later message is a redelivery, which loses nothing.
          if (!inMessage.add(row.names().get(i)) || (old != null && old != hash)) {
            replaced.add(new SeriesKey(row.device(), row.names().get(i)));
          }
        }
      }
    }
    return current;
  }

  private static long hash(Object value) {
    if (value instanceof Double number) {
      return Double.doubleToLongBits(number);
    }
    return value instanceof Long number ? number : value.hashCode();
  }
}
