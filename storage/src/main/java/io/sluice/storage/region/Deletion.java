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
public record Deletion(TimeRange range, boolean series, List<Device> devices) {
  /** Deletes nothing. */
  public static final Deletion NONE = new Deletion(TimeRange.NONE, false, List.of());

  public Deletion {
    devices = List.copyOf(devices);
  }

  public record Device(String device, List<String> measurements) {
    public Device {
      measurements = List.copyOf(measurements);
    }
  }
}
