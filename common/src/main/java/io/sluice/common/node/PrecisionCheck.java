package io.sluice.common.node;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;

/** Keeps a node from reading a cluster's timestamps in another unit. */
public final class PrecisionCheck {
  private PrecisionCheck() {}

  /** Fails with {@link StatusCode#ILLEGAL_PARAMETER} unless both are equal. */
  public static void require(TimePrecision configured, TimePrecision ofCluster)
      throws StatusException {
    if (configured != ofCluster) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "This node has timestamp_precision=%s, but its cluster stores timestamps in %s. The precision is fixed at the first start of a cluster. Set timestamp_precision=%s in iotdb-common.properties."
              .formatted(configured.word(), ofCluster.plural(), ofCluster.word()));
    }
  }
}
