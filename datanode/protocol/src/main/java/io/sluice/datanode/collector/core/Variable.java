package io.sluice.datanode.collector.core;

import io.sluice.datanode.ingest.Quality;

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
    return measurement.endsWith("`")
        ? measurement.substring(0, measurement.length() - 1) + Quality.SUFFIX + "`"
        : measurement + Quality.SUFFIX;
  }

  public String qualitySeries() {
    return device + "." + quality();
  }
}
