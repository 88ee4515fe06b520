package io.sluice.datanode.collector.config;

import io.sluice.common.path.PathPattern;

/**
 * One section of opcua.conf.
 *
 * @param path below which the series are stored
 * @param deadband 0 for none
 * @param repeatMs how often unchanged values are stored again; 0 for never
 */
public record CollectorSettings(
    String name,
    ServerAccess server,
    NodePatterns nodes,
    String path,
    long samplingMs,
    double deadband,
    long repeatMs,
    boolean usesSourceTime,
    boolean correctsClock) {

  public CollectorSettings withNodes(NodePatterns others) {
    return new CollectorSettings(
        name, server, others, path, samplingMs, deadband, repeatMs, usesSourceTime, correctsClock);
  }

  /** Returns all series that the collector can write. */
  public PathPattern series() {
    return PathPattern.parse(path).child("**");
  }

  /** Returns the settings that only a new subscription can change. */
  public String terms() {
    return "sampling=" + samplingMs + " deadband=" + deadband;
  }
}
