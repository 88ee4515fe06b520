package io.sluice.tools.bench;

import java.util.List;

/** Simulates the readings of devices with the measurements s0 to s9. */
interface DeviceRows {
  List<Object> nextRow(int device);

  /** Returns the sum of all values so far. A boolean counts as 0 or 1. */
  double sum();
}
