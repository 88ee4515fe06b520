package io.sluice.datanode.query.into;

import io.sluice.datanode.result.ResultColumn;

/**
 * One column of a query and the series it goes to.
 *
 * @param sourceDevice whose rows are meant; null when rows are not by device
 */
record Copy(
    String sourceDevice, ResultColumn source, String device, boolean aligned, String measurement) {
  /** The path of the target, as the statement names it. */
  String path() {
    return device + "." + measurement;
  }
}
