package io.sluice.sync.receiver.port;

import java.util.List;

/** The series of one device that a sender writes, deletes or compares. */
public record DeviceSeries(String device, List<String> measurements) {
  public DeviceSeries {
    measurements = List.copyOf(measurements);
  }
}
