package io.sluice.datanode.write.collision;

import io.sluice.common.time.TimePrecision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** A row as it was sent, and what {@link Collisions} has decided about it. Not thread-safe. */
public abstract class SentRow {
  /** Stands for the dropped nanoseconds of a local time that does not exist in its zone. */
  public static final int SKIPPED_TIME = Integer.MIN_VALUE;

  final String device;
  final List<String> names;
  final int droppedNanos;
  final Origin origin;

  long time;

  /** 0 if the row belongs to no message. */
  long message;

  int indexInMessage;

  /** The measurements that are not to be written; null if there are none. */
  private Set<String> refused;

  private Refusal firstRefusal;
  private String firstRefused;

  /**
   * Creates a row.
   *
   * @param names of the measurements that have a value
   * @param droppedNanos how far the time that was sent is from {@code time}
   */
  protected SentRow(String device, long time, int droppedNanos, List<String> names, Origin origin) {
    this.device = device;
    this.time = time;
    this.droppedNanos = droppedNanos;
    this.names = names;
    this.origin = origin;
  }

  /** Returns a row with one value for each name. A null is no point. */
  public static SentRow of(
      String device,
      long time,
      int droppedNanos,
      List<String> names,
      List<?> values,
      Origin origin) {
    if (values.stream().anyMatch(Objects::isNull)) {
      int[] present = IntStream.range(0, names.size()).filter(i -> values.get(i) != null).toArray();
      return of(
          device,
          time,
          droppedNanos,
          IntStream.of(present).mapToObj(names::get).toList(),
          IntStream.of(present).mapToObj(values::get).toList(),
          origin);
    }
    return new SentRow(device, time, droppedNanos, names, origin) {
      @Override
      protected Object value(int field) {
        return values.get(field);
      }
    };
  }

  /** Groups rows by their device, and keeps their order. */
  public static <R extends SentRow> List<List<R>> byDevice(List<R> rows) {
    Map<String, List<R>> devices = new LinkedHashMap<>();
    for (R row : rows) {
      devices.computeIfAbsent(row.device(), device -> new ArrayList<>()).add(row);
    }
    return List.copyOf(devices.values());
  }

  /** Returns a Boolean, a Number, a Binary or a String. */
  protected abstract Object value(int field);

  /** Numbers the row. A message that is written again must have the same positive number. */
  public final void setMessage(long number, int index) {
    message = number;
    indexInMessage = index;
  }

  public final String device() {
    return device;
  }

  /** Returns the measurements that have a value, including the refused ones. */
  public final List<String> names() {
    return names;
  }

  /** Returns the timestamp under which the row is to be written. */
  public final long time() {
    return time;
  }

  /** Returns whether a point of the row is refused. */
  public final boolean collides() {
    return refused != null;
  }

  /** Returns whether all points of the row are refused. */
  public final boolean isRefused() {
    return refused != null && refused.size() == names.size();
  }

  /** Returns a list with one element for each measurement, without those that are refused. */
  public final <T> List<T> accepted(List<String> measurements, List<T> elements) {
    return refused == null
        ? elements
        : IntStream.range(0, elements.size())
            .filter(i -> !refuses(measurements.get(i)))
            .mapToObj(elements::get)
            .toList();
  }

  /** Returns the cause and the remedy for the first refused point of a row that collides. */
  public final String refusal(TimePrecision precision) {
    return firstRefusal.text(device + "." + firstRefused, time, precision);
  }

  /** Returns null unless the row collides. */
  final Refusal firstRefusal() {
    return firstRefusal;
  }

  final boolean refuses(String name) {
    return refused != null && refused.contains(name);
  }

  final void refuse(String name, Refusal cause) {
    if (refused == null) {
      refused = new HashSet<>();
      firstRefusal = cause;
      firstRefused = name;
    }
    refused.add(name);
  }
}
