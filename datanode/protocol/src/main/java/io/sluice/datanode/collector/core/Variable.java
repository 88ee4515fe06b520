package io.sluice.datanode.collector.core;

import io.sluice.common.value.Quality;

/**
 * A variable of a server, and its series.
 *
 * @param path its browse path
 * @param nodeId valid only while the server keeps its namespaces
 */
public record Variable(String path, String nodeId, String device, String measurement) {
  public String series() {
    return device + "." + measurement;
  }

  /** Returns the measurement of its qualities. */
  public String quality() {
    return Quality.measurementOf(measurement);
  }

  public String qualitySeries() {
    return device + "." + quality();
  }

  /** Returns an element of an array. It has the browse path of the array. */
  public Variable element(int index) {
    return new Variable(path, nodeId, series(), "`" + index + "`");
  }
}
