package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The measurements of one write that cannot be stored; the others are. Not thread-safe.
 *
 * @param causes the reason for each measurement
 */
record LeftOut(List<String> measurements, List<String> causes) {
  LeftOut() {
    this(new ArrayList<>(), new ArrayList<>());
  }

  void add(String measurement, String cause) {
    measurements.add(measurement);
    causes.add(cause);
  }

  /** The writer's answer, given the outcome of the other measurements. */
  WriteOutcome outcome(WriteOutcome written) {
    if (measurements.isEmpty() || !written.done()) {
      return written;
    }
    return new WriteOutcome(
        StatusCode.METADATA_ERROR,
        "Fail to insert measurements %s caused by %s".formatted(measurements, causes),
        false);
  }
}
