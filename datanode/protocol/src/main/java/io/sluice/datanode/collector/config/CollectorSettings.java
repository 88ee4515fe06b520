package io.sluice.datanode.collector.config;

import io.sluice.common.path.PathPattern;

/**
 * One section of opcua.conf.
 *
 * @param path below which the series are stored
 * @param deadband 0 for none
 * @param repeatMs how often unchanged values are stored again; 0 for never
 * @param roundingMs timestamps are rounded down to a multiple of this; 0 for none
 */
public record CollectorSettings(
    String name,
    ServerAccess server,
    NodeSelection nodes,
    String path,
    VariableSetting samplingMs,
    VariableSetting deadband,
    long repeatMs,
    long roundingMs,
    boolean usesSourceTime,
    boolean correctsClock) {

  CollectorSettings withVariables(
      NodeSelection others, VariableSetting otherSamplingMs, VariableSetting otherDeadband) {
    return new CollectorSettings(
        name,
        server,
        others,
        path,
        otherSamplingMs,
        otherDeadband,
        repeatMs,
        roundingMs,
        usesSourceTime,
        correctsClock);
  }

  /** Returns all series that the collector can write. */
  public PathPattern series() {
    return PathPattern.parse(path).child("**");
  }

  /** Returns the settings that only a new subscription can change. */
  public String terms() {
    return "sampling="
        + (long) samplingMs.usual()
        + samplingMs.fingerprint()
        + " deadband="
        + deadband.usual()
        + deadband.fingerprint();
  }
}
