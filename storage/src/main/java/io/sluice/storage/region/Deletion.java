package io.sluice.storage.region;

import io.sluice.common.time.TimeRange;
import java.util.List;

/**
 * A deletion with its series instead of patterns, as pipes ship it.
 *
 * @param range times of the deleted points
 * @param series whether the series are deleted too
 * @param devices whose series these are
 */
public record Deletion(
    TimeRange range, boolean series, List<Device> devices, DeletionEffect effect) {
  /** Deletes nothing. */
  public static final Deletion NONE = new Deletion(TimeRange.NONE, false, List.of());

  public Deletion {
    devices = List.copyOf(devices);
  }

  /** Describes a deletion whose meaning follows from its range. */
  public Deletion(TimeRange range, boolean series, List<Device> devices) {
    this(range, series, devices, DeletionEffect.implied(range));
  }

  /** Returns the deletion of some of these times, with the same meaning. */
  public Deletion within(TimeRange times) {
    return new Deletion(
        range.intersect(times), series && times.contains(range), devices, effect.within(times));
  }

  public Deletion with(List<Device> others) {
    return new Deletion(range, series, others, effect);
  }

  public Deletion with(DeletionEffect other) {
    return new Deletion(range, series, devices, other);
  }

  public record Device(String device, List<String> measurements) {
    public Device {
      measurements = List.copyOf(measurements);
    }
  }
}
